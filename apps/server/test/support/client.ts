import type { ConnectionOptions } from "node:tls";
import type { CausalContext, VersionVector } from "@vclock/clock";
import {
  CREDENTIALS_VERSION,
  decodeClientReply,
  decodeHelloReply,
  encodeClientRequest,
  encodeCredentials,
  encodeHello,
  PROTOCOL_VERSION,
  type ClientCredentials,
  type ClientReply,
  type ClientRequest,
  type Consistency,
  type ErrorReply,
  type KeysReply,
  type ReadReply,
  type ServerHello,
  type StatusReply,
  type WriteReply,
} from "@vclock/protocol";
import { onTestFinished } from "vitest";
import { RawConnection } from "./raw-connection.js";
import { waitFor } from "./wait-for.js";

export interface Asked {
  readonly consistency?: Consistency;
  readonly context?: CausalContext;
  readonly session?: VersionVector;
  readonly timeoutMs?: number;
}

/**
 * The smallest client there can be: one connection, replies matched by id. It closes when the test
 * ends.
 */
export class TestClient {
  readonly raw: RawConnection;
  readonly hello: ServerHello;
  /**
   * What came unasked: a server that stops sends a second reply to a request, or one with the id 0.
   */
  readonly notices: ClientReply[] = [];
  readonly #replies = new Map<number, ClientReply>();
  #lastId = 0;

  private constructor(raw: RawConnection, hello: ServerHello) {
    this.raw = raw;
    this.hello = hello;
  }

  static async to(
    port: number,
    cluster = "vclock",
    tls?: ConnectionOptions,
    token?: string | null,
    version?: number,
  ): Promise<TestClient> {
    return TestClient.over(await RawConnection.to(port, tls), cluster, token, version);
  }

  static async over(
    raw: RawConnection,
    cluster = "vclock",
    token?: string | null,
    version: number = CREDENTIALS_VERSION,
  ): Promise<TestClient> {
    if (token !== undefined)
      raw.send(encodeCredentials(credentialsOf(token ?? undefined, version)));
    const hello = {
      type: "hello",
      version: PROTOCOL_VERSION,
      cluster,
      role: "client",
      agent: "test",
    } as const;
    raw.send(encodeHello(hello));
    const answer = decodeHelloReply(await raw.next("a hello"));
    if (answer.type === "refusal") throw new Error(`refused: ${answer.message}`);
    const client = new TestClient(raw, answer);
    onTestFinished(() => client.close());
    return client;
  }

  /** Connects with the token of a user; `null`: as an anonymous client that understands denials. */
  static withToken(port: number, token: string | null): Promise<TestClient> {
    return TestClient.to(port, undefined, undefined, token);
  }

  /** Sends a request and does not wait. @returns its id */
  post(request: Record<string, unknown> & { readonly type: ClientRequest["type"] }): number {
    this.#lastId += 1;
    this.raw.send(encodeClientRequest({ ...request, id: this.#lastId } as ClientRequest));
    return this.#lastId;
  }

  /** Sends an update and does not wait. @returns its id */
  postUpdate(key: string, value: string | Uint8Array, asked: Asked = {}): number {
    return this.post({
      type: "update",
      key,
      value: valueOf(value),
      returnVersions: false,
      ...defaults(asked),
    });
  }

  async reply(id: number, timeoutMs?: number): Promise<ClientReply> {
    return waitFor(`reply ${id}`, () => this.takeReplies().get(id), timeoutMs);
  }

  /** Decodes what has come. @returns all replies so far, by id */
  takeReplies(): ReadonlyMap<number, ClientReply> {
    for (const frame of this.raw.frames.splice(0)) {
      const reply = decodeClientReply(frame);
      if (this.#replies.has(reply.id) || reply.id === 0) this.notices.push(reply);
      else this.#replies.set(reply.id, reply);
    }
    return this.#replies;
  }

  async read(key: string, asked: Asked = {}): Promise<ReadReply | ErrorReply> {
    const id = this.post({ type: "read", key, ...defaults(asked) });
    return (await this.reply(id)) as ReadReply | ErrorReply;
  }

  /** The live versions of a key as texts, sorted. */
  async texts(key: string, asked: Asked = {}): Promise<string[]> {
    const reply = await this.read(key, asked);
    if (reply.type === "errorReply") throw new Error(`${reply.code}: ${reply.message}`);
    return reply.versions.map(({ value }) => new TextDecoder().decode(value.bytes)).sort();
  }

  async update(
    key: string,
    value: string | Uint8Array,
    asked: Asked = {},
  ): Promise<WriteReply | ErrorReply> {
    return (await this.reply(this.postUpdate(key, value, asked))) as WriteReply | ErrorReply;
  }

  async delete(key: string, asked: Asked = {}): Promise<WriteReply | ErrorReply> {
    const id = this.post({ type: "delete", key, returnVersions: false, ...defaults(asked) });
    return (await this.reply(id)) as WriteReply | ErrorReply;
  }

  async keys(prefix = ""): Promise<KeysReply> {
    const id = this.post({
      type: "keys",
      prefix,
      after: undefined,
      limit: 100,
      conflictsOnly: false,
      timeoutMs: 5_000,
    });
    return (await this.reply(id)) as KeysReply;
  }

  async status(): Promise<StatusReply> {
    return (await this.reply(this.post({ type: "status" }))) as StatusReply;
  }

  close(): void {
    this.raw.destroy();
  }
}

function credentialsOf(token: string | undefined, version: number): ClientCredentials {
  return { type: "credentials", version, role: "client", token };
}

export function valueOf(value: string | Uint8Array): { tag: number; bytes: Uint8Array } {
  return { tag: 0, bytes: typeof value === "string" ? new TextEncoder().encode(value) : value };
}

export function defaults(asked: Asked): Record<string, unknown> {
  return {
    consistency: "quorum",
    context: undefined,
    session: undefined,
    timeoutMs: 5_000,
    ...asked,
  };
}
