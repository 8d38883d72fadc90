/**
 * Writes records into the cluster, many at a time. To import a file again is safe: each key is read
 * first, and a value that it has already is not written again.
 */
import { CausalContext, type Dot } from "@vclock/clock";
import { checkKey } from "@vclock/protocol";
import { spaceKeyOf } from "@vclock/protocol/internal";
import type { Access, Client, Version } from "@vclock/sdk";
import { forEachParallel } from "@vclock/toolkit/parallel";

import { Authorship } from "../keys/authorship.js";
import { finishAll, KeyQueue, repeated, Writes } from "../keys/bulk-writes.js";
import type { KeyVersions } from "../keys/put-steps.js";
import { type PutOutcome, putVersions } from "../keys/put-versions.js";
import { type FileVersion, isSameVersion, toFileVersion } from "../values/file-version.js";
import { isText } from "../values/shared-text.js";
import { actionFor, type Existing, givenBy } from "./compare.js";
import { Duplicates } from "./duplicates.js";
import { Notes } from "./formats/notes.js";
import type { FileRecord } from "./formats/record.js";
import { type Group, groupsOf } from "./groups.js";
import { LeftOut } from "./left-out.js";
import { type Checked, Spaces } from "./spaces.js";

export type { Existing };

const AT_ONCE = 128;
/** For the keys of one group. */
const READS_AT_ONCE = 8;
const REJECTED_SHOWN_MAX = 20;
/** Duplicates are removed after this many records, so that their dots can be forgotten. */
const PART_RECORDS = 100_000;
/** How many keys of the file are remembered, to find those that it has twice. */
const LINES_MAX = 1_000_000;

const FROM_NOW = "The file does not say when its TTLs started, so they count from this import.";
const NO_STAMPS =
  "The file has values without authors and times. They have your name, and the time of the import.";
const TEXT_MERGED =
  "Shared text keeps its later edits, and gets those of the file too. Do not resolve the conflicts of its keys: documents merge them.";

export interface ImporterOptions {
  /** Whether to keep the authors and times of the file. By default, if the servers allow it. */
  readonly authors?: boolean | undefined;
  /** Whether to write the membership of spaces that exist. */
  readonly members?: boolean | undefined;
}

export interface Rejected {
  readonly line: number;
  readonly key: string;
  readonly message: string;
}

type Outcome = "written" | "unchanged" | "kept" | "expired" | "leftOut";

/** A line that is being imported. */
interface Task {
  readonly record: Checked;
  /** An earlier line with the same key. */
  readonly first: number | undefined;
  /** Whether the key may have only some of its values: a write has begun, and not succeeded. */
  isBegun: boolean;
  isReplacing: boolean;
  isDone: boolean;
}

export class Importer {
  /**
   * Keys by what happened to them. `unchanged`: had the same values already; `kept`: have others;
   * `expired`: the time of all their values is up; `expiring`: had a time to live that the file
   * does not tell well enough; `leftOut`: see `spaces.ts`.
   */
  readonly counts = {
    written: 0,
    unchanged: 0,
    kept: 0,
    rejected: 0,
    expiring: 0,
    expired: 0,
    leftOut: 0,
  };
  /** The first rejected records, for the report. */
  readonly rejected: Rejected[] = [];
  readonly notes: Notes = new Notes();
  readonly writes: Writes = new Writes();
  readonly #client: Client;
  readonly #existing: Existing;
  readonly #options: ImporterOptions;
  readonly #authorship: Authorship;
  readonly #leftOut = new LeftOut();
  #reader: Promise<Access> | undefined;
  /**
   * Covers what the cluster had when the import began. Newer updates come from other clients, and
   * are kept.
   */
  #before: CausalContext | undefined;
  /** Keys whose values were replaced. A later record of the same key replaces them again. */
  readonly #replaced = new Set<string>();
  /** A key may be in the file twice. */
  readonly #queue = new KeyQueue();
  /** Where each key was first in the file. */
  readonly #lines = new Map<string, number>();
  #duplicates: Duplicates | undefined;
  #hasFailed = false;

