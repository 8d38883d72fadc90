/**
 * The page on the second port: its files, its API, its stream of news. Everything else there, metrics and health, is the
 * admin's.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { ServerStatus } from "@vclock/protocol";
import { formatAddress } from "@vclock/protocol/internal";
import type { Input } from "@vclock/replica";
import type { Access } from "../../access/access.js";
import { Gate } from "../gate.js";
import { Guard } from "../guard.js";
import { readBody } from "../fields.js";
import { PageError } from "../http-error.js";
import type { Metrics } from "../../telemetry/metrics/metrics.js";
import type { Settings } from "../../config/options.js";
import type { SiteDocument, WorkerStatus } from "../../site/status.js";
import type { TraceAnswers } from "../../telemetry/trace/answers.js";
import { protectionOf } from "../../trust/protection.js";
import type { Trust } from "../../trust/trust.js";
import { PublicApi } from "../v1/api.js";
import { Memory } from "../v1/memory.js";
import { Api } from "./api.js";
import { EventStreams } from "./events.js";
import { readPageFiles, type PageFile } from "./files.js";
import { LocalClient } from "../../clients/local-client.js";
import { Members, type MembersParts } from "./members.js";
import { Neighbours } from "./neighbours.js";
import { parentPlayground } from "./playground.js";

export interface PageParts {
  readonly metrics: Metrics;
  readonly settings: Settings;
  readonly access: Access;
  readonly trust: Trust;
  readonly status: () => ServerStatus;
  /** `undefined` if this server is no worker of a site. */
  readonly site: () => SiteDocument | undefined;
  readonly skewsMs: () => Record<string, number>;
  readonly workers: MembersParts["workers"];
  readonly put: (input: Input) => void;
  readonly traces: TraceAnswers;
}

/** The page comes from here and asks here; nothing else is loaded, and no other page shows it in a frame. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join("; ");

const HEADERS = {
  "content-security-policy": CONTENT_SECURITY_POLICY,
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "x-content-type-options": "nosniff",
  "cache-control": "no-store",
} as const;

export class Page {
  readonly client: LocalClient;
  /** For all routes of this port. */
  readonly gate: Gate;
  /** What this server says of itself, and the settings that should be the same at all servers. */
  readonly status: () => WorkerStatus;
  readonly #guard: Guard;
  readonly #api: Api;
  readonly #streams: EventStreams;
  readonly #publicApi: PublicApi;
  readonly #valueBytesMax: number;
  #files: ReadonlyMap<string, PageFile> | undefined;

  constructor(parts: PageParts) {
    const { settings, access, trust, status, site, workers, put, traces, metrics } = parts;
    const { name, cluster, tuning, playground, mergeRules } = settings;
    this.#guard = new Guard(settings, trust.certificates);
    this.gate = new Gate(this.#guard, access);
    this.client = new LocalClient(put, metrics);
    const neighbours = new Neighbours(settings.members, name, trust);
    const isTracing = settings.traceEvents > 0;
    const shared = {
      name,
      neighbours,
      playground: playground ? parentPlayground() : undefined,
    };
    const ownStatus = () => ({ ...status(), site: site() });
    const members = new Members({ ...shared, cluster, status: ownStatus, workers, isTracing });
    this.#api = new Api({ ...shared, mergeRules, members, client: this.client, traces });
    this.#streams = new EventStreams(this.#api, members, neighbours);
    access.onChange(() => this.#streams.review((asker) => this.gate.isCurrent(asker)));
    const addresses = settings.members.map(({ name, host, port }) => {
      return { name, address: formatAddress({ host, port }) };
    });
    this.status = () => {
      const protection = protectionOf(settings, access);
      return {
        ...ownStatus(),
        protection,
        mergeRules,
        members: addresses,
        clockSkewMs: parts.skewsMs(),
      };
    };
    const { valueBytesMax } = tuning;
    this.#valueBytesMax = valueBytesMax;
    this.#publicApi = new PublicApi({
      access,
      client: this.client,
      gate: this.gate,
      guard: this.#guard,
      memory: new Memory(settings.limits.clientBytesMax),
      status: this.status,
      valueBytesMax,
    });
  }

  /** @returns whether the request was for the page, and is answered */
  async answer(request: IncomingMessage, response: ServerResponse): Promise<boolean> {
    const { url = "/" } = request;
    const path = url.split("?", 1)[0] ?? "/";
    if (path.startsWith("/v1/") && path !== "/v1/backup") {
      await this.#publicApi.answer(request, response);
      return true;
    }
    const file = this.#file(path);
    if (file === undefined && !path.startsWith("/api/")) return false;
    try {
      if (file === undefined) await this.#answerApi(path, request, response);
      else this.#answerFile(file, request, response);
    } catch (error) {
      if (!(error instanceof PageError)) throw error;
      send(response, error.status, error.document, error.headers);
    }
    return true;
  }

  close(): void {
    this.#streams.close();
    this.#publicApi.close();
  }

  #file(path: string): PageFile | undefined {
    this.#files ??= readPageFiles();
    return this.#files.get(path);
  }

  #answerFile(
    { type, body, isHashed }: PageFile,
    { method, headers }: IncomingMessage,
    response: ServerResponse,
  ): void {
    if (method !== "GET" && method !== "HEAD") {
      throw new PageError(405, "bad-request", "Use GET or HEAD");
    }
    this.#guard.checkVisit(headers);
    response.writeHead(200, {
      ...HEADERS,
      "content-type": type,
      ...(isHashed ? { "cache-control": "max-age=31536000, immutable" } : {}),
    });
    response.end(method === "HEAD" ? undefined : body);
  }

  async #answerApi(
    path: string,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { method, headers, url = "/" } = request;
    if (method === "GET") {
      this.#guard.checkRead(headers);
      const asker = this.gate.enter(request, `GET ${path}`);
      if (path === "/api/events") {
        this.#streams.open(asker, response, HEADERS);
        return;
      }
      const ask = own(this.#api.reads, path);
      if (ask === undefined) throw notThere(path);
      const fields = Object.fromEntries(new URL(url, "http://page").searchParams);
      this.gate.checkKey(asker, `GET ${path}`, fields["key"]);
      const gone = new AbortController();
      response.on("close", () => gone.abort());
      send(response, 200, await ask(asker, fields, gone.signal));
    } else if (method === "POST") {
      this.#guard.checkWrite(headers);
      const asker = this.gate.enter(request, `POST ${path}`);
      const act = own(this.#api.writes, path);
      if (act === undefined) throw notThere(path);
      const body = await readBody(request, this.#valueBytesMax);
      this.gate.checkKey(asker, `POST ${path}`, body["key"]);
      send(response, 200, await act(asker, body));
    } else {
      throw new PageError(405, "bad-request", "Use GET or POST");
    }
  }
}

function own<T>(table: Readonly<Record<string, T>>, path: string): T | undefined {
  return Object.hasOwn(table, path) ? table[path] : undefined;
}

function notThere(path: string): PageError {
  return new PageError(404, "bad-request", `Unknown path: ${path}`);
}

function send(
  response: ServerResponse,
  code: number,
  document: unknown,
  headers: Readonly<Record<string, string>> = {},
): void {
  const type = { "content-type": "application/json; charset=utf-8" };
  response.writeHead(code, { ...HEADERS, ...headers, ...type });
  response.end(`${JSON.stringify(document)}\n`);
}
