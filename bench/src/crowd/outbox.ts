/**
 * The edits of a device without a copy. One push is in flight, and is repeated until it succeeds.
 */
import { CausalContext, type Dot, type VersionVector } from "@vclock/clock";
import type { KeyChange, WriteReply } from "@vclock/protocol";
import { type KeyUpdate, remove } from "@vclock/sdk";
import { encodeValue } from "@vclock/sdk/internal";
import type { Connection, Unsent } from "./connection.js";
import type { Ledger } from "./ledger.js";

const EDITS_PER_PUSH_MAX = 100;

export interface Edit {
  /** The followed prefix that has the keys. */
  readonly prefix: string;
  readonly updates: readonly KeyUpdate[];
  /** About where the versions that it supersedes are in the store's history. */
  readonly replaces?: Dot | undefined;
}

interface Pending extends Edit {
  readonly resolve: () => void;
}

export class Outbox {
  readonly #writer: string;
  readonly #ledger: Ledger;
  #unsent: Pending[] = [];
  #sent: readonly Pending[] = [];
  /** Acknowledged, but not yet back with a pull. */
  readonly #confirmed: { readonly dot: Dot; readonly edits: readonly Pending[] }[] = [];
  #number = 0;

  constructor(writer: string, ledger: Ledger) {
    this.#writer = writer;
    this.#ledger = ledger;
  }

  get hasPush(): boolean {
    return this.#sent.length + this.#unsent.length > 0;
  }

  /** Resolves when the edit is acknowledged, and a pull has brought it back. */
  add(edit: Edit): Promise<void> {
    return new Promise((resolve) => this.#unsent.push({ ...edit, resolve }));
  }

  /** @throws RequestError */
  async push(connection: Connection, clock: VersionVector): Promise<void> {
    const isRepeat = this.#sent.length > 0;
    if (!isRepeat) this.#beginPush();
    const { receipt } = await connection.ask<WriteReply>(this.#request(clock, isRepeat));
    if (receipt === undefined) throw new Error("a push got no receipt");
    const { dot } = receipt;
    for (const { prefix, replaces } of this.#sent) this.#ledger.add(prefix, { dot, replaces });
    this.#confirmed.push({ dot, edits: this.#sent });
    this.#sent = [];
  }

  /** Ends the edits that the device has pulled. */
  settle(clock: VersionVector): void {
    while (this.#confirmed[0] && clock.covers(this.#confirmed[0].dot))
      for (const { resolve } of this.#confirmed.shift()?.edits ?? []) resolve();
  }

  /** In a site, a push must stay within one part. So it stays within one prefix. */
  #beginPush(): void {
    const { prefix } = this.#unsent[0] as Pending;
    this.#sent = this.#unsent.filter((edit) => edit.prefix === prefix).slice(0, EDITS_PER_PUSH_MAX);
    this.#unsent = this.#unsent.filter((edit) => !this.#sent.includes(edit));
    this.#number++;
  }

  #request(clock: VersionVector, isRepeat: boolean): Unsent {
    const ahead = this.#confirmed.map(({ dot }) => dot);
    const session = CausalContext.of(clock, ahead).ceiling();
    const context = CausalContext.of(session);
    const changes = new Map<string, KeyChange>();
    for (const [key, data, options] of this.#sent.flatMap(({ updates }) => updates)) {
      const value = data === remove ? undefined : encodeValue(data, Infinity);
      changes.set(key, { key, value, context, ttlMs: options?.ttlMs });
    }
    const [first, ...others] = changes.values();
    const { key, value, ttlMs } = first as KeyChange;
    const agesMs = Array.from(changes, () => 0);
    const writer = { id: this.#writer, number: this.#number, isRepeat, handled: context, agesMs };
    const level = { consistency: "quorum", returnVersions: false, isKept: true } as const;
    const write = { key, context, session, writer, others, ...level };
    return value ? { type: "update", ...write, value, ttlMs } : { type: "delete", ...write };
  }
}
