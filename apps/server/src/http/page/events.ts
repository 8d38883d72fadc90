/**
 * The page's stream of server-sent events: the status of the members, and their events.
 *
 * This server requests the events of other members from their pages, with long polling.
 */
import type { ServerResponse } from "node:http";
import type { Asker } from "../../access/access.js";
import { isAllowed } from "../../access/rules.js";
import { PageError } from "../http-error.js";
import { Stream, UNBUFFERED } from "../stream.js";
import { type Api, type TraceDocument, type TraceQuery, visibleTrace } from "./api.js";
import type { Members } from "./members.js";
import type { Neighbour, Neighbours } from "./neighbours.js";

const CLUSTER_EVERY_MS = 1_000;
/** How often the page hears from this server, whatever the others do: silence means that the server hangs. */
const HEARTBEAT_MS = 1_000;
const TRACE_WAIT_MS = 10_000;
const TRACE_LIMIT = 1_000;
/** Between two answers of one member. */
const BETWEEN_MS = 100;
/** Before asking a member again that could not be asked; for browsers, before they ask this server again. */
const AGAIN_MS = 1_000;
const STREAMS_MAX = 16;

export class EventStreams {
  readonly #api: Api;
  readonly #members: Members;
  readonly #neighbours: Neighbours;
  readonly #open = new Set<NewsStream>();

  constructor(api: Api, members: Members, neighbours: Neighbours) {
    this.#api = api;
    this.#members = members;
    this.#neighbours = neighbours;
  }

  /**
   * Goes on until the reader leaves, their permissions change, or the server stops.
   *
   * @throws PageError when there are too many readers
   */
  open(asker: Asker, response: ServerResponse, headers: Readonly<Record<string, string>>): void {
    if (this.#open.size >= STREAMS_MAX) {
      throw new PageError(503, "overloaded", `${STREAMS_MAX} pages are open. Close one first`);
    }
    const type = { "content-type": "text/event-stream; charset=utf-8" };
    response.writeHead(200, { ...headers, ...UNBUFFERED, ...type });
    response.write(`retry: ${AGAIN_MS}\n\n`);
    const stream = new NewsStream(asker, response);
    this.#open.add(stream);
    stream.signal.addEventListener("abort", () => this.#open.delete(stream));
    void stream.tell("me", this.#api.me(asker.user));
    void this.#beat(stream);
    void this.#tellCluster(stream);
    if (!isAllowed(asker.user, "administer")) return;
    void this.#follow(stream, undefined);
    for (const neighbour of this.#neighbours.all) void this.#follow(stream, neighbour);
  }

  /** Ends the streams of readers whose permissions have changed, and asks them to open new ones at once. */
  review(isCurrent: (asker: Asker) => boolean): void {
    for (const stream of this.#open) {
      if (isCurrent(stream.asker)) continue;
      void stream.tell("again", {});
      stream.end();
    }
  }

  close(): void {
    for (const stream of this.#open) stream.end();
  }

  async #beat(stream: NewsStream): Promise<void> {
    while (!stream.isOver) {
      await stream.write("data: heartbeat\n\n");
      await stream.sleep(HEARTBEAT_MS);
    }
  }

  async #tellCluster(stream: NewsStream): Promise<void> {
    while (!stream.isOver) {
      await stream.tell("cluster", await this.#members.cluster(stream.asker).catch(explain));
      await stream.sleep(CLUSTER_EVERY_MS);
    }
  }

  /** @param neighbour `undefined`: this server */
  async #follow(stream: NewsStream, neighbour: Neighbour | undefined): Promise<void> {
    let host: TraceQuery["host"];
    let after = 0;
    while (!stream.isOver) {
      try {
        const read = await this.#read(stream, neighbour, { host, after });
        if (read.events.length > 0 || read.host !== host) await stream.tell("trace", read);
        host = read.host;
        after = read.next;
        // A busy cluster has more events than a reader can take in. The ring then drops the oldest, and counts them.
        await stream.sleep(BETWEEN_MS);
      } catch {
        // Down, paused, or it traces nothing: how members are is told beside this.
        await stream.sleep(AGAIN_MS);
      }
    }
  }

  async #read(
    { asker: { user, caller }, signal }: NewsStream,
    neighbour: Neighbour | undefined,
    from: Pick<TraceQuery, "host" | "after">,
  ): Promise<TraceDocument> {
    const asked = { ...from, limit: TRACE_LIMIT, waitMs: TRACE_WAIT_MS };
    if (neighbour === undefined) return this.#api.trace(user, asked, signal);
    const query = new URLSearchParams({
      ...(from.host === undefined ? {} : { host: from.host }),
      after: String(from.after),
      limit: String(TRACE_LIMIT),
      waitMs: String(TRACE_WAIT_MS),
    });
    const options = { timeoutMs: TRACE_WAIT_MS + 2_000, token: caller.token, signal };
    const answer = await this.#neighbours.ask(neighbour, `/api/trace?${query.toString()}`, options);
    return visibleTrace(user, answer as TraceDocument);
  }
}

/** Named events, for the page. */
class NewsStream extends Stream {
  tell(event: string, document: unknown): Promise<void> {
    return this.write(`event: ${event}\ndata: ${JSON.stringify(document)}\n\n`);
  }
}

function explain(error: unknown): unknown {
  return { error: { message: error instanceof Error ? error.message : String(error) } };
}