  constructor(client: Client, existing: Existing, options: ImporterOptions = {}) {
    this.#client = client;
    this.#existing = existing;
    this.#options = options;
    this.#authorship = new Authorship(client, options.authors);
  }

  /** How many of the written keys are in conflict, with values of the file or of others. */
  get conflicts(): number {
    return this.#duplicates?.conflicts.size ?? 0;
  }

  get done(): number {
    const { written, unchanged, kept, rejected, expired, leftOut } = this.counts;
    return written + unchanged + kept + rejected + expired + leftOut;
  }

  /**
   * Once `signal` fires, it finishes the keys that it has begun.
   * @throws the first error that concerns more than one key
   */
  async run(records: AsyncIterable<FileRecord>, signal: AbortSignal): Promise<void> {
    const spaces = new Spaces(this.#client, this.#options.members === true);
    const all = groupsOf(spaces.check(records, signal));
    let isEnd = false;
    async function* part(): AsyncGenerator<Group<Checked>, void> {
      for (let lines = 0; lines < PART_RECORDS;) {
        const next = await all.next();
        // After an interrupt, the last group may lack keys.
        if (next.done === true || signal.aborted) {
          isEnd = true;
          return;
        }
        lines += next.value.records.length;
        yield next.value;
      }
    }
    try {
      while (!isEnd && !signal.aborted) {
        await forEachParallel(part(), AT_ONCE, signal, (group) => this.#importInTurn(group));
        await repeated(async () => this.#duplicates?.remove());
      }
    } finally {
      await all.return();
    }
    for (const note of [...this.#authorship.notes, ...this.#leftOut.notes]) this.notes.add(note);
  }

  async #importInTurn({ name, records }: Group<Checked>): Promise<void> {
    const space = spaceKeyOf(name)?.space;
    // The group of a space's membership has its name, and the other keys wait for it.
    if (space !== undefined && space !== name) await this.#queue.run(space, async () => {});
    await this.#queue.run(name, async () => {
      if (this.#hasFailed) return;
      const tasks = records.flatMap((record) => this.#taskOf(record) ?? []);
      try {
        await this.#authorship.repeated((isRepeated) => this.#import(tasks, isRepeated));
      } catch (error) {
        this.#hasFailed = true;
        throw error;
      }
    });
  }

  #taskOf(record: Checked): Task | undefined {
    const { line, key } = record;
    // Checked here, because all keys wait for the read of the first one.
    const fault = record.fault ?? faultOf(key);
    if (fault !== undefined) {
      this.#reject(record, fault);
      return undefined;
    }
    const first = this.#lines.get(key);
    if (first === undefined && this.#lines.size < LINES_MAX) this.#lines.set(flat(key), line);
    return { record, first, isBegun: false, isReplacing: false, isDone: false };
  }

  /**
   * @param isRepeated whether this is a retry. The failed write may have reached other servers, so
   *   a retry starts a new read session
   */
  async #import(tasks: readonly Task[], isRepeated: boolean): Promise<void> {
    if (isRepeated) this.#reader = undefined;
    const open = new Map(
      tasks.filter((task) => !task.isDone).map((each) => [each.record.key, each]),
    );
    const keepsAuthors = await this.#keepsAuthors([...open.values()]);
    const changes: KeyVersions[] = [];
    await finishAll([...open.values()], READS_AT_ONCE, async (task) => {
      const planned = await this.#plan(task, keepsAuthors);
      if (typeof planned === "string") this.#count(task, planned);
      else changes.push(planned);
    });
    for (const { key } of changes) (open.get(key) as Task).isBegun = true;
    await putVersions(this.#client, changes, {
      keepsAuthors,
      writes: this.writes,
      onWritten: (key, version, dot) => {
        this.#authorship.wrote(version);
        this.#duplicates?.add(key, dot);
      },
      onDone: (outcome) => this.#finish(open.get(outcome.key) as Task, outcome),
    });
  }

  /** Values from other sources than an export get the user's own name, as in any update. */
  async #keepsAuthors(tasks: readonly Task[]): Promise<boolean> {
    const isStamped = tasks.every(({ record }) => record.stamps !== undefined);
    const key = tasks.find(({ record }) => record.leftOut !== "presence")?.record.key;
    if (key === undefined || !(isStamped || this.#options.authors === true)) return false;
    const isKept = await this.#authorship.isKept(key);
    if (!isStamped) this.notes.add(NO_STAMPS);
    return isKept && isStamped;
  }

  /** @returns what to write, or why there is nothing */
  async #plan(task: Task, keepsAuthors: boolean): Promise<KeyVersions | Outcome> {
    const { record, isBegun } = task;
    const { key, leftOut } = record;
    if (leftOut === "presence") return "leftOut";
    const given = givenBy(record);
    if (given.length === 0) return "expired";
    const reader = await (this.#reader ??= this.#startReader(key));
    const read = await reader.read(key, { consistency: "one", unmerged: true });
    const present = read.versions.map(toFileVersion);
    // Another author or order is no reason to report a key that stays as it is.
    const chosen = leftOut === undefined ? this.#existing : "keep";
    // An update grows within its key, and later ones build on it. Documents merge siblings.
    const isMerged = chosen === "replace" && isText(key, given);
    const existing = isMerged ? "add" : chosen;
    const action = actionFor(record, given, present, { existing, keepsAuthors, isBegun });
    if (action.type === "unchanged") return "unchanged";
    if (leftOut !== undefined) return "leftOut";
    if (!("versions" in action)) return action.type;
    const { versions } = action;
    if (isMerged && present.length > 0) this.notes.add(TEXT_MERGED);
    // With a context that covers none of them, a concurrent update is kept too.
    if (action.type === "add") return { key, versions, context: CausalContext.empty };
    const old = this.#replaced.has(key) ? read.context : (this.#before ?? read.context);
    task.isReplacing = true;
    const copies = isBegun ? copiesIn(read.versions, given) : [];
    return { key, versions, context: copies.reduce((all, dot) => all.add(dot), old) };
  }

  #finish(task: Task, { key, siblings, rejection }: PutOutcome): void {
    if (rejection !== undefined) {
      task.isDone = true;
      return this.#reject(task.record, rejection);
    }
    if (task.isReplacing) this.#replaced.add(key);
    if (siblings > 1) this.#duplicates?.conflicts.add(key);
    if (task.record.isLocked === true) this.#leftOut.add("locked", key);
    this.#count(task, "written");
  }

  #count(task: Task, outcome: Outcome): void {
    const { record, first } = task;
    task.isDone = true;
    if (outcome === "kept" && first !== undefined)
      return this.#reject(record, `line ${first} has this key, too. Remove one of the two lines.`);
    // A repeated key was already counted at its first record.
    if (outcome === "unchanged" && first !== undefined) return;
    this.counts[outcome] += 1;
    if (outcome === "leftOut" && record.leftOut) this.#leftOut.add(record.leftOut, record.key);
    if (record.hadTtl === true) this.counts.expiring += 1;
    if (record.isFromNow === true && outcome === "written") this.notes.add(FROM_NOW);
  }

  #reject({ line, key }: FileRecord, message: string): void {
    this.counts.rejected += 1;
    if (this.rejected.length < REJECTED_SHOWN_MAX) this.rejected.push({ line, key, message });
  }

  /**
   * Starts a session in which a single server can answer reads, and still reflect all updates
   * acknowledged so far.
   */
  async #startReader(key: string): Promise<Access> {
    const { clock, context } = await this.#client.read(key);
    this.#before ??= context;
    this.#duplicates ??= new Duplicates(this.#client, clock);
    return this.#client.session(clock);
  }
}

/** The versions that a failed attempt may have written. */
function copiesIn(versions: readonly Version[], given: readonly FileVersion[]): Dot[] {
  const isCopy = (version: Version): boolean =>
    given.some((one) => isSameVersion(one, toFileVersion(version)));
  return versions.filter(isCopy).map(({ dot }) => dot);
}

function faultOf(key: string): string | undefined {
  try {
    checkKey(key);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Copies a string, because a substring would keep the whole original string in memory. */
function flat(text: string): string {
  return Buffer.from(text).toString();
}
