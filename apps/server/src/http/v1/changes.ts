/** `GET /v1/changes`: a stream of changes, as JSON lines or server-sent events. */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import type { Access, Asker } from "../../access/access.js";
import { optionalText } from "../fields.js";
import { PageError } from "../http-error.js";
import { Stream, UNBUFFERED } from "../stream.js";
import type { ApiParts, Call } from "./call.js";
import { accepts } from "./content.js";
import { contextFor, type VersionDocument, versionDocument } from "./documents.js";
import { writeJson } from "./json.js";
import { flag, sessionIn, tokenOf } from "./parameters.js";

const EVENTS = "text/event-stream";
const LINES = "application/x-ndjson";

const STREAMS_MAX = 512;
/** After such a pause, a stream tells its progress: proxies close silent connections. */
const WAIT_MS = 10_000;
const TIMEOUT_MS = 5_000;
const LIMIT = 256;

interface ChangeEvent {
  readonly type: "changed" | "gap" | "progress";
  /** Where a later stream can continue. */
  readonly token: string;
  readonly server: string;
  readonly key?: string;
  readonly versions?: readonly VersionDocument[];
  readonly context?: string;
}

export class Changes {
  readonly #parts: ApiParts;
  readonly #access: Access;
  readonly #open = new Set<Stream>();

  constructor(parts: ApiParts, access: Access) {
    this.#parts = parts;
    this.#access = access;
  }

  /**
   * Goes on until the reader leaves. If something else ends it, the connection breaks, so that a part of the changes is not taken
   * for all of them.
   */
  async follow(call: Call): Promise<void> {
    const { asker, request, response, query } = call;
    const { accept = "" } = request.headers;
    const isEvents = accept.includes(EVENTS) && accepts(accept, EVENTS);
    const isOnce = flag(query, "once");
    const prefix = optionalText(query, "prefix") ?? "";
    const unmerged = flag(query, "unmerged");
    const resumed = request.headers["last-event-id"];
    const position = new Position(sinceOf(resumed ?? query["since"]), sessionIn(request));
    response.setHeader("content-type", `${isEvents ? EVENTS : LINES}; charset=utf-8`);
    for (const [name, value] of Object.entries(UNBUFFERED)) response.setHeader(name, value);
    if (request.method === "HEAD") {
      response.end();
      return;
    }
    const stream = this.#admit(asker, call);
    let waitMs = 0;
    while (!stream.isOver) {
      await this.#parts.memory.room();
      const { since, session } = position;
      const timeoutMs = waitMs + TIMEOUT_MS;
      const asked = { type: "changes", prefix, since, session, limit: LIMIT, waitMs } as const;
      const asking = this.#parts.client.ask(asker.user, { ...asked, timeoutMs, unmerged });
      const reply = await asking.catch((error: unknown) => {
        // EventSource reconnects after a broken answer, but gives up after an error.
        if (isEvents && isPassing(error)) response.flushHeaders();
        throw error;
      });
      const isAll = reply.next.dominates(reply.clock);
      for (const event of position.take(reply, isAll, isOnce)) {
        const line = writeJson(event);
        await stream.write(isEvents ? `id: ${event.token}\ndata: ${line}\n\n` : `${line}\n`);
      }
      if (isAll && isOnce) stream.end();
      waitMs = isOnce ? 0 : WAIT_MS;
    }
  }

  /** Ends the streams of readers whose permissions have changed. */
  review(isCurrent: (asker: Asker) => boolean): void {
    for (const stream of this.#open) if (!isCurrent(stream.asker)) stream.break();
  }

  close(): void {
    for (const stream of this.#open) stream.break();
  }

  /** @throws PageError if there are too many streams, or the user has too many connections */
  #admit(asker: Asker, { response }: Call): Stream {
    const { limits } = this.#access;
    const { user } = asker;
    if (this.#open.size >= STREAMS_MAX) {
      throw new PageError(503, "overloaded", `${STREAMS_MAX} streams of changes are open`);
    }
    if (limits.isFull(user)) {
      const message = `${user.name} has reached its limit of connections: ${user.connections}`;
      throw new PageError(429, "busy", message, { retryAfterS: 1 });
    }
    const stream = new Stream(asker, response);
    this.#open.add(stream);
    limits.connected(user);
    response.once("close", () => {
      this.#open.delete(stream);
      limits.disconnected(user);
    });
    return stream;
  }
}

/** How far a stream has come. */
class Position {
  /** The clock of the first answer to a stream from the beginning, which misses no delete up to it. */
  #begun = VersionVector.empty;
  /** Covers complete answers only: a part of one depends on the disk of this server. */
  #token: string | undefined;

  constructor(
    public since: VersionVector | undefined,
    public session: VersionVector | undefined,
  ) {
    this.#token = since && CausalContext.of(since).toToken();
  }

  *take(
    { changes, next, clock, floor, server }: ChangesReply,
    isAll: boolean,
    isOnce: boolean,
  ): Generator<ChangeEvent> {
    const since = this.since ?? next;
    if (since.size === 0) this.#begun = clock;
    const mayMiss = !since.merge(this.#begun).dominates(floor);
    this.since = next;
    this.session = clock;
    const after = CausalContext.of(next).toToken();
    const before = this.#token ?? after;
    if (mayMiss) yield { type: "gap", token: before, server };
    const common = CausalContext.of(clock).toToken();
    for (const [i, { key, versions }] of changes.entries()) {
      const token = isAll && i === changes.length - 1 ? after : before;
      const documents = versions.map(versionDocument);
      const isCovered = versions.every(({ dot }) => clock.covers(dot));
      yield {
        type: "changed",
        key,
        versions: documents,
        context: isCovered ? common : contextFor(versions, clock).toToken(),
        token,
        server,
      };
    }
    if (!isAll) return;
    this.#token = after;
    if (changes.length === 0 || isOnce) yield { type: "progress", token: after, server };
  }
}

function isPassing(error: unknown): boolean {
  return error instanceof PageError && error.status === 503;
}

/** `beginning`, a token, or `undefined` for changes from now on. */
function sinceOf(since: unknown): VersionVector | undefined {
  return since === "beginning" ? VersionVector.empty : tokenOf("since", since)?.cut;
}
