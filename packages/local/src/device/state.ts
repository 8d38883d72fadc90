/**
 * All that a device stores: a causally closed cut of its prefixes, and an outbox of changes.
 *
 * The files of this folder are a pure state machine. Each step writes to a {@link StateChanges},
 * its `delta`. The caller stores the delta before it shows or sends anything that depends on it.
 * `machine/` decides when to run the steps of the sync.
 *
 * @see SPEC.md D-1 to D-15
 */
import type { CausalContext, Dot } from "@vclock/clock";
import type { Value, Version } from "@vclock/protocol";
import { assert } from "./assert.js";
import type { Pair } from "./key-order.js";
import type { Meta, Moment, Span } from "./meta.js";
import { PagedMap, type Pages } from "./paged-map.js";
// oxlint-disable-next-line import/no-cycle -- only types: a state has rules, which take a state
import type { Rules } from "./rules.js";

/** A version in the cut. */
export interface StoredVersion extends Pick<Version, "dot" | "value"> {
  readonly writtenAtMs?: number | undefined;
  readonly user?: string | undefined;
  readonly expiresAtMs?: number | undefined;
  /** For a counter or a merged value: the dots of all its parts. */
  readonly parts?: readonly Dot[] | undefined;
  /** Only in the view: whether it is pending, but has the time of an earlier value. */
  readonly isWrittenBack?: true;
}

/** What the user did to one key. With neither `value` nor `amount`, a delete. */
export interface Edit {
  readonly key: string;
  readonly value?: Value | undefined;
  /** Set only for an increment. */
  readonly amount?: number | undefined;
  /**
   * The permanent id of an increment: `OPENING.N`, where `OPENING` is random each time the copy is
   * opened.
   */
  readonly id?: string | undefined;
  /** Whether the servers may have counted this increment, although it has no receipt. */
  readonly isRetry?: boolean | undefined;
  /** Whether it is sent again, after a push that may have arrived, or after a loss. */
  readonly wasSent?: boolean | undefined;
  /** Whether the device made it, to delete a duplicate. */
  readonly isCleanup?: boolean | undefined;
  /** Whether it becomes a delete if the user's quota has no room, as content for an undo does. */
  readonly isExpendable?: boolean | undefined;
  /** Names changes of which each is useless without the earlier ones, as the updates of a text. */
  readonly series?: string | undefined;
  /** The fields in its key of which only the latest value counts. Only the rules read it. */
  readonly latestFields?: readonly string[] | undefined;
  /** Set if it writes an earlier value again. `atMs` is then the time of that value. */
  readonly writeBack?: WriteBack | undefined;
  /**
   * The serials of the changes of its key that were dropped for this one. Earlier releases do not
   * set it, so their changes may stand for any earlier one.
   */
  readonly replaces?: readonly Span[] | undefined;
  /** What the user saw. By default, what the device shows. */
  readonly context?: CausalContext | undefined;
  readonly expiresAtMs?: number | undefined;
  readonly atMs: number;
  /** When the app made it. If it is adopted after an eviction, its serial does not tell when. */
  readonly made?: (Moment & { readonly isAdopted?: boolean }) | undefined;
}

export interface WriteBack {
  /** `undo` for a change of the user. The rules name their own reasons for all others. */
  readonly by: string;
  /** Who wrote the value first, if that is known. */
  readonly user?: string | undefined;
}

/** Whether the library writes an earlier value again by itself. Such a change is never rejected. */
export function isLibraryWriteBack({ writeBack }: Edit): boolean {
  return writeBack !== undefined && writeBack.by !== "undo";
}

/** An edit in the outbox. */
export interface Change extends Edit {
  /** Counts the changes of this device. Contexts name a change by it until it has a real dot. */
  readonly serial: number;
  readonly context: CausalContext;
  /** The first serial, and the size, of the changes that must be applied together. */
  readonly group: readonly [first: number, size: number];
  /** The number of its push. */
  readonly push?: number | undefined;
  /** For an increment: the last batch that had it. See `outbox/batch.ts`. */
  readonly batch?: { readonly push: number; readonly isFirst: boolean } | undefined;
  /** The dot of the first receipt for that push, and the dot that this receipt gives the change. */
  readonly receipt?: Dot | undefined;
  readonly dot?: Dot | undefined;
  /** Whether the cut shows its effect. */
  readonly isCopied?: boolean | undefined;
  /** Whether a server has refused its last push that has ended. */
  readonly wasRefused?: boolean | undefined;
  /** Set once its group alone has exceeded the user's quota. */
  readonly quotaError?: Failure | undefined;
  readonly merged?: Merged | undefined;
}

/** Undoes a merge of `outbox/merged.ts`. Contexts are bytes, which earlier releases keep intact. */
export interface Merged {
  readonly group: Change["group"];
  readonly context: Uint8Array;
  readonly others: readonly (Omit<Change, "context"> & { readonly context: Uint8Array })[];
}

/**
 * Why an attempt failed: the fields of a `VclockError` that can be stored, and sent to other tabs.
 */
export interface Failure {
  readonly code: string;
  readonly detail?: string | undefined;
  readonly message: string;
}

