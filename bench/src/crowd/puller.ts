/**
 * The pulls of a device without a copy. On each connection it greets, and follows the changes since
 * its clock. After an unknown boot id or a gap, it compares the digests of everything. Then it
 * watches. After an error, it continues where it was.
 *
 * @see SPEC.md D-5, D-10
 */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply, ChangesRequest, ReadReply } from "@vclock/protocol";
import { isComplete } from "@vclock/protocol/internal";
import type { Connection, Unsent } from "./connection.js";
import type { Ledger } from "./ledger.js";
import { PageSize, Stream } from "./stream.js";

const PAGE_KEYS = 5_000;
const GREETING_TIMEOUT_MS = 2_500;

/** What the pulls of a crowd have met so far. */
export interface PullCounts {
  changedKeys: number;
  gaps: number;
  /** The pages that were listed, because their digests differed. */
  listedPages: number;
}

interface Parts {
  readonly writer: string;
  readonly prefixes: readonly string[];
  readonly ledger: Ledger;
  readonly counts: PullCounts;
}

export class Puller {
  /** The device has the changes up to here. */
  clock: VersionVector = VersionVector.empty;
  readonly #parts: Parts;
  readonly #pageSize = new PageSize();
  /** The boot ids that it has met. */
  readonly #runs = new Set<string>();
  #session = VersionVector.empty;
  /** The clock at which the last listing or comparison began. It misses no delete up to it. */
  #begun: VersionVector | undefined;
  /** How far a comparison has come, while one is due. */
  #compared: VersionVector | undefined;
  #greeted: Connection | undefined;
  #isLevel = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  isCurrentAt(connection: Connection): boolean {
    return this.#greeted === connection && this.#isLevel && this.#compared === undefined;
  }

  skipTo(clock: VersionVector): void {
    this.clock = clock;
    this.#runs.clear();
  }

  async catchUp(connection: Connection): Promise<void> {
    if (this.#greeted !== connection) await this.#greet(connection);
    while (!this.isCurrentAt(connection)) {
      if (this.#compared) await this.#compare(connection, this.#askDigests(connection));
      else for await (const reply of this.#open(connection, {})) this.#follow(reply);
    }
  }

  /** Ends after the wait, or when the device must catch up. */
  async watch(
    connection: Connection,
    waitMs: number,
    onReply: (reply: ChangesReply) => void,
  ): Promise<void> {
    const stream = this.#open(connection, { waitMs });
    for await (const reply of stream) {
      this.#follow(reply);
      onReply(reply);
      if (!this.isCurrentAt(connection)) return stream.end();
    }
  }

  /** Goes back to what a majority has, if the device has seen more at a server that is gone. */
  async survey(connection: Connection): Promise<void> {
    const [key = ""] = this.#parts.prefixes;
    const read = { type: "read", key, consistency: "quorum", session: undefined } as const;
    const { clock } = await connection.ask<ReadReply>(read);
    if (clock.dominates(this.#session)) return;
    this.clock = this.clock.meet(clock);
    this.#session = clock;
    this.#compared = VersionVector.empty;
    this.#greeted = undefined;
  }

  async #greet(connection: Connection): Promise<void> {
    const { run, patterns } = await connection.hello;
    const timeoutMs = GREETING_TIMEOUT_MS;
    const knowsPatterns = patterns && true;
    const changes = this.#open(connection, { wantsReceipts: true, knowsPatterns, timeoutMs });
    const isNew = this.#runs.size > 0 && !this.#runs.has(run);
    if (isNew) this.#compared = VersionVector.empty;
    const digests = isNew ? this.#askDigests(connection, timeoutMs) : undefined;
    try {
      for await (const reply of changes) {
        this.#greeted = connection;
        this.#runs.add(run);
        this.#follow(reply);
      }
      if (digests) await this.#compare(connection, digests);
    } finally {
      digests?.end();
    }
  }

  #follow(reply: ChangesReply): void {
    const { counts } = this.#parts;
    this.#begun ??= reply.clock;
    if (this.#compared === undefined && !this.clock.merge(this.#begun).dominates(reply.floor)) {
      this.#compared = VersionVector.empty;
      counts.gaps++;
    }
    counts.changedKeys += reply.changes.length;
    this.clock = reply.next;
    this.#session = this.#session.merge(reply.clock);
    this.#isLevel = reply.next.dominates(this.#session);
  }

  /** Takes digests up to the first page that differs, and lists that page. */
  async #compare(connection: Connection, digests: Stream): Promise<void> {
    const { prefixes, ledger } = this.#parts;
    for await (const page of digests) {
      const since = this.#compared;
      // Digests that were asked for with the greeting can be older than its changes.
      if (since === undefined || !page.clock.dominates(this.#session)) return digests.end();
      if (since.equals(VersionVector.empty)) this.#begun = page.clock;
      if (prefixes.some((prefix) => ledger.differs(prefix, this.clock, since, page))) {
        digests.end();
        return this.#list(connection, page.next);
      }
      this.#movePast(page);
    }
  }

  async #list(connection: Connection, until: VersionVector): Promise<void> {
    this.#isLevel = false;
    while (this.#compared?.dominates(until) === false) {
      const request = this.#request({ since: this.#compared, known: this.clock });
      this.#movePast(await connection.ask<ChangesReply>(request));
      this.#parts.counts.listedPages++;
    }
  }

  #movePast(page: ChangesReply): void {
    this.#compared = isComplete(page) ? undefined : page.next;
    this.#session = this.#session.merge(page.clock);
  }

  #askDigests(connection: Connection, timeoutMs?: number): Stream {
    return this.#open(connection, { since: this.#compared, wantsDigest: true, timeoutMs });
  }

  #open(connection: Connection, fields: Partial<Unsent<ChangesRequest>>): Stream {
    return new Stream(connection, this.#request(fields), this.#pageSize);
  }

  #request(fields: Partial<Unsent<ChangesRequest>>): Unsent<ChangesRequest> {
    const [prefix = "", ...prefixes] = this.#parts.prefixes;
    return {
      type: "changes",
      prefix,
      device: { writer: this.#parts.writer, prefixes },
      since: this.clock,
      session: this.#session,
      limit: PAGE_KEYS,
      bytesMax: this.#pageSize.bytes,
      unmerged: false,
      waitMs: 0,
      ...fields,
    };
  }
}
