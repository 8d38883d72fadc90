/** What the page asks and has done, as JSON: of this server, or handed on to another member's page with `server`. */
import { CausalContext, formatDot, type VersionVector } from "@vclock/clock";
import type {
  KeyEntry,
  Participation,
  TraceReply,
  TraceRequest,
  TracedEvent,
  Version,
  WriteReply,
} from "@vclock/protocol";
import { keepingTtl } from "@vclock/protocol/internal";
import { type CounterVersion, type MergeRules, mergeSiblings, nameOfNode } from "@vclock/replica";
import type { Asker } from "../../access/access.js";
import { isAllowed } from "../../access/rules.js";
import { may, UNRESTRICTED, type User } from "../../access/user.js";
import { visible, visibleEvent } from "../../access/visible.js";
import {
  consistencyOf,
  contextOf,
  count,
  type Fields,
  keyOf,
  optionalText,
  text,
  valueOf,
} from "../fields.js";
import { PageError } from "../http-error.js";
import type { TraceAnswers } from "../../telemetry/trace/answers.js";
import { checkTtl } from "../v1/parameters.js";
import type { LocalClient } from "../../clients/local-client.js";
import type { Members } from "./members.js";
import type { Neighbours } from "./neighbours.js";
import type { Playground } from "./playground.js";

export interface ApiParts {
  readonly name: string;
  readonly mergeRules: MergeRules;
  readonly members: Members;
  readonly client: LocalClient;
  readonly traces: TraceAnswers;
  readonly neighbours: Neighbours;
  readonly playground: Playground | undefined;
}

const REQUEST_MS = 5_000;
/** How long another member may take: its own time limit, and some more for the way. */
const HANDED_ON_MS = REQUEST_MS + 3_000;
const PAGE_KEYS_MAX = 500;
/** A search looks through so many keys, and then says where to go on. */
const SEARCHED_KEYS_MAX = 20_000;
const TRACE_WAIT_MS_MAX = 20_000;
/** Of a reader's `known` versions, so many are looked at. */
const KNOWN_MAX = 100;
/** Values up to this length are never left out: the value of a counter can change while its dot stays. */
const COUNTER_BYTES_MAX = 9;

/** @param gone aborted when the asker has left */
type Read = (asker: Asker, fields: Fields, gone: AbortSignal) => Promise<unknown>;
type Write = (asker: Asker, body: Fields) => Promise<unknown>;

export class Api {
  readonly #parts: ApiParts;
  readonly reads: Readonly<Record<string, Read>>;
  readonly writes: Readonly<Record<string, Write>>;

  constructor(parts: ApiParts) {
    this.#parts = parts;
    const { members, playground } = parts;
    this.reads = {
      "/api/me": ({ user }) => Promise.resolve(this.me(user)),
      "/api/cluster": (asker) => members.cluster(asker),
      "/api/self": () => Promise.resolve(members.self()),
      "/api/keys": this.#handedOn("/api/keys", (user, fields) => this.#keys(user, fields)),
      "/api/key": this.#handedOn("/api/key", (user, fields) => this.#key(user, fields)),
      "/api/trace": ({ user }, fields, gone) => this.trace(user, traceQuery(fields), gone),
    };
    const write = (path: string, here: (user: User, body: Fields) => Promise<unknown>) =>
      this.#handedOn(path, here, true);
    this.writes = {
      "/api/update": write("/api/update", (user, body) => this.#update(user, body)),
      "/api/delete": write("/api/delete", (user, body) => this.#delete(user, body)),
      "/api/resolve": write("/api/resolve", (user, body) => this.#resolve(user, body)),
      ...playgroundWrites(playground),
    };
  }

  /** Who is signed in, and what they may do. */
  me(user: User): unknown {
    const { name, read, write, list, watch, administer } = user;
    const may = { read, write, list, watch, administer, monitor: isAllowed(user, "monitor") };
    return { user: name, isProtected: user !== UNRESTRICTED, may };
  }

  /** Events of this process, as a client's request `trace` gives them. @param gone aborted when the asker has left */
  async trace(user: User, query: TraceQuery, gone: AbortSignal): Promise<TraceDocument> {
    let leave: (() => void) | undefined;
    const answer = new Promise<TraceDocument>((answered, failed) => {
      const request: TraceRequest = { ...query, type: "trace", id: 0 };
      const giveUp = this.#parts.traces.ask(request, (reply) => {
        if (reply.type === "errorReply") failed(PageError.ofReply(reply));
        else answered(traceDocument(visible(user, request, reply) as TraceReply));
      });
      leave = () => {
        giveUp?.();
        failed(new PageError(503, "stopped", "the request was cancelled"));
      };
      gone.addEventListener("abort", leave);
    });
    try {
      return await answer;
    } finally {
      if (leave !== undefined) gone.removeEventListener("abort", leave);
    }
  }

  /** Answers here, or lets the member answer that the field `server` names. */
  #handedOn(
    path: string,
    here: (user: User, fields: Fields) => Promise<unknown>,
    isWrite = false,
  ): Write {
    const { name, neighbours } = this.#parts;
    return async ({ user, caller }, { server, ...fields }) => {
      if (server === undefined || server === null || server === name) return here(user, fields);
      const neighbour = neighbours.of(text({ server }, "server"));
      const asking = { timeoutMs: HANDED_ON_MS, token: caller.token };
      if (isWrite) return neighbours.ask(neighbour, path, { ...asking, body: fields });
      const query = new URLSearchParams(fields as Record<string, string>);
      const answer = await neighbours.ask(neighbour, `${path}?${query.toString()}`, asking);
      return path === "/api/keys" ? visibleKeys(user, answer as KeysDocument) : answer;
    };
  }

