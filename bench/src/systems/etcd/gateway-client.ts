/**
 * etcd's JSON gateway: for a Node client with one request at a time on a connection, the way that costs least CPU.
 */
import type { StoreClient, StoreRecord } from "../../load/client.js";
import { HttpClient } from "../http-client.js";

/** What a read found. */
export interface Found {
  /** Of the last write. */
  readonly revision: unknown;
  readonly value: Uint8Array;
}

/** Bytes are base64, and what is empty is left out. */
interface Answer {
  readonly kvs?: readonly { readonly mod_revision: string; readonly value?: string }[];
  readonly succeeded?: boolean;
}

export class GatewayClient extends HttpClient implements StoreClient<Found> {
  readonly #serializable: boolean;

  /** @param serializable whether the server answers reads alone: the value may be old */
  constructor(address: string, serializable: boolean) {
    super(address);
    this.#serializable = serializable;
  }

  async read(key: string): Promise<Found | undefined> {
    const range = { key: base64(key), serializable: this.#serializable };
    const [found] = (await this.#post("range", range)).kvs ?? [];
    return (
      found && { revision: found.mod_revision, value: Buffer.from(found.value ?? "", "base64") }
    );
  }

  write(key: string, value: Uint8Array): Promise<unknown> {
    return this.#post("put", put(key, value));
  }

  async replace(key: string, value: Uint8Array, seen?: Found): Promise<boolean> {
    const unchanged = { key: base64(key), target: "MOD", mod_revision: seen?.revision ?? "0" };
    const { succeeded = false } = await this.#post("txn", {
      compare: [unchanged],
      success: [{ request_put: put(key, value) }],
    });
    return succeeded;
  }

  writeMany(records: readonly StoreRecord[]): Promise<unknown> {
    const success = records.map(([key, value]) => ({ request_put: put(key, value) }));
    return this.#post("txn", { success });
  }

  async #post(method: "range" | "put" | "txn", message: object): Promise<Answer> {
    const request = { method: "POST", path: `/v3/kv/${method}`, body: JSON.stringify(message) };
    const { body } = await this.request([200], request);
    return (await body.json()) as Answer;
  }
}

function put(key: string, value: Uint8Array): object {
  return { key: base64(key), value: base64(value) };
}

function base64(data: string | Uint8Array): string {
  return Buffer.from(data as string).toString("base64");
}