export interface Rejected extends Change {
  readonly error: Failure;
}

/** A version that the servers no longer have. The rules may store more fields in it. */
export interface Lost {
  readonly serial: number;
  readonly version: StoredVersion;
  /** The versions that came back in its place, which it had replaced. */
  readonly context: CausalContext;
  /** Whether it is no loss, but a deleted value that the rules keep in case they need it. */
  readonly isSpare?: boolean | undefined;
  /** Whether a pending change replaces it. It counts as lost only if that change fails. */
  readonly isReplaced?: boolean | undefined;
}

/** Everything about one key. */
export interface Row {
  readonly versions: readonly StoredVersion[];
  /** In order of their serials. */
  readonly changes: readonly Change[];
  readonly rejected: readonly Rejected[];
  readonly lost: readonly Lost[];
  /**
   * The dots of changes that have left the outbox. The app may still hold a context that names them
   * by their serials.
   */
  readonly aliases: readonly { readonly serial: number; readonly dot: Dot }[];
  /** What the rules remember of versions that confirmed changes have replaced. */
  readonly replaced?: readonly Replaced[];
}

export type Replaced = readonly [hash: number, writtenAtMs: number, replacedAtMs: number];

export const NO_ROW: Row = { versions: [], changes: [], rejected: [], lost: [], aliases: [] };

/** Whether the servers may have applied a change in an earlier push, although it has no receipt. */
export function mayHaveArrived({ wasSent, wasRefused }: Change): boolean {
  return wasSent === true && !wasRefused;
}

/** Whether a row has pending or rejected changes, or lost versions. */
export function isEdited({ changes, rejected, lost }: Row): boolean {
  return changes.length + rejected.length + lost.length > 0;
}

/** What a step changes. A row without content is removed. */
export interface Patch {
  readonly meta: Meta;
  readonly rows: Iterable<Pair<Row>>;
}

/** The state that is stored, with an index of its outbox. */
export class State {
  readonly rows: PagedMap<Row>;
  /** The keys with pending or rejected changes, or with lost versions. */
  readonly edited: Set<string> = new Set();
  /** Those of them that decide who may do what. */
  readonly editedAccessKeys: Set<string> = new Set();
  /** Those of them with lost versions, or with changes that write an earlier value again. */
  readonly recovering: Set<string> = new Set();
  /** The changes of the outbox that are in no push, and the others, by their serials. */
  readonly unsent: Map<number, Change> = new Map();
  readonly sent: Map<number, Change> = new Map();
  rejectedCount = 0;
  /** How many changes are inside others, for a merged push. */
  #mergedCount = 0;
  #firstUnsent = Number.POSITIVE_INFINITY;

  /** @param pages none of their rows may be edited */
  constructor(
    public meta: Meta,
    readonly rules: Rules,
    pages: Pages<Row> = [],
  ) {
    this.rows = new PagedMap(pages, NO_ROW);
  }

  get pendingCount(): number {
    return this.unsent.size + this.sent.size + this.#mergedCount;
  }

  /** The lowest serial of an unsent change; infinite if there is none. Amortised O(1). */
  get firstUnsent(): number {
    if (this.unsent.size === 0) this.#firstUnsent = Number.POSITIVE_INFINITY;
    else while (!this.unsent.has(this.#firstUnsent)) this.#firstUnsent++;
    return this.#firstUnsent;
  }

  row(key: string): Row {
    return this.rows.get(key);
  }

  /** Whether it has any version from the servers under a prefix. */
  hasVersions(prefix: string): boolean {
    for (const [, { versions }] of this.rows.range({ prefix }))
      if (versions.length > 0) return true;
    return false;
  }

  apply({ meta, rows }: Patch): void {
    this.meta = meta;
    // Only edited rows are in the index. Reading the others would decode their pages.
    for (const [key] of rows) {
      if (!this.edited.delete(key)) continue;
      const { changes, rejected } = this.row(key);
      for (const { serial, push, merged } of changes) {
        this.#indexOf(push).delete(serial);
        this.#mergedCount -= merged?.others.length ?? 0;
      }
      this.rejectedCount -= rejected.length;
      this.editedAccessKeys.delete(key);
      this.recovering.delete(key);
    }
    for (const [key, row] of rows) {
      for (const change of row.changes) {
        this.#indexOf(change.push).set(change.serial, change);
        this.#mergedCount += change.merged?.others.length ?? 0;
        if (change.push === undefined)
          this.#firstUnsent = Math.min(this.#firstUnsent, change.serial);
      }
      this.rejectedCount += row.rejected.length;
      if (isEdited(row)) this.edited.add(key);
      if (row.lost.length > 0 || row.changes.some(isLibraryWriteBack)) this.recovering.add(key);
      if (isEdited(row) && this.rules.classifyKey(key).isAccessKey) this.editedAccessKeys.add(key);
      this.rows.set(key, isEdited(row) || row.versions.length > 0 ? row : NO_ROW);
    }
  }

  #indexOf(push: number | undefined): Map<number, Change> {
    return push === undefined ? this.unsent : this.sent;
  }
}

/** Has the state that is stored now. */
export interface Source {
  readonly state: State;
}

/** What a step has changed, and is not stored yet. Reads see the state with these changes. */
export class StateChanges implements Patch {
  meta: Meta;
  readonly rows: Map<string, Row> = new Map();
  /** Whether its entry should replace all earlier ones, so that removed data leaves the storage. */
  purges = false;

