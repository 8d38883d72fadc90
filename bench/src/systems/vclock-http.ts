/**
 * vclock's HTTP API.
 */
import type { Consistency } from "@vclock/sdk";
import type { StoreClient } from "../load/client.js";
import { HttpClient } from "./http-client.js";
import { TIMEOUT_MS, type Way } from "./system.js";

export function httpWays(addresses: readonly string[]): readonly Way[] {
  const way = (kind: "read" | "update", level: Consistency): Way => ({
    title: `vclock ${kind} over HTTP, ${level}`,
    kind,
    connect: async (index) => new ApiClient(addresses[index % addresses.length] as string, level),
    counterparts: [`vclock ${kind}, ${level}`],
  });
  return [way("update", "quorum"), way("read", "one"), way("read", "quorum")];
}

class ApiClient extends HttpClient implements StoreClient {
  readonly #query: string;

  constructor(address: string, level: Consistency) {
    super(address);
    this.#query = `?consistency=${level}&timeoutMs=${TIMEOUT_MS}`;
  }

  async read(key: string): Promise<Uint8Array | undefined> {
    const request = { method: "GET", path: this.#path(key) } as const;
    // Connections that write at the same time may leave a conflict.
    const { statusCode, body } = await this.request([200, 300, 404], request);
    const value = await body.bytes();
    return statusCode === 404 ? undefined : value;
  }

  async write(key: string, value: Uint8Array): Promise<unknown> {
    const { body } = await this.request([200], {
      method: "PUT",
      path: this.#path(key),
      body: value,
    });
    return body.bytes();
  }

  #path(key: string): string {
    return `/v1/keys/${encodeURIComponent(key)}${this.#query}`;
  }
}
