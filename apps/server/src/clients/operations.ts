/** What the HTTP routes do with keys, as the requests that a client with a socket would send. */
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { Addition, ClientReply, ClientRequest, Consistency } from "@vclock/protocol";
import type {
  KeyChange,
  ReadReply,
  ReadRequest,
  Value,
  WriteReply,
  Writer,
} from "@vclock/protocol";
import { addRequest } from "@vclock/protocol/internal";

/** A request before it is numbered. */
export type Unnumbered<R = ClientRequest> = R extends ClientRequest ? Omit<R, "id"> : never;

export type ReplyOf<T extends ClientRequest["type"]> = Extract<
  ClientReply,
  { type: T extends "update" | "delete" ? "writeReply" : `${T}Reply` }
>;

/** Sends a request, and rejects if the reply is an error. */
export type Ask = <R extends Unnumbered>(request: R) => Promise<ReplyOf<R["type"]>>;

/** How to carry out reads and updates. */
export interface Terms {
  readonly consistency: Consistency;
  readonly timeoutMs: number;
  /** What the client has seen, and so the reply must cover. */
  readonly session: VersionVector | undefined;
}

export interface WriteTerms extends Terms {
  readonly writer?: Writer | undefined;
}

interface Write extends WriteTerms {
  /** What the writer has seen of the key. */
  readonly context: CausalContext | undefined;
}

interface Expiring {
  readonly ttlMs: number | undefined;
}

export class Operations {
  readonly #ask: Ask;

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  read(key: string, terms: Terms & Pick<ReadRequest, "others" | "unmerged">): Promise<ReadReply> {
    return this.#ask({ type: "read", key, ...terms });
  }

  update(key: string, value: Value, terms: Write & Expiring): Promise<WriteReply> {
    return this.#ask({ type: "update", key, value, ...terms, returnVersions: false });
  }

  delete(key: string, terms: Write): Promise<WriteReply> {
    return this.#ask({ type: "delete", key, ...terms, returnVersions: false });
  }

  /**
   * The reply has the counter's versions.
   * @param isRetry whether the increment may have been counted before
   */
  add(key: string, add: Addition, isRetry: boolean, terms: Terms & Expiring): Promise<WriteReply> {
    const increment = { ...addRequest(add, isRetry), context: undefined, returnVersions: true };
    return this.#ask({ type: "update", key, ...terms, ...increment });
  }

  /** Updates and deletes keys together: readers see all of the changes, or none. */
  changeMany(
    first: KeyChange,
    others: readonly KeyChange[],
    terms: WriteTerms,
  ): Promise<WriteReply> {
    const { key, value, context, ttlMs } = first;
    const write = { ...terms, context, others };
    return value === undefined
      ? this.delete(key, write)
      : this.update(key, value, { ...write, ttlMs });
  }
}
