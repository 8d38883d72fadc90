/**
 * Copies the keys of a cluster into a site, while clients use both. Each further copy carries over
 * what has changed since: updates and deletes. If a key has changed on both sides, both values
 * stay, as a conflict.
 */
import { CausalContext, type Dot, VersionVector } from "@vclock/clock";
import type { Access, Client, Session, Version } from "@vclock/sdk";
import { forEachParallel } from "@vclock/toolkit/parallel";

import { interrupted } from "../cli/errors.js";
import { contextOfAll } from "../keys/context-of-all.js";
import { duplicatesOf } from "../import/duplicates.js";
import { CounterCopy } from "./counter-copy.js";
import { type DottedVersion, difference, unrecorded } from "./difference.js";
import { Authorship } from "../keys/authorship.js";
import type { KeyVersions } from "../keys/put-steps.js";
import { type PutOutcome, putVersions } from "../keys/put-versions.js";
import { toGivenVersion } from "../values/given-version.js";
import { keysOfBoth } from "./keys-of-both.js";
import type { MigrationRecord } from "./migration-record.js";
import { KeyQueue, rejectionOf, repeated, Writes } from "../keys/bulk-writes.js";

const AT_ONCE = 128;
/**
 * How often a key is compared at most. It is repeated because the cluster may change the key
 * meanwhile.
 */
const COMPARED_MAX = 5;
/** With more rejected keys, something else is wrong. */
const REJECTED_MAX = 10_000;
const SHOWN_MAX = 20;
/** Level `one` is enough, because a server first catches up with the session. */
const OF_SESSION = { consistency: "one", unmerged: true } as const;

/**
 * What became of a key.
 *
 * `conflict`: copied, and the site had another value from a client; `same`: nothing to do;
 * `changed`: nothing to do, but the site has other values, because clients have written or deleted
 * there; `absent`: on both sides.
 */
type Outcome = "copied" | "deleted" | "conflict" | "same" | "changed" | "absent" | "rejected";

interface PutOptions {
  /** Whether the cluster has reported that the key has changed since the last copy. */
  readonly isReported?: boolean;
  /** Whether the newest state of the site is needed, because this key was just written. */
  readonly isFresh?: boolean;
}

export interface MigrationOptions {
  /** A session at the source cluster that covers everything copied before. */
  readonly source: Session;
  readonly site: Client;
  readonly record: MigrationRecord;
  /** The key prefixes of counters that both sides increment. */
  readonly counters: readonly string[];
  /** Whether to keep authors and times. By default, if the site allows it. */
  readonly authors?: boolean | undefined;
  readonly signal: AbortSignal;
  /** Receives what is being done, for people. */
  readonly progress: (doing: string, keys: number) => void;
}

/** The site refuses a value of one key. */
class RejectedKey extends Error {}

export class Migration {
  /** Keys that were written in the site, deleted there, and that are now in conflict there. */
  readonly written = { copied: 0, deleted: 0, conflict: 0 };
  /**
   * The last comparison: keys with the same values on both sides, and those that clients have
   * changed in the site.
   */
  readonly compared = { same: 0, changed: 0 };
  /** How many keys with integers were copied as values. They may be counters. */
  numbers = 0;
  /** The first keys of each kind. */
  readonly shown = {
    conflict: [] as string[],
    changed: [] as string[],
    numbers: [] as string[],
  };
  /** Why keys could not be copied. */
  readonly rejected = new Map<string, string>();
  readonly writes: Writes = new Writes();
  readonly #rejectedDots: Dot[] = [];
  readonly #options: MigrationOptions;
  readonly #queue = new KeyQueue();
  readonly #counters: CounterCopy;
  readonly #authorship: Authorship;
  /**
   * A session that covers the site's state at the start of a pass over many keys. Reading through
   * it is faster than reading the newest state.
   */
  #reader: Access | undefined;

  constructor(options: MigrationOptions) {
    this.#options = options;
    this.#counters = new CounterCopy(options.site, options.record, options.counters, this.writes);
    this.#authorship = new Authorship(options.site, options.authors);
  }

  get notes(): readonly string[] {
    return this.#authorship.notes;
  }

  get changes(): number {
    const { copied, deleted, conflict } = this.written;
    return copied + deleted + conflict;
  }

  /**
   * Carries over what has changed, compares all keys, and then carries over what has changed
   * meanwhile.
   */
  async run(): Promise<void> {
    const { site, signal } = this.#options;
    const begin = async (): Promise<void> => {
      this.#reader = site.session(await contextOfAll(site, "", "list", signal));
    };
    await begin();
    await this.#copy();
    await begin();
    await this.#compare();
    this.#reader = undefined;
    await this.#copy();
  }

