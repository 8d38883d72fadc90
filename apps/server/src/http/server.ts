/** The second port: health, readiness, status and metrics over HTTP, and the page (see `page/`). */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { ServerStatus } from "@vclock/protocol";
import type { Registry } from "prom-client";
import type { Complaints } from "../telemetry/complaints.js";
import { Backup, type BackupParts } from "../backup/backup.js";
import { messageOf } from "../errors.js";
import type { Log } from "../telemetry/log.js";
import type { Address } from "../config/options.js";
import type { Page } from "./page/page.js";
import { PageError } from "./http-error.js";
import { PROBLEM_TYPE, problemOf } from "./v1/problem.js";
import { answerUnreadable } from "./unreadable.js";
import { FrontDoor, type FrontDoorOptions } from "../trust/acceptor.js";
import type { ClockDocument } from "../incarnation/wall-clocks.js";

export interface AdminParts extends Pick<FrontDoorOptions, "trust">, BackupParts {
  readonly name: string;
  readonly registry: Registry;
  readonly log: Log;
  readonly status: () => ServerStatus;
  /** How long the disk has been writing the current batch. `undefined` once the server has stopped. */
  readonly writingMs: () => number | undefined;
  readonly isStopping: () => boolean;
  readonly page: Page;
  readonly complaints: Complaints;
}

interface Answer {
  readonly code: number;
  readonly type: string;
  readonly body: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Load balancers check these with any `Host`, or with none. They show no data. */
const HEALTH_PATHS: ReadonlySet<string> = new Set(["/healthz", "/readyz"]);
/** A batch that takes longer than this makes the server unhealthy. A slow disk may need a while for a large one. */
const WRITE_ILL_MS = 60_000;
const CONNECTIONS_MAX = 1_024;
/** Connections that have sent nothing yet. */
const STRANGERS_MAX = 64;
/** How long a connection may take to send the headers of a request. */
const REQUEST_MS = 5_000;
/** How long a whole request may take to arrive: a long value over a slow network. */
const BODY_MS = 30_000;
/** For plaintext requests where TLS is required. */
const REQUIRES_TLS = [
  "HTTP/1.1 400 Bad Request",
  "Content-Type: text/plain; charset=utf-8",
  "Connection: close",
  "",
  "This port requires TLS. Use an address that begins with https://\n",
].join("\r\n");
/** Longer than the 60 seconds after which most load balancers close an idle connection: they must be first. */
const IDLE_MS = 75_000;
/** How many requests a client may send on a connection before the first is answered. */
const PIPELINED_MAX = 1_024;
/** How often Node looks for requests that are overdue. */
const CHECK_MS = 1_000;

export class Admin {
  readonly #parts: AdminParts;
  readonly #backup: Backup;
  readonly #server: Server;
  readonly #door: FrontDoor;
  /** All connections, the oldest first, with the answers that they wait for. */
  readonly #connections = new Map<Socket, Set<ServerResponse>>();
  readonly #pages: Readonly<Record<string, () => Answer | Promise<Answer>>>;

