/** The streams of changes on one connection. They run the real `ChangeStream` and `StreamCheck`. */
import type { ChangesRequest, ClientReply } from "@vclock/protocol";
import { ChangeStream, decodeStreamMessage, encodeStreamMessage } from "@vclock/protocol/internal";
import type { Take } from "./servers.js";
import type { World } from "./world.js";

/** Gets the replies to a plain request, which may stand. @returns cancels it */
export type Ask = (request: ChangesRequest, take: Take) => () => void;

/** A simulated server may reply before the request can be cancelled. A real one replies later. */
export function repliesLater(
  world: World,
  ask: (take: Take) => () => void,
  take: Take,
): () => void {
  let isCancelled = false;
  const cancel = ask((reply, isStanding) =>
    world.after(0, () => isCancelled || take(reply, isStanding)),
  );
  return () => {
    isCancelled = true;
    cancel();
  };
}

interface Running {
  readonly position: ChangeStream;
  readonly ask: Ask;
  /** Set while a request is at the replica. */
  cancel: (() => void) | undefined;
}

export class Streams {
  readonly #world: World;
  readonly #send: (frame: Uint8Array) => void;
  readonly #encode: (reply: ClientReply) => Uint8Array;
  readonly #running = new Map<number, Running>();

  constructor(
    world: World,
    send: (frame: Uint8Array) => void,
    encode: (reply: ClientReply) => Uint8Array,
  ) {
    this.#world = world;
    this.#send = send;
    this.#encode = encode;
  }

  open(request: ChangesRequest, ask: Ask): void {
    const position = new ChangeStream(request, this.#world.nowMs);
    const running = { position, ask, cancel: undefined };
    this.#running.set(request.id, running);
    this.#ask(request.id, running);
  }

  /** @returns whether the frame has a credit */
  takeCredit(body: Uint8Array): boolean {
    const credit = decodeStreamMessage("credit", body);
    const running = credit && this.#running.get(credit.id);
    if (credit === undefined || running === undefined) return credit !== undefined;
    if (!running.position.credit(credit)) this.#end(credit.id);
    else if (!running.cancel && running.position.hasCredit) this.#ask(credit.id, running);
    return true;
  }

  close(): void {
    for (const { cancel } of this.#running.values()) cancel?.();
    this.#running.clear();
  }

  #ask(id: number, running: Running): void {
    const { position } = running;
    const request = position.request(this.#world.nowMs);
    const take: Take = (reply, isStanding) => {
      const frame = this.#encode(reply);
      this.#send(frame);
      if (reply.type !== "changesReply") return void this.#running.delete(id);
      if (!position.sent(reply, frame.length, this.#world.nowMs)) return this.#end(id);
      this.#world.history.count(position.isWatch ? "streamed change" : "streamed page");
      if (isStanding && position.hasCredit) return this.#world.history.count("standing reply");
      running.cancel?.();
      running.cancel = undefined;
      if (position.hasCredit) this.#ask(id, running);
    };
    running.cancel = repliesLater(this.#world, (each) => running.ask(request, each), take);
  }

  #end(id: number): void {
    this.#running.get(id)?.cancel?.();
    this.#running.delete(id);
    this.#send(encodeStreamMessage({ type: "streamEnd", id }));
  }
}
