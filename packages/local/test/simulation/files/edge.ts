/** The edge of spaces, with pieces. Bob tries to read each chunk as soon as a server has it. */
import { type ClientRequest, decodeClientRequest, encodeClientReply } from "@vclock/protocol";
import { decodePiece, decodeStreamMessage, encodePiece, Uploads } from "@vclock/protocol/internal";
import type { Accepted } from "../edge.js";
import { BOB, SpaceEdge, type SpaceHooks } from "../spaces/edge.js";
import { Client } from "../spaces/people.js";
import type { World } from "../world.js";

export class FileEdge extends SpaceEdge {
  /** The first chunks that were written, each with the user who sent it. */
  readonly firstChunks: { readonly key: string; readonly user: string }[] = [];
  readonly #world: World;
  readonly #bob: Client;
  /** By boot id. */
  readonly #uploads = new Map<string, Uploads>();

  constructor(world: World, hooks: SpaceHooks) {
    super(world, hooks);
    this.#world = world;
    this.#bob = new Client(world, this, BOB);
  }

  override accept(
    name: string,
    token: string | undefined,
    send: (frame: Uint8Array) => void,
  ): Accepted | undefined {
    const accepted = super.accept(name, token, send);
    if (accepted === undefined) return undefined;
    const { servers, history } = this.#world;
    const { run, user = "" } = accepted.hello;
    const uploads = this.#uploads.get(run) ?? new Uploads(1 << 24);
    this.#uploads.set(run, uploads);
    const submit = (request: ClientRequest): void =>
      void this.ask(name, user, request, (reply) => {
        if (reply.type === "errorReply" && reply.detail === "quota") history.count("quota");
        if (request.type === "update" && request.key.endsWith("}/0")) {
          this.firstChunks.push({ key: request.key, user });
          this.#bob.ask({ type: "read", key: request.key }, undefined, name);
        }
        send(encodeClientReply(reply));
      });
    const receive = (body: Uint8Array): void => {
      if (servers.identity(name)?.run !== run) return;
      const piece = decodePiece("piece", body);
      if (decodeStreamMessage("credit", body)) return accepted.receive(body);
      if (piece === undefined) {
        const request = decodeClientRequest(body);
        return request.type === "changes" ? accepted.receive(body) : submit(request);
      }
      history.count(piece.bytes.length === 0 ? "resumed piece" : "piece");
      const taken = uploads.take(user, piece, servers.nowMs);
      if (taken instanceof Uint8Array) submit(decodeClientRequest(taken));
      else send(encodePiece({ type: "pieceReply", id: piece.id, offset: taken }));
    };
    return { ...accepted, receive };
  }
}