  constructor(readonly base: State) {
    this.meta = base.meta;
  }

  get rules(): Rules {
    return this.base.rules;
  }

  get isChanged(): boolean {
    return this.meta !== this.base.meta || this.rows.size > 0;
  }

  keys(prefix: string = ""): Set<string> {
    const own = [...this.rows.keys()].filter((key) => key.startsWith(prefix));
    return new Set([...Array.from(this.base.rows.range({ prefix }), ([key]) => key), ...own]);
  }

  /** Includes all keys with pending or rejected changes, or with lost versions. */
  editedKeys(): Set<string> {
    return new Set([...this.base.edited, ...this.rows.keys()]);
  }

  /** Includes all keys with lost versions, or with changes that write an earlier value again. */
  recoveringKeys(): Set<string> {
    return new Set([...this.base.recovering, ...this.rows.keys()]);
  }

  /** Like {@link editedKeys}, for the keys that decide who may do what. */
  accessKeys(): Set<string> {
    const keys = new Set(this.base.editedAccessKeys);
    for (const [key, row] of this.rows)
      if (isEdited(row) && this.rules.classifyKey(key).isAccessKey) keys.add(key);
    return keys;
  }

  row(key: string): Row {
    return this.rows.get(key) ?? this.base.row(key);
  }

  /** The rules pass the type that has their own fields. */
  setMeta<Fields extends Meta = Meta>(fields: Partial<NoInfer<Fields>>): void {
    this.meta = { ...this.meta, ...fields };
  }

  /** @param row the key's row now, if the caller has it */
  setRow(key: string, fields: Partial<Row>, row: Row = this.row(key)): void {
    // Spreading takes several times as long, and a first sync sets every row.
    const { versions = row.versions, changes = row.changes, rejected = row.rejected } = fields;
    const { lost = row.lost, aliases = row.aliases, replaced = row.replaced } = fields;
    const usual = { versions, changes, rejected, lost, aliases };
    this.rows.set(key, replaced === undefined ? usual : { ...usual, replaced });
  }

  /** @param fields `undefined` removes it from the outbox */
  setChange({ key, serial }: Change, fields: Partial<Change> | undefined): void {
    const changes = [...this.row(key).changes];
    const at = changes.findIndex((change) => change.serial === serial);
    assert(at >= 0, "a change has left the outbox twice");
    changes.splice(at, 1, ...(fields ? [{ ...(changes[at] as Change), ...fields }] : []));
    this.setRow(key, { changes });
  }

  /** The whole outbox, or all rejected changes, oldest first. O(n log n). */
  list<Which extends "changes" | "rejected">(which: Which): Row[Which][number][] {
    return [...this.editedKeys()]
      .flatMap((key): readonly Row[Which][number][] => this.row(key)[which])
      .sort(bySerial);
  }

  /** The changes that are in a push, oldest first. */
  sent(): Change[] {
    const kept = [...this.base.sent.values()].filter(({ key }) => !this.rows.has(key));
    return [...kept, ...this.#own().filter(({ push }) => push !== undefined)].sort(bySerial);
  }

  /** The changes that are in no push, oldest first. Lazy: the cost grows with the number taken. */
  *unsent(from: number = 0): Generator<Change, void, undefined> {
    const own = new Map(this.#own().map((change) => [change.serial, change]));
    let serial = this.base.firstUnsent;
    for (const each of own.values())
      if (each.push === undefined) serial = Math.min(serial, each.serial);
    for (serial = Math.max(serial, from); serial <= this.meta.serial; serial++) {
      const stored = this.base.unsent.get(serial);
      const change = stored && !this.rows.has(stored.key) ? stored : own.get(serial);
      if (change !== undefined && change.push === undefined) yield change;
    }
  }

  /** The changes of access keys that are in no push, oldest first. */
  unsentAccessChanges(): Change[] {
    return [...this.accessKeys()]
      .flatMap((key) => this.row(key).changes)
      .filter(({ push }) => push === undefined)
      .sort(bySerial);
  }

  #own(): Change[] {
    const own: Change[] = [];
    for (const { changes } of this.rows.values()) for (const change of changes) own.push(change);
    return own;
  }
}

export function bySerial(a: { readonly serial: number }, b: { readonly serial: number }): number {
  return a.serial - b.serial;
}

/** Divides changes that are in the order of their serials into their atomic groups. */
export function* groupsOf(changes: Iterable<Change>): Generator<[Change, ...Change[]]> {
  let group: [Change, ...Change[]] | undefined;
  for (const change of changes) {
    if (group?.[0].group[0] === change.group[0]) group.push(change);
    else {
      if (group !== undefined) yield group;
      group = [change];
    }
  }
  if (group !== undefined) yield group;
}