  constructor(parts: AdminParts) {
    this.#parts = parts;
    this.#backup = new Backup({ ...parts, status: parts.page.status });
    this.#pages = {
      "/healthz": () => this.#health(),
      "/readyz": () => this.#readiness(),
      "/clock": () => json(200, { name: parts.name, timeMs: Date.now() } satisfies ClockDocument),
      "/status": () => json(200, parts.page.status()),
      "/metrics": async () => ({
        code: 200,
        type: parts.registry.contentType,
        body: await parts.registry.metrics(),
      }),
    };
    this.#server = createServer(
      {
        headersTimeout: REQUEST_MS,
        requestTimeout: BODY_MS,
        keepAliveTimeout: IDLE_MS,
        connectionsCheckingInterval: CHECK_MS,
      },
      (request, response) => {
        const waiting = this.#connections.get(request.socket);
        waiting?.add(response);
        response.once("close", () => waiting?.delete(response));
        if (waiting !== undefined && waiting.size > PIPELINED_MAX) request.socket.destroy();
        else void this.#answer(request, response);
      },
    );
    this.#server.on("connection", (socket) => this.#accept(socket));
    this.#server.on("clientError", (error, socket) => {
      const waiting = this.#connections.get(socket as Socket) ?? [];
      // Otherwise, the error is in the only request that waits, or in the next one.
      const isAnswering = [...waiting].some(({ req, headersSent }) => req.complete || headersSent);
      answerUnreadable(error, socket, isAnswering);
    });
    this.#door = new FrontDoor({
      ...parts,
      server: this.#server,
      requiresTls: REQUIRES_TLS,
      patienceMs: REQUEST_MS,
      strangersMax: STRANGERS_MAX,
      awaitsHello: false,
      onRejected: (reason, remote, message) => {
        // Browsers open connections that they do not use.
        if (reason === "tls") parts.complaints.of(reason, remote, message);
      },
    });
  }

  /** @throws ListenError */
  listen(address: Required<Address>): Promise<number> {
    return this.#door.listen(address, "admin port");
  }

  close(): void {
    this.#parts.page.close();
    this.#door.close();
    this.#server.closeAllConnections();
  }

  /** At the limit, closes the oldest idle connection, or else the oldest: a new one may ask for this server's health. */
  #accept(socket: Socket): void {
    this.#connections.set(socket, new Set());
    socket.once("close", () => this.#connections.delete(socket));
    if (this.#connections.size <= CONNECTIONS_MAX) return;
    const others = [...this.#connections].filter(([other]) => other !== socket);
    const [oldest] = others.find(([, waiting]) => waiting.size === 0) ?? others[0] ?? [];
    oldest?.destroy();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const answer = await this.#answerTo(request, response).catch((error: unknown) => {
      // The client has left in the middle of its request.
      if (!request.complete && request.socket.destroyed) return undefined;
      if (error instanceof PageError) {
        const { status, document, headers } = error;
        if (request.url?.startsWith("/v1/") !== true) return { ...json(status, document), headers };
        const problem = problemOf(error, false);
        return { ...json(problem.status, problem), type: PROBLEM_TYPE, headers };
      }
      this.#parts.log.warn(
        { event: "admin-failed", err: error },
        `admin page: ${messageOf(error)}`,
      );
      return text(500, messageOf(error));
    });
    if (answer === undefined) return;
    if (response.headersSent) {
      response.destroy();
      return;
    }
    response.writeHead(answer.code, {
      ...answer.headers,
      "content-type": answer.type,
      "cache-control": "no-store",
      "x-content-type-options": "nosniff",
    });
    response.end(request.method === "HEAD" ? undefined : answer.body);
  }

  /** @returns `undefined` if the page has answered */
  async #answerTo(request: IncomingMessage, response: ServerResponse): Promise<Answer | undefined> {
    if (await this.#parts.page.answer(request, response)) return undefined;
    const { method, url = "/" } = request;
    if (method !== "GET" && method !== "HEAD") {
      return { ...text(405, "GET and HEAD only"), headers: { allow: "GET, HEAD" } };
    }
    const [path = "/"] = url.split("?");
    if (!HEALTH_PATHS.has(path)) this.#parts.page.gate.check(request, `GET ${path}`);
    if (path === "/v1/backup") {
      await this.#backup.answer(request, response);
      return undefined;
    }
    if (path === "/")
      return text(200, `${this.#parts.name}: ${Object.keys(this.#pages).join(" ")}`);
    const page = Object.hasOwn(this.#pages, path) ? this.#pages[path] : undefined;
    return page === undefined ? text(404, "no such page") : page();
  }

  /** Any answer shows that the event loop is running. */
  #health(): Answer {
    const writingMs = this.#parts.writingMs();
    if (writingMs === undefined) return text(503, "stopped");
    if (writingMs < WRITE_ILL_MS) return text(200, "ok");
    return text(503, `a write to the disk has taken ${Math.round(writingMs / 1_000)} s so far`);
  }

  #readiness(): Answer {
    const { phase, storeFull, transfer, peers } = this.#parts.status();
    const stopping = this.#parts.isStopping();
    const ready = phase === "serving" && !stopping;
    return json(ready ? 200 : 503, {
      ready,
      phase: stopping ? "stopping" : phase,
      storeFull,
      transfer,
      peers: peers.map(({ name, up, phase, lag, lead }) => ({ name, up, phase, lag, lead })),
    });
  }
}

function text(code: number, line: string): Answer {
  return { code, type: "text/plain; charset=utf-8", body: `${line}\n` };
}

function json(code: number, value: unknown): Answer {
  return { code, type: "application/json; charset=utf-8", body: `${JSON.stringify(value)}\n` };
}
