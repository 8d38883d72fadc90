/**
 * Takes the requests of this worker's clients and of its page. Those for its own parts go to its
 * replica, all others to the workers that have the parts.
 */
import type { ClientReply, ClientRequest, ReadReply, ReadRequest } from "@vclock/protocol";
import type { ClientHandle, Input, Reply, RequestInput } from "@vclock/replica";
import type { PartRange, SiteInput } from "@vclock/replica/site";
import { appliedIfLost, failure } from "../errors/failure.js";
import type { Front, Loop } from "../incarnation/loop.js";
import { withAllReceipts } from "./scatter-gather/all-receipts.js";
import { changesTogether } from "./scatter-gather/changes-together.js";
import { listTogether } from "./scatter-gather/pages.js";
import { expectsAllReceipts, type Place, placeOf } from "./place.js";
import { readTogether } from "./scatter-gather/read-together.js";
import { type Asked, FailedRequest, type Workers } from "./workers.js";

export interface RouterParts {
  readonly range: PartRange;
  readonly loop: Loop<SiteInput>;
  readonly workers: Workers;
  readonly isServing: () => boolean;
  /** Takes the replies that do not come from the replica. */
  readonly reply: (reply: Reply) => void;
  /** Called for an unexpected error. */
  readonly failed: (error: unknown) => void;
}

export class Router implements Front {
  readonly #parts: RouterParts;
  /** By client, the requests that were forwarded to other workers, with their abort controllers. */
  readonly #asking = new Map<ClientHandle, Map<AbortController, ClientRequest>>();

  constructor(parts: RouterParts) {
    this.#parts = parts;
  }

  put(input: Input): void {
    const { loop } = this.#parts;
    switch (input.type) {
      case "request":
        this.#route(input);
        break;
      case "clientGone":
        for (const [asking] of this.#asking.get(input.client) ?? []) asking.abort();
        loop.put(input);
        break;
      case "cancel":
        this.#cancel(input.client, new Set(input.ids));
        loop.put(input);
        break;
      case "epoch":
      case "peerUp":
      case "peerDown":
      case "message":
        // A worker has no peers.
        break;
      default:
        loop.put(input);
    }
  }

  readNow(request: ReadRequest): ReadReply | undefined {
    return this.#placeOf(request) === "here" ? this.#parts.loop.readNow(request) : undefined;
  }

  valueBytes(key: string): number {
    return this.#parts.loop.valueBytes(key);
  }

  /** Aborts all forwarded requests. */
  close(): void {
    for (const all of this.#asking.values()) for (const [asking] of all) asking.abort();
  }

  /**
   * Cancels forwarded requests. The outcome of a write is then unknown, because the other worker
   * does not report it.
   */
  #cancel(client: ClientHandle, ids: ReadonlySet<number>): void {
    for (const [asking, request] of this.#asking.get(client) ?? []) {
      if (!ids.has(request.id)) continue;
      asking.abort();
      const cancelled = {
        id: request.id,
        code: "stopped",
        message: "the request was cancelled",
      } as const;
      const reply = failure(this.#parts.workers.name, {
        ...cancelled,
        applied: appliedIfLost(request),
      });
      this.#parts.reply({ client, reply });
    }
  }

  /**
   * While this worker catches up, it routes as if it had no parts: other workers with the same
   * parts can answer.
   */
  #placeOf(request: ClientRequest): Place {
    const { range, isServing } = this.#parts;
    return placeOf(request, isServing() ? range : { ...range, first: 0, last: -1 });
  }

  #route(input: RequestInput): void {
    const place = this.#placeOf(input.request);
    if (place === "here") this.#parts.loop.put(input);
    else void this.#ask(input, place);
  }

  async #ask(
    { client, request, user, storageBytes }: RequestInput,
    place: Exclude<Place, "here">,
  ): Promise<void> {
    const asking = new AbortController();
    const all = this.#asking.get(client) ?? new Map<AbortController, ClientRequest>();
    this.#asking.set(client, all.set(asking, request));
    const { signal } = asking;
    const untilMs = performance.now() + ("timeoutMs" in request ? request.timeoutMs : 0);
    try {
      const reply = await this.#answer({ request, untilMs, signal, user, storageBytes }, place);
      this.#parts.reply({ client, reply });
    } catch (error) {
      if (error instanceof FailedRequest) this.#parts.reply({ client, reply: error.reply });
      else if (!signal.aborted) this.#parts.failed(error);
    } finally {
      all.delete(asking);
      if (all.size === 0) this.#asking.delete(client);
    }
  }

  async #answer(asked: Asked, place: Exclude<Place, "here">): Promise<ClientReply> {
    const { workers } = this.#parts;
    const { request } = asked;
    if (place !== "several") return (await workers.ask(place, asked)).reply;
    if (request.type === "read") return readTogether(workers, { ...asked, request });
    if (request.type === "keys") return listTogether(workers, { ...asked, request });
    if (request.type !== "changes") throw new Error(`a ${request.type} cannot be put together`);
    const reply = await changesTogether(workers, { ...asked, request });
    if (!expectsAllReceipts(request, workers.range)) return reply;
    return withAllReceipts(workers, { ...asked, request }, reply);
  }
}
