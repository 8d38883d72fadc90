/**
 * vclock's HTTP API, beside etcd's gateway and CouchDB's API. All are used with undici.
 */
import { Client } from "undici";
import type { Consistency } from "@vclock/sdk";
import type { StoreClient } from "../load/client.js";
import { TIMEOUT_MS, type Way } from "./system.js";

export function httpWays(addresses: readonly string[]): readonly Way[] {
  const way = (kind: "read" | "update", level: Consistency): Way => ({
    title: `vclock ${kind} over HTTP, ${level}`,
    kind,
    connect: async (index) => new HttpClient(addresses[index % addresses.length] as string, level),
    counterpart: `vclock ${kind}, ${level}`,
  });
  return [way("update", "quorum"), way("read", "one"), way("read", "quorum")];
}

interface Found {
  readonly value: Uint8Array;
  readonly context: string;
}

class HttpClient implements StoreClient<Found> {
  readonly #client: Client;
  readonly #query: string;

  constructor(address: string, level: Consistency) {
    this.#client = new Client(`http://${address}`);
    this.#query = `?consistency=${level}&timeoutMs=${TIMEOUT_MS}`;
  }

  async read(key: string): Promise<Found | undefined> {
    // Connections that write at the same time may leave a conflict. It has a context, too.
    const { status, body, context } = await this.#request("GET", key, [200, 300, 404]);
    return status === 404 ? undefined : { value: body, context };
  }

  write(key: string, value: Uint8Array): Promise<unknown> {
    return this.#request("PUT", key, [200], value);
  }

  async replace(key: string, value: Uint8Array, seen: Found | undefined): Promise<true> {
    await this.#request("PUT", key, [200], value, seen?.context);
    return true;
  }

  close(): Promise<void> {
    return this.#client.destroy();
  }

  async #request(
    method: "GET" | "PUT",
    key: string,
    expected: readonly number[],
    content?: Uint8Array,
    context?: string,
  ) {
    const { statusCode, headers, body } = await this.#client.request({
      method,
      path: `/v1/keys/${encodeURIComponent(key)}${this.#query}`,
      headers: context === undefined ? {} : { "vclock-context": context },
      body: content ?? null,
    });
    const bytes = await body.bytes();
    if (!expected.includes(statusCode)) {
      throw new Error(`vclock answered ${statusCode}: ${Buffer.from(bytes).toString()}`);
    }
    return { status: statusCode, body: bytes, context: String(headers["vclock-context"]) };
  }
}
