/**
 * Notes over HTTP, stored by a replica in this process. Several of these services form a cluster.
 *
 *   GET    /notes/KEY   200 with the note, 300 with several notes in conflict, or 404
 *   PUT    /notes/KEY   204. With `if-match`, it replaces only the notes that the etag covers
 *   GET    /healthz     200 when this service is ready
 *
 * The etag of a response is the context of the read. A cookie contains the session, so clients see
 * their own updates at every service.
 */
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

import {
  connect,
  InvalidContextError,
  InvalidKeyError,
  LostError,
  VclockError,
  type Session,
} from "@vclock/sdk";
import { startServer, type Member } from "@vclock/server";

/** Given as JSON if the service is a process of its own. */
export interface ServiceOptions {
  /** This service's name in the list of members. */
  readonly name: string;
  /** All services of the cluster, with the addresses of their replicas. */
  readonly members: readonly Member[];
  readonly dataDir: string;
  /** 0 means any free port. */
  readonly httpPort: number;
}

export async function startService({ name, members, dataDir, httpPort }: ServiceOptions) {
  const replica = await startServer({ name, members, dataDir, admin: null, logLevel: "warn" });
  // The replica stops by itself if it cannot continue, for example after a disk failure.
  void replica.closed.then(({ type }) => type === "stopped" || process.exit(1));
  // At level `one`, this replica answers alone. The others receive the updates when they can be
  // reached.
  const servers = [`127.0.0.1:${replica.port}`];
  const client = await connect({ servers, consistency: "one" });

  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? "/", "http://localhost");
    if (pathname === "/healthz") {
      return void response.writeHead(replica.status().phase === "serving" ? 200 : 503).end();
    }
    const [, key] = /^\/notes\/(.+)$/.exec(pathname) ?? [];
    if (key === undefined) return void response.writeHead(404).end();
    const [, token] = /(?:^|; )session=([^;]+)/.exec(request.headers.cookie ?? "") ?? [];
    const session = client.session(token);
    if (request.method === "GET") await get(session, key, response);
    else if (request.method === "PUT") await put(session, key, request, response);
    else response.writeHead(405, { allow: "GET, PUT" }).end();
  }

  const http = createServer((request, response) => {
    handle(request, response).catch((error: unknown) => fail(error, response));
  });
  await new Promise<void>((resolve) => void http.listen(httpPort, "127.0.0.1", resolve));
  return {
    httpPort: (http.address() as AddressInfo).port,
    /** A new replica must connect to the others before it is ready. */
    untilServing: () => replica.untilServing(),
    async stop(): Promise<void> {
      http.closeAllConnections();
      http.close();
      await client.close();
      await replica.stop();
    },
  };
}

async function get(session: Session, key: string, response: ServerResponse): Promise<void> {
  const read = await session.read<string>(key);
  const headers = { etag: `"${read.context.toToken()}"`, "set-cookie": cookie(session) };
  switch (read.type) {
    case "absent":
      return void response.writeHead(404, headers).end();
    case "value":
      return void response.writeHead(200, headers).end(read.value);
    case "conflict":
    case "undecodable": {
      const notes = read.siblings.map(({ value }) => value);
      return void response.writeHead(300, headers).end(JSON.stringify(notes));
    }
  }
}

async function put(
  session: Session,
  key: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  // Without `if-match`, the note replaces everything that this service has.
  const context = request.headers["if-match"]?.replaceAll('"', "");
  const { context: seen } = await session.update(key, await text(request), { context });
  response.writeHead(204, { etag: `"${seen.toToken()}"`, "set-cookie": cookie(session) }).end();
}

function fail(error: unknown, response: ServerResponse): void {
  if (!(error instanceof VclockError)) {
    console.error(error);
    return void response.writeHead(500).end();
  }
  // The session has seen an update that was lost with its disk. Start a new session.
  if (error instanceof LostError) response.setHeader("set-cookie", "session=; Max-Age=0; Path=/");
  const isOurs = !(error instanceof InvalidContextError || error instanceof InvalidKeyError);
  // If `applied` is "unknown", the note may have been written. The client should read it before it
  // tries again.
  const { message, applied } = error;
  response.writeHead(isOurs ? 503 : 400).end(JSON.stringify({ error: message, applied }));
}

const cookie = (session: Session): string => `session=${session.toToken()}; HttpOnly; Path=/`;

// As a process, it prints its address when it is ready: node dist/service.js
// '{"name":"s1","members":[…],"dataDir":"data/s1","httpPort":8080}'
if (process.argv[1] === import.meta.filename) {
  const service = await startService(JSON.parse(process.argv[2] ?? "{}") as ServiceOptions);
  process.once("SIGTERM", () => void service.stop());
  process.once("SIGINT", () => void service.stop());
  const say = () => console.log(`http://127.0.0.1:${service.httpPort}`);
  service.untilServing().then(say, () => {}); // rejects if the service stops first
}
