/** Requests to a server's HTTP port, with the user's token, and over TLS if the settings say so. */
import { request as plainRequest, type IncomingMessage } from "node:http";
import { request as tlsRequest } from "node:https";
import { text as readText } from "node:stream/consumers";
import { ignoringErrors } from "../cli/errors.js";

import type { Credentials } from "./credentials.js";

export interface HttpTarget {
  readonly host: string;
  readonly port: number;
  /** Starts with a slash. */
  readonly path: string;
}

export interface HttpOptions {
  readonly credentials: Credentials;
  /** How long the server may be silent, before and during the answer. */
  readonly silenceMs: number;
  readonly signal?: AbortSignal;
}

export function httpGet(target: HttpTarget, options: HttpOptions): Promise<IncomingMessage> {
  return httpRequest("GET", target, options);
}

/**
 * Sends a request without a body.
 *
 * @returns the answer, whatever its status. Read it to its end, or destroy it.
 * @throws the error of Node if there is no answer
 */
function httpRequest(
  method: "GET" | "POST",
  { host, port, path }: HttpTarget,
  { credentials: { token, tls }, silenceMs, signal }: HttpOptions,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const options = { method, host, port, path, headers, agent: false, signal };
    const request = tls === undefined ? plainRequest(options) : tlsRequest({ ...options, ...tls });
    request.setTimeout(silenceMs, () =>
      request.destroy(new Error(`no data for ${Math.round(silenceMs / 1000)} s`)),
    );
    request.on("response", resolve).on("error", reject).end();
  });
}

interface JsonAnswer<T> {
  readonly status?: number | undefined;
  /** `undefined` if the body is not JSON. */
  readonly document?: T | undefined;
  /** Why there is no response. */
  readonly failure?: string;
}

/** Never rejects. The document is not checked. */
export async function httpJson<T>(
  method: "GET" | "POST",
  target: HttpTarget,
  options: HttpOptions,
): Promise<JsonAnswer<T>> {
  try {
    const response = await httpRequest(method, target, options);
    const body = await readText(response);
    return { status: response.statusCode, document: ignoringErrors(() => JSON.parse(body) as T) };
  } catch (error) {
    return { failure: (error as Error).message };
  }
}