  async #copy(): Promise<void> {
    const { source, record, signal, progress } = this.#options;
    const { since } = record;
    const changes = source.changes("", { since, once: true, unmerged: true, signal });
    let keys = 0;
    await forEachParallel(changes, AT_ONCE, signal, async (change) => {
      // The comparison finds deletes that the servers have forgotten.
      if (change.type === "gap") return;
      progress("copying", ++keys);
      const versions = change.versions.map(dotted);
      // After an interrupted copy, a reported change may be one that was already copied.
      const isReported = !record.isInterrupted;
      this.#count(change.key, await this.#carry(change.key, versions, { isReported }));
    });
    if (signal.aborted) throw interrupted();
    const reached =
      changes.token === undefined ? since : CausalContext.fromToken(changes.token).cut;
    await record.reached(reached, this.#rejectedDots.splice(0));
  }

  async #compare(): Promise<void> {
    const { source, site, signal, progress } = this.#options;
    const keys = keysOfBoth(source.keys(), site.keys());
    let done = 0;
    await forEachParallel(keys, AT_ONCE, signal, async (key) => {
      progress("comparing", ++done);
      for (let i = 1; ; i += 1) {
        const { versions } = await repeated(() => source.read(key, OF_SESSION));
        const outcome = await this.#carry(key, versions.map(dotted), { isFresh: i > 1 });
        this.#count(key, outcome);
        if (outcome === "same" || outcome === "changed") {
          this.compared[outcome] += 1;
          if (outcome === "changed") show(this.shown.changed, key);
          return;
        }
        if (outcome === "absent" || outcome === "rejected" || i === COMPARED_MAX) return;
      }
    });
    if (signal.aborted) throw interrupted();
  }

  #count(key: string, outcome: Outcome): void {
    if (outcome === "conflict") show(this.shown.conflict, key);
    if (outcome === "copied" || outcome === "deleted" || outcome === "conflict")
      this.written[outcome] += 1;
  }

  async #carry(
    key: string,
    versions: readonly DottedVersion[],
    options: PutOptions,
  ): Promise<Outcome> {
    try {
      const outcome = await this.#queue.run(key, () =>
        this.#authorship.repeated((isRepeated) => this.#put(key, versions, isRepeated, options)),
      );
      this.rejected.delete(key);
      return outcome;
    } catch (error) {
      const message = error instanceof RejectedKey ? error.message : rejectionOf(error);
      if (message === undefined || this.rejected.size >= REJECTED_MAX) throw error;
      this.rejected.set(key, message);
      this.#rejectedDots.push(...versions.map(({ dot }) => dot));
      return "rejected";
    }
  }

  async #put(
    key: string,
    versions: readonly DottedVersion[],
    isRepeated: boolean,
    { isReported, isFresh = isRepeated }: PutOptions,
  ): Promise<Outcome> {
    const { site, record } = this.#options;
    // With --authors, a refusal must come before any write.
    const keepsAuthors = await this.#authorship.isKept(key);
    const source = versions.filter(({ expiresMs = Infinity }) => expiresMs > Date.now());
    const { versions: found, context: all } =
      this.#reader === undefined || isFresh
        ? await site.read(key, { unmerged: true })
        : await this.#reader.read(key, OF_SESSION);
    const target = found.map(dotted);
    const there = { versions: target, context: all };
    const counted = await this.#counters.put(key, source, there, isReported);
    if (counted !== undefined) return counted;
    if (isRepeated || record.isInterrupted) {
      const dots = unrecorded(source, target, record);
      if (dots.length > 0) record.add([], dots);
    }
    const { missing, outdated: old, isSame } = difference(source, target, record, isReported);
    // An update that seemed to have failed can arrive after its retry.
    const own = found.map(({ dot }) => dot).filter((dot) => record.hasWritten(dot));
    const outdated = [...old, ...duplicatesOf(found, own)];
    const context = CausalContext.of(VersionVector.empty, outdated);
    if (missing.length > 0) {
      if (missing.some(({ stored }) => Number.isSafeInteger(stored))) {
        this.numbers += 1;
        show(this.shown.numbers, key);
      }
      const { siblings, rejection } = await this.#write(
        { key, versions: missing, context },
        keepsAuthors,
      );
      if (rejection !== undefined) throw new RejectedKey(rejection);
      return siblings > source.length ? "conflict" : "copied";
    }
    const dots = source.map(({ dot }) => dot);
    if (outdated.length > 0) {
      const { dot } = await this.writes.run(site.delete(key, { context }));
      record.add(dots, dot === undefined ? [] : [dot]);
      return source.length === 0 ? "deleted" : "copied";
    }
    if (!dots.every((dot) => record.hasCopied(dot))) record.add(dots, []);
    if (!isSame) return "changed";
    return source.length === 0 ? "absent" : "same";
  }

  /** Writes versions to the site, and records each at once. */
  async #write(given: KeyVersions<DottedVersion>, keepsAuthors: boolean): Promise<PutOutcome> {
    const { site, record } = this.#options;
    const outcomes = await putVersions(site, [given], {
      keepsAuthors,
      writes: this.writes,
      onWritten: (_, version, dot) => {
        record.add([version.dot], [dot]);
        this.#authorship.wrote(version);
      },
    });
    return outcomes[0] as PutOutcome;
  }
}

function dotted(version: Version): DottedVersion {
  return { ...toGivenVersion(version), dot: version.dot };
}

function show(keys: string[], key: string): void {
  if (keys.length < SHOWN_MAX) keys.push(key);
}
