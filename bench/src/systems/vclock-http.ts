/**
 * vclock's HTTP API, beside etcd's gateway and CouchDB's API.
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
    counterpart: `vclock ${kind}, ${level}`,
  });
  return [way("update", "quorum"), way("read", "one"), way("read", "quorum")];
}

interface Found {
  readonly value: Uint8Array;
  readonly context: string;
}

class ApiClient extends HttpClient implements StoreClient<Found> {
  readonly #query: string;

  constructor(address: string, level: Consistency) {
    super(address);
    this.#query = `?consistency=${level}&timeoutMs=${TIMEOUT_MS}`;
  }

  async read(key: string): Promise<Found | undefined> {
    const request = { method: "GET", path: this.#path(key) } as const;
    // Connections that write at the same time may leave a conflict. It has a context, too.
    const { statusCode, headers, body } = await this.request([200, 300, 404], request);
    const value = await body.bytes();
    return statusCode === 404 ? undefined : { value, context: String(headers["vclock-context"]) };
  }

  write(key: string, value: Uint8Array): Promise<unknown> {
    return this.replace(key, value, undefined);
  }

  async replace(key: string, value: Uint8Array, seen: Found | undefined): Promise<true> {
    const headers = seen === undefined ? {} : { "vclock-context": seen.context };
    const request = { method: "PUT", path: this.#path(key), headers, body: value } as const;
    const { body } = await this.request([200], request);
    await body.bytes();
    return true;
  }

  #path(key: string): string {
    return `/v1/keys/${encodeURIComponent(key)}${this.#query}`;
  }
}
