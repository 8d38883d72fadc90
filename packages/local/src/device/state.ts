/**
 * All that a device stores: a causally closed cut of its prefixes, and an outbox of changes.
 *
 * The files of this folder are a pure state machine. Each step takes a {@link Draft} and changes
 * it. The caller stores the draft before it shows or sends anything that depends on it.
 *
 * @see SPEC.md D-1 to D-8
 */
import { type CausalContext, type Dot, type NodeId, VersionVector } from "@vclock/clock";
import type { Receipt, Value, Version } from "@vclock/protocol";

/** A version in the cut. Its TTL is counted by the device's clock. */
export interface Copied extends Omit<Version, "ttlMs"> {
  readonly expiresAtMs?: number | undefined;
}

/** What the user did to one key. With neither `value` nor `amount`, a delete. */
export interface Edit {
  readonly key: string;
  readonly value?: Value | undefined;
  /** Of an increment. */
  readonly amount?: number | undefined;
  /** What the user saw. By default, what the device shows. */
  readonly context?: CausalContext | undefined;
  readonly expiresAtMs?: number | undefined;
  readonly atMs: number;
}

/** An edit in the outbox. */
export interface Change extends Edit {
  /**
   * Counts the changes of this device. Contexts name a change by its {@link localDot} until it has
   * a real one.
   */
  readonly serial: number;
  readonly context: CausalContext;
  /** The first serial, and the size, of the changes that must be applied together. */
  readonly group: readonly [first: number, size: number];
  /** Whether the device made it, to delete a duplicate. */
  readonly isCleanup?: boolean | undefined;
  /** The number of its push. */
  readonly push?: number | undefined;
  /** The dot of the first receipt for that push, and the dot that this receipt gives the change. */
  readonly receipt?: Dot | undefined;
  readonly dot?: Dot | undefined;
  /** Whether the cut shows its effect. */
  readonly isCopied?: boolean | undefined;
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

/** Everything about one key. */
export interface Row {
  readonly versions: readonly Copied[];
  /** In order of their serials. */
  readonly changes: readonly Change[];
  readonly rejected: readonly Rejected[];
  /**
   * The dots of changes that have left the outbox. The app may still hold a context that names them
   * by their serials.
   */
  readonly aliases: readonly { readonly serial: number; readonly dot: Dot }[];
}

export const NO_ROW: Row = { versions: [], changes: [], rejected: [], aliases: [] };

export interface Meta {
  /** The node of local dots. It never reaches a server. */
  readonly node: NodeId;
  /** The last serial. */
  readonly serial: number;
  /** The prefixes to follow, and those that the cut has. */
  readonly prefixes: readonly string[];
  readonly copied: readonly string[];
  /** Names the cut. */
  readonly clock: VersionVector;
  /** How often the servers have lost dots that this device had seen. */
  readonly resets: number;
  readonly syncedAtMs?: number | undefined;
  readonly writer: string;
  /** The number of the last push, and whether it still lacks a reply. */
  readonly push: number;
  readonly flight?: "first" | "repeat" | undefined;
  /** How many groups the next push may have. It shrinks to find the one that the server rejects. */
  readonly groupsMax?: number | undefined;
  /** The receipts that count for the latest pushes that were sent more than once. */
  readonly repeats: readonly Omit<Receipt, "dots">[];
}

/** @param id random, and different for each device */
export function firstMeta(id: string): Meta {
  const cut = { prefixes: [], copied: [], clock: VersionVector.empty, resets: 0 };
  return { node: `local~${id}` as NodeId, serial: 0, ...cut, writer: id, push: 0, repeats: [] };
}

export function localDot({ node }: Meta, { serial }: { readonly serial: number }): Dot {
  return { node, counter: serial };
}

export function hasKey(prefixes: readonly string[], key: string): boolean {
  return prefixes.some((prefix) => key.startsWith(prefix));
}

/** What a step changes. A row without content is removed. */
export interface Patch {
  readonly meta: Meta;
  readonly rows: ReadonlyMap<string, Row>;
}

/** The state that is stored. */
export class State {
  readonly rows: Map<string, Row> = new Map();
  /** The keys with changes, rejected or not. */
  readonly edited: Set<string> = new Set();
  pendingCount = 0;
  rejectedCount = 0;

  constructor(public meta: Meta) {}

  row(key: string): Row {
    return this.rows.get(key) ?? NO_ROW;
  }

  apply({ meta, rows }: Patch): void {
    this.meta = meta;
    for (const [key, row] of rows) {
      const before = this.row(key);
      this.pendingCount += row.changes.length - before.changes.length;
      this.rejectedCount += row.rejected.length - before.rejected.length;
      const isEdited = row.changes.length + row.rejected.length > 0;
      if (isEdited) this.edited.add(key);
      else this.edited.delete(key);
      if (isEdited || row.versions.length > 0) this.rows.set(key, row);
      else this.rows.delete(key);
    }
  }
}

/** A state with changes that are not stored yet. */
export class Draft implements Patch {
  meta: Meta;
  readonly rows: Map<string, Row> = new Map();
  /** Whether its entry should replace all earlier ones, so that removed data leaves the storage. */
  purges = false;

  constructor(readonly base: State) {
    this.meta = base.meta;
  }

  get isChanged(): boolean {
    return this.meta !== this.base.meta || this.rows.size > 0;
  }

  row(key: string): Row {
    return this.rows.get(key) ?? this.base.row(key);
  }

  setMeta(fields: Partial<Meta>): void {
    this.meta = { ...this.meta, ...fields };
  }

  setRow(key: string, fields: Partial<Row>): void {
    this.rows.set(key, { ...this.row(key), ...fields });
  }

  /** @param fields `undefined` removes it from the outbox */
  setChange({ key, serial }: Change, fields: Partial<Change> | undefined): void {
    const changes = [...this.row(key).changes];
    const at = changes.findIndex((change) => change.serial === serial);
    changes.splice(at, 1, ...(fields ? [{ ...(changes[at] as Change), ...fields }] : []));
    this.setRow(key, { changes });
  }

  /** The outbox, or the rejected changes, oldest first. */
  list<Which extends "changes" | "rejected">(which: Which): Row[Which][number][] {
    return [...new Set([...this.base.edited, ...this.rows.keys()])]
      .flatMap((key): readonly Row[Which][number][] => this.row(key)[which])
      .sort((a, b) => a.serial - b.serial);
  }
}
