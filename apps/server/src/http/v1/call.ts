/** One request to the public API. */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Asker } from "../../access/access.js";
import type { Gate } from "../gate.js";
import type { Fields } from "../fields.js";
import type { LocalClient } from "../../clients/local-client.js";
import { JSON_TYPE } from "./content.js";
import { writeJson } from "./json.js";
import type { Memory } from "./memory.js";

export interface Call {
  readonly asker: Asker;
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** From the path; empty in routes without one. */
  readonly key: string;
  readonly query: Fields;
}

export interface ApiParts {
  readonly client: LocalClient;
  readonly gate: Gate;
  readonly memory: Memory;
  readonly valueBytesMax: number;
}

export type Headers = Readonly<Record<string, string>>;

/** Answers with a document, and a line break for readers at a terminal. */
export function sendJson(
  call: Pick<Call, "request" | "response">,
  status: number,
  headers: Headers,
  document: unknown,
): void {
  send(call, status, { "content-type": JSON_TYPE, ...headers }, `${writeJson(document)}\n`);
}

export function send(
  { request, response }: Pick<Call, "request" | "response">,
  status: number,
  headers: Headers,
  body: string | Uint8Array,
): void {
  response.writeHead(status, { ...headers, "content-length": Buffer.byteLength(body) });
  response.end(request.method === "HEAD" ? undefined : body);
}