  /** Keys that contain a text, or all: a page of them. */
  async #keys(user: User, fields: Fields): Promise<KeysDocument> {
    const search = (optionalText(fields, "search") ?? "").toLowerCase();
    const conflictsOnly = optionalText(fields, "conflicts") === "1";
    const limit = Math.max(1, count(fields, "limit", 100, PAGE_KEYS_MAX));
    const found: KeyEntry[] = [];
    let after = optionalText(fields, "after");
    let searched = 0;
    do {
      const asked = search === "" ? limit - found.length : PAGE_KEYS_MAX;
      const reply = await this.#parts.client.ask(user, {
        type: "keys",
        prefix: "",
        after,
        limit: asked,
        conflictsOnly,
        timeoutMs: REQUEST_MS,
      });
      after = reply.after;
      searched += asked;
      for (const entry of reply.keys) {
        if (!entry.key.toLowerCase().includes(search)) continue;
        found.push(entry);
        if (found.length < limit || entry === reply.keys.at(-1)) continue;
        after = entry.key;
        break;
      }
    } while (after !== undefined && found.length < limit && searched < SEARCHED_KEYS_MAX);
    return { keys: found, after: after ?? null };
  }

  /**
   * The answer has the dots of the siblings in `merged` if its value was merged.
   *
   * @param fields with the dots of versions that the reader has in `known`: their values are left out of the answer
   */
  async #key(user: User, fields: Fields): Promise<unknown> {
    const key = keyOf(fields);
    const { mergeRules } = this.#parts;
    const known = new Set(optionalText(fields, "known")?.split(",", KNOWN_MAX));
    const reply = await this.#parts.client.ask(user, {
      type: "read",
      key,
      consistency: consistencyOf(fields),
      session: undefined,
      timeoutMs: count(fields, "timeoutMs", REQUEST_MS, REQUEST_MS),
      // A server that is catching up forwards only requests that every release knows.
      unmerged: Object.keys(mergeRules).length > 0 || undefined,
    });
    const siblings = reply.versions;
    const isUnmerged = optionalText(fields, "unmerged") === "1";
    const versions = isUnmerged ? siblings : mergeSiblings(mergeRules, key, siblings);
    const merged = versions === siblings ? undefined : siblings.map(({ dot }) => formatDot(dot));
    return {
      key,
      versions: versions.map((version) => versionDocument(version, merged ? new Set() : known)),
      merged,
      context: tokenOf(reply.clock),
      clock: reply.clock,
      ...participation(reply),
    };
  }

  /** A value with a TTL is inside `expiring`, so that a member of an earlier release rejects it, and does not drop the TTL. */
  async #update(user: User, body: Fields): Promise<unknown> {
    const content = (body["expiring"] ?? body) as Fields;
    const value = valueOf(content);
    const reply = await this.#parts.client.ask(user, {
      type: "update",
      ...this.#write(body),
      value: content["keepTtl"] === true ? keepingTtl(value) : value,
      ttlMs: checkTtl(content["ttlMs"]),
      returnVersions: false,
    });
    return writeDocument(reply);
  }

  async #delete(user: User, body: Fields): Promise<unknown> {
    const request = { type: "delete", ...this.#write(body), returnVersions: false } as const;
    return writeDocument(await this.#parts.client.ask(user, request));
  }

  /** An update that needs the context of a read: it replaces the siblings of that read. */
  async #resolve(user: User, body: Fields): Promise<unknown> {
    text(body, "context");
    return this.#update(user, body);
  }

  #write(body: Fields) {
    return {
      key: keyOf(body),
      context: contextOf(body),
      consistency: consistencyOf(body),
      session: undefined,
      timeoutMs: REQUEST_MS,
    };
  }
}

