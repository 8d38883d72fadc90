/** A client of CouchDB's HTTP API, which PouchDB's server has too. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import type { StoreClient, StoreRecord } from "../load/client.js";
import { HttpClient } from "./http-client.js";
import type { Way } from "./system.js";

/** Requests sent on a connection before the first is answered. */
const PIPELINING = 256;
const DATABASE = "/bench";

/** What is used of responses. That to a failed request has neither field. */
interface Revised {
  readonly _rev?: string;
  readonly rev?: string;
}

/** Creates the database. @param headers identify a user who may do so */
export async function couchWays(system: string, port: number, headers = {}): Promise<Way[]> {
  const address = `${LOOPBACK}:${port}`;
  const { status } = await fetch(`http://${address}${DATABASE}`, { method: "PUT", headers });
  if (status !== 201) throw new Error(`The database was not created: ${status}`);
  const revisions = new Map<string, string>();
  const connect = async (): Promise<CouchClient> => new CouchClient(address, revisions);
  return [
    { title: `${system} put`, kind: "update", connect, counterpart: "vclock update, one" },
    { title: `${system} get`, kind: "read", connect, counterpart: "vclock read, one" },
    { title: system, kind: "mix", connect },
  ];
}

/**
 * A write must name the revision that it replaces. All connections share the last revision seen of each document, so that an
 * update is one request. Only when another write was faster, the document is read first.
 */
class CouchClient extends HttpClient implements StoreClient<string> {
  readonly #revisions: Map<string, string>;

  constructor(address: string, revisions: Map<string, string>) {
    super(address, PIPELINING);
    this.#revisions = revisions;
  }

  /** @returns the revision */
  async read(key: string): Promise<string | undefined> {
    return (await this.#json<Revised>("GET", key, [200, 404]))._rev;
  }

  async write(key: string, value: Uint8Array): Promise<void> {
    let revision = this.#revisions.get(key);
    while (!(await this.replace(key, value, revision))) revision = await this.read(key);
  }

  async replace(key: string, value: Uint8Array, _rev: string | undefined): Promise<boolean> {
    const { rev } = await this.#json<Revised>("PUT", key, [201, 409], { _rev, ...document(value) });
    if (rev !== undefined) this.#revisions.set(key, rev);
    return rev !== undefined;
  }

  async writeMany(records: readonly StoreRecord[]): Promise<void> {
    const docs = records.map(([_id, value]) => ({ _id, ...document(value) }));
    type Written = readonly { readonly id: string; readonly rev: string }[];
    const written = await this.#json<Written>("POST", "_bulk_docs", [201], { docs });
    for (const { id, rev } of written) this.#revisions.set(id, rev);
  }

  async #json<Body>(
    method: string,
    name: string,
    expected: number[],
    sent?: object,
  ): Promise<Body> {
    const { body } = await this.request(expected, {
      method,
      path: `${DATABASE}/${name}`,
      // Allows undici to send it before earlier requests are answered.
      idempotent: true,
      headers: { "content-type": "application/json" },
      body: sent === undefined ? null : JSON.stringify(sent),
    });
    return (await body.json()) as Body;
  }
}

/** JSON has no bytes. */
function document(value: Uint8Array): { readonly value: string } {
  return { value: Buffer.from(value).toString("base64") };
}
