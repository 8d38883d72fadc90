/**
 * etcd's own protocol: the server works on all requests of a connection at once, where its gateway takes one after another.
 */
import { parse, type Type } from "protobufjs";
import type { StoreClient } from "../../load/client.js";
import type { Found } from "./gateway-client.js";
import type { GrpcConnection, Method } from "./grpc.js";

/** The part of etcd's `rpc.proto` and `kv.proto`, API v3, that is used here. */
const { root } = parse(`
syntax = "proto3";
package etcdserverpb;
message KeyValue { int64 mod_revision = 3; bytes value = 5; }
message RangeRequest { bytes key = 1; bool serializable = 7; }
message RangeResponse { repeated KeyValue kvs = 2; }
message PutRequest { bytes key = 1; bytes value = 2; }
message PutResponse {}
message Compare { int32 result = 1; int32 target = 2; bytes key = 3; int64 mod_revision = 6; }
message RequestOp { PutRequest request_put = 2; }
message TxnRequest { repeated Compare compare = 1; repeated RequestOp success = 2; }
message TxnResponse { bool succeeded = 2; }
`);

function method<Answer>(name: string): Method<Answer> {
  const type = (suffix: string): Type => root.lookupType(`etcdserverpb.${name}${suffix}`);
  return {
    path: `/etcdserverpb.KV/${name}`,
    request: type("Request"),
    response: type("Response"),
  };
}

export const RANGE: Method<{
  readonly kvs: readonly { readonly modRevision: unknown; readonly value: Uint8Array }[];
}> = method("Range");
export const PUT: Method<object> = method("Put");
const TXN: Method<{ readonly succeeded: boolean }> = method("Txn");

/** Compares the revision of the last write; 0 stands for a key without a value. */
const MOD_TARGET = 2;

export class GrpcClient implements StoreClient<Found> {
  readonly #connection: GrpcConnection;
  readonly #serializable: boolean;

  /** @param serializable whether the server answers reads alone: the value may be old */
  constructor(connection: GrpcConnection, serializable: boolean) {
    this.#connection = connection;
    this.#serializable = serializable;
  }

  async read(key: string): Promise<Found | undefined> {
    const range = { key: Buffer.from(key), serializable: this.#serializable };
    const [found] = (await this.#connection.call(RANGE, range)).kvs;
    return found && { revision: found.modRevision, value: found.value };
  }

  write(key: string, value: Uint8Array): Promise<object> {
    return this.#connection.call(PUT, { key: Buffer.from(key), value });
  }

  async replace(name: string, value: Uint8Array, seen?: Found): Promise<boolean> {
    const key = Buffer.from(name);
    const { succeeded } = await this.#connection.call(TXN, {
      compare: [{ key, target: MOD_TARGET, modRevision: seen?.revision ?? 0 }],
      success: [{ requestPut: { key, value } }],
    });
    return succeeded;
  }

  close(): Promise<void> {
    return this.#connection.close();
  }
}