interface KeysDocument {
  readonly keys: readonly KeyEntry[];
  /** `null` on the last page. */
  readonly after: string | null;
}

/** Keys that another member has listed. That member may know no users yet. */
function visibleKeys(user: User, { keys, after }: KeysDocument): KeysDocument {
  const isVisible = (key: string) => may(user, "list", key);
  return {
    keys: keys.filter(({ key }) => isVisible(key)),
    after: after !== null && isVisible(after) ? after : null,
  };
}

export interface TraceQuery {
  readonly host: TraceRequest["host"];
  readonly after: number;
  readonly limit: number;
  readonly waitMs: number;
}

function traceQuery(fields: Fields): TraceQuery {
  return {
    host: optionalText(fields, "host") as TraceRequest["host"],
    after: count(fields, "after", 0, Number.MAX_SAFE_INTEGER),
    limit: count(fields, "limit", 1_000, 1_000),
    waitMs: count(fields, "waitMs", 0, TRACE_WAIT_MS_MAX),
  };
}

function playgroundWrites(playground: Playground | undefined): Api["writes"] {
  if (playground === undefined) return {};
  const two = (body: Fields) => [text(body, "a"), text(body, "b")] as const;
  const one = (body: Fields) => [text(body, "server")] as const;
  return {
    "/api/playground/cut": (_, body) => playground.do("cut", ...two(body)),
    "/api/playground/heal": (_, body) => playground.do("heal", ...two(body)),
    "/api/playground/pause": (_, body) => playground.do("pause", ...one(body)),
    "/api/playground/resume": (_, body) => playground.do("resume", ...one(body)),
    "/api/playground/restart": (_, body) => playground.do("restart", ...one(body)),
  };
}

export interface TraceDocument extends Omit<TraceReply, "type" | "id" | "newest" | "events"> {
  readonly events: readonly EventDocument[];
}

type EventDocument = Omit<TracedEvent, "fields"> & {
  readonly fields: Readonly<Record<string, string>>;
};

/** Events that another member has told. That member may know no users yet. */
export function visibleTrace(user: User, document: TraceDocument): TraceDocument {
  const events = document.events.map((event) =>
    eventDocument(visibleEvent(user, { ...event, fields: Object.entries(event.fields) })),
  );
  return { ...document, events };
}

function traceDocument({ server, host, events, next, dropped }: TraceReply): TraceDocument {
  return {
    server,
    host,
    next,
    dropped,
    events: events.map(eventDocument),
  };
}

function eventDocument(event: TracedEvent): EventDocument {
  return { ...event, fields: Object.fromEntries(event.fields) };
}

function versionDocument(
  { dot, value, ttlMs, nodes }: Version & Partial<CounterVersion>,
  known: ReadonlySet<string>,
): unknown {
  const { node, counter } = dot;
  const countedBy = nodes && [...new Set(nodes.map(nameOfNode))];
  const document = { dot: formatDot(dot), node, counter, ttlMs, countedBy };
  if (known.has(document.dot) && value.bytes.length > COUNTER_BYTES_MAX) return document;
  const { buffer, byteOffset, byteLength } = value.bytes;
  const base64 = Buffer.from(buffer, byteOffset, byteLength).toString("base64");
  return { ...document, value: { tag: value.tag, base64 } };
}

function writeDocument(reply: WriteReply): unknown {
  const { dot, context, siblings } = reply;
  return {
    dot: dot === undefined ? null : formatDot(dot),
    context: context.toToken(),
    siblings,
    ...participation(reply),
  };
}

function participation({ server, answered, unreachable }: Participation): Participation {
  return { server, answered, unreachable };
}

function tokenOf(clock: VersionVector): string {
  return CausalContext.of(clock).toToken();
}
