/**
 * Keeps the state in memory, and each change of it as an entry in the storage. A step runs again if
 * another tab has added an entry first. The storage always has a state that once was in memory,
 * except that it may lack versions while `meta.copied` is empty.
 *
 * @see SPEC.md D-8, D-17, D-18
 */
import { ClosedError, type VclockError } from "@vclock/sdk";
import { addLoss, type Damage, Loss, recover } from "../device/damage.js";
import { adopt, restored } from "../device/outbox/restore.js";
import { byKey, merged, type Pair } from "../device/key-order.js";
import { firstMeta } from "../device/meta.js";
import { isSameBytes } from "../device/same-bytes.js";
import { StateChanges, type Row, State } from "../device/state.js";
import { RULES } from "../rules/index.js";
import { type Decoded, stateIn } from "./entry.js";
import { Log, type Outcome } from "./log.js";
import { Packer } from "./packer.js";
import { packRows } from "./page.js";
import { type DeviceStorage, storageError } from "./storage.js";

/** A full storage is tried again after 1, 2, 4, ... steps, and at least after this many. */
const RETRY_STEPS_MAX = 64;

export interface DatabaseEvents {
  /**
   * @param rows those that have changed, sorted. The first load leaves out the pages.
   * @param isOwn whether this tab made the change
   */
  changed(rows: readonly Pair<Row>[], isOwn: boolean): void;
  evicted(): void;
  /** Parts of the storage were dropped. */
  damaged?(loss: Loss): void;
  /** A later release has taken over the storage. All steps fail from now on. */
  outdated?(error: VclockError): void;
  /** The state in memory was replaced by one that may be older. */
  rewound?(): void;
}

/**
 * What happens to a step if the storage is full. An `edit` is refused. A step that should `free`
 * room may use the reserve. A `sync` step stays in memory until an entry fits.
 */
export type StepKind = "edit" | "free" | "sync";

interface Task {
  /** Changes nothing if it throws. @returns settles the caller's promise */
  readonly step: (delta: StateChanges) => () => void;
  readonly fail: (error: unknown) => void;
  readonly kind: StepKind;
}

/** What the state in memory has, and a full storage lacks. */
interface Backlog {
  readonly rows: Map<string, Row>;
  /** Whether the storage has pending changes, which a reload would send again. */
  hasOutbox: boolean;
  purges: boolean;
  steps: number;
}

export function randomId(): string {
  const digits = crypto.getRandomValues(new Uint8Array(20));
  return Array.from(digits, (byte) => (byte % 32).toString(32)).join("");
}

export class Database {
  state: State = new State(firstMeta(randomId(), RULES.firstMeta), RULES);
  /** Set once a later release has taken over the storage. */
  outdated: VclockError | undefined;
  readonly #storage: DeviceStorage;
  /** Asking the storage lets other tasks run. A timer would be slow in a background tab. */
  readonly #packer = new Packer(() => this.#storage.last());
  readonly #log: Log;
  readonly #events: DatabaseEvents;
  readonly #tasks: Task[] = [];
  #working: Promise<void> = Promise.resolve();
  #backlog: Backlog | undefined;
  /** Why the next entry must have the whole state. */
  #loss: "empty" | "damaged" | undefined;
  /** What the entries lack, until they are replaced. */
  #damage: Damage | undefined;
  /** Whether versions were read without checksums, and this tab has not stored that fact yet. */
  #isUnchecked = false;
  /** The states of an evicted storage whose changes are not stored again yet. */
  #orphans: readonly State[] = [];
  /** Whether an edit was refused, and nothing has changed since. */
  #hasRefused = false;
  /** Whether the state has a cut that is still on its way to the disk. */
  #isAhead = false;
  #isStale = true;
  #isClosed = false;

  constructor(storage: DeviceStorage, events: DatabaseEvents) {
    this.#storage = storage;
    this.#log = new Log(storage, this.#packer, this.state.meta);
    this.#events = events;
  }

  /** Whether some steps are only in memory. */
  get isFull(): boolean {
    return this.#backlog !== undefined;
  }

  /** Resolves when the state has the steps so far. */
  get idle(): Promise<void> {
    return this.#isAhead && this.#tasks.length === 0 ? Promise.resolve() : this.#working;
  }

  /**
   * Runs a step of the state machine, and resolves when its changes are stored. Steps that wait
   * together share an entry.
   */
  run<R>(step: (delta: StateChanges) => R, kind: StepKind = "edit"): Promise<R> {
    return new Promise((resolve, fail) => {
      if (this.#isClosed) throw new ClosedError("The local copy is closed");
      const task = (delta: StateChanges): (() => void) => {
        try {
          const result = step(delta);
          return () => resolve(result);
        } catch (error) {
          return () => fail(error);
        }
      };
      if (this.#tasks.push({ step: task, fail, kind }) === 1)
        this.#working = this.#working.then(() => this.#work(this.#tasks.splice(0)));
    });
  }

  /** Reads what other tabs have stored. */
  refresh(): Promise<void> {
    this.#isStale = true;
    return this.run(() => {}, "sync");
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#working;
    // If this fails, the next opening repeats the steps that were only in memory.
    if (this.isFull && !this.outdated)
      await this.#store(new StateChanges(this.state), "sync").catch(() => {});
    await this.#storage.close();
  }

  /** @param isRetry whether other tasks of a failed batch may be waiting */
  async #work(tasks: readonly Task[], isRetry = false): Promise<void> {
    const has = (kind: StepKind): boolean => tasks.some((task) => task.kind === kind);
    const kind = (["edit", "free"] as const).find(has) ?? "sync";
    try {
      if (this.outdated) throw this.outdated;
      for (;;) {
        if (this.#isStale || this.isFull) await this.#load();
        const delta = this.#delta();
        const settlers = tasks.map(({ step }) => step(delta));
        const outcome = await this.#commit(delta, kind, !isRetry);
        if (outcome === "added") {
          for (const settle of settlers) settle();
          return;
        }
        this.#isStale = true;
        if (outcome === "stale") continue;
        if (tasks.length > 1) break;
        if (kind !== "free" || !this.isFull || this.#loss) throw this.#log.refusal;
        // The step may fit without the backlog. Position 0 makes the next load drop the backlog.
        this.#log.position = 0;
      }
      for (const task of tasks) await this.#work([task], true);
    } catch (cause) {
      this.#isStale = true;
      const error = storageError(cause);
      if (error.detail === "outdated" && this.outdated === undefined) {
        this.outdated = error;
        this.#events.outdated?.(error);
      }
      for (const { fail } of tasks) fail(error);
    }
  }

  /** Whether the last attempt to store an edit, or a step of the sync, found no room. */
  get lacksRoom(): boolean {
    return this.#hasRefused || this.isFull;
  }

  get #isEvicted(): boolean {
    return this.#loss === "empty" && this.#log.origin !== 0;
  }

  #delta(): StateChanges {
    const delta = new StateChanges(this.state);
    if (this.#isEvicted) restored(delta);
    for (const orphan of this.#orphans) adopt(delta, orphan);
    return delta;
  }

  async #load(): Promise<void> {
    const log = this.#log;
    this.#isStale = false;
    const last = await this.#storage.last();
    if (last === 0) {
      log.position = 0;
      this.#loss ??= "empty";
    }
    if (last === log.position) return;
    // Another tab's entry does not follow the steps that are only in memory.
    if (this.isFull || last < log.position) log.position = 0;
    // All are decoded first, so that the state changes in one step.
    const isOpen = log.origin !== 0;
    const entries = await log.read(last);
    for (const [, { pages = [] }] of entries) {
      // Most of these pages are new, so their rows are about to be reported.
      if (isOpen && pages.length > 2 * this.state.rows.pages.length)
        await this.#packer.unpack(pages.map(([, page]) => page));
    }
    const wasFull = this.isFull;
    const orphans = this.#orphans;
    const former = this.state;
    const patches = entries.flatMap(([, entry]) => (isOpen ? entry.rows : []));
    const patch = await this.#packer.sort([...new Map(patches)]);
    let isReplaced = false;
    for (const [bytes, entry] of entries)
      isReplaced = this.#take(bytes, entry, isOpen) || isReplaced;
    if (this.#isUnchecked) this.state.meta = { ...this.state.meta, isUnchecked: true };
    const damage = this.#damage;
    if (damage) log.position = last;
    // The storage was evicted between the two calls.
    else if (log.position === 0) this.#loss = "empty";
    const touched = damage ? [...merged(patch, this.#recover(damage))] : patch;

    const { rows } = this.state;
    let changed = isOpen ? touched.map(([key]): Pair<Row> => [key, rows.get(key)]) : rows.recent();
    if (isOpen && isReplaced)
      changed = rows.changesSince(former.rows).filter(([key, row]) => differ(row, former.row(key)));
    const isMissing = entries.some(([, { condition }]) => condition === "missing");
    const isEvicted = isMissing || this.#orphans !== orphans;
    if (isEvicted || damage || wasFull !== this.isFull) this.#events.rewound?.();
    this.#events.changed(changed, false);
    if (isEvicted) this.#events.evicted();
    if (damage && !isMissing) this.#events.damaged?.(damage.loss);
  }

  /** @returns whether the entry has replaced the state by one that may differ in any row */
  #take(bytes: Uint8Array, entry: Decoded, isOpen: boolean): boolean {
    const log = this.#log;
    const isWhole = entry.others !== undefined;
    const follows = entry.origin === log.origin && entry.position === log.position + 1;
    const hasGap = !isWhole && !follows && this.#damage === undefined;
    const loss = hasGap ? Loss.members : entry.loss;
    const replaces = isWhole && (this.#loss !== undefined || !follows || loss !== Loss.nothing);
    if (replaces) {
      if (log.origin !== 0 && entry.origin !== log.origin)
        this.#orphans = [...this.#orphans, this.state];
      this.#loss = undefined;
      this.#damage = undefined;
      this.#backlog = undefined;
    }
    if (loss !== Loss.nothing) {
      this.#loss = "damaged";
      this.#damage = addLoss(this.#damage, loss, isWhole ? entry.meta : log.meta);
    }
    if (isWhole) this.state = stateIn(entry);
    else this.state.apply(entry);
    log.advance(entry, bytes);
    // A patch that another tab has just written is trusted. Otherwise each edit in a tab of an
    // earlier release would cause a comparison.
    const isUnchecked = entry.condition === "unchecked" && (isWhole || !isOpen);
    this.#isUnchecked ||= isUnchecked;
    if (isUnchecked || entry.condition === "worn") log.compactSoon();
    this.#hasRefused = false;
    return replaces;
  }

  /**
   * Changes the state at once, because reads take contexts from it before the next entry is stored.
   * @returns the rows that it has changed, sorted
   */
  #recover(damage: Damage): Pair<Row>[] {
    const delta = new StateChanges(this.state);
    recover(delta, damage);
    this.state.apply(delta);
    return [...delta.rows].sort(byKey);
  }

  /** Stores a delta. If it is only bookkeeping and does not fit, adds it to the backlog. */
  async #commit(delta: StateChanges, kind: StepKind, mayShow: boolean): Promise<Outcome> {
    const rows = await this.#packer.sort([...delta.rows]);
    if (this.#loss || this.#orphans.length > 0) return this.#restore(delta, kind, rows);
    if (!delta.isChanged && !delta.purges) return "added";
    if (kind !== "sync") return this.#store(delta, kind, rows);
    // Back off, because each attempt encodes the whole backlog.
    const steps = this.#backlog?.steps ?? 0;
    const isDue = (steps & (steps - 1)) === 0 || steps % RETRY_STEPS_MAX === 0;
    const hasOutbox = this.state.pendingCount > 0;
    const show = mayShow && this.#isOnlyCut(delta) ? () => this.#show(delta, rows) : undefined;
    try {
      const outcome = isDue ? await this.#store(delta, kind, rows, show) : "full";
      if (outcome === "added" || (outcome === "stale" && !this.#isAhead)) return outcome;
      this.#keep(delta, rows, hasOutbox);
    } catch (error) {
      // What was shown stays. The error makes the device try again.
      if (this.#isAhead) this.#keep(delta, rows, hasOutbox);
      throw error;
    } finally {
      this.#isAhead = false;
    }
    // With an empty outbox, a rewrite needs almost no room.
    if (hasOutbox && this.state.pendingCount === 0)
      await this.#store(new StateChanges(this.state), kind).catch(() => {});
    return "added";
  }

  /** Stores a delta, with what an evicted or damaged storage lacks. */
  async #restore(
    delta: StateChanges,
    kind: StepKind,
    rows: readonly Pair<Row>[],
  ): Promise<Outcome> {
    const outcome = await this.#store(delta, kind === "edit" ? kind : "free", rows);
    // A backlog can be dropped, so it must not have the last copy of a change.
    const isStored = this.#log.position > 0 && this.#damage && this.#orphans.length === 0;
    if (outcome !== "full" || kind !== "sync" || !isStored) return outcome;
    if (delta.isChanged) this.#keep(delta, rows, this.state.pendingCount > 0);
    return "added";
  }

  /** Whether a delta installs a cut, which can be fetched again, and begins or ends no push. */
  #isOnlyCut({ meta, rows }: StateChanges): boolean {
    const { cuts, push, flight } = this.state.meta;
    const isSamePush = meta.push === push && meta.flight === flight;
    return meta.cuts !== cuts && isSamePush && rows.size > 0 && !this.isFull;
  }

  /** Shows a delta whose entry has its position, without waiting for the disk. */
  #show(delta: StateChanges, rows: readonly Pair<Row>[]): void {
    this.state.apply(delta);
    this.#report(rows);
    this.#isAhead = true;
  }

  /** Adds a delta to the backlog. */
  #keep(delta: StateChanges, rows: readonly Pair<Row>[], hasOutbox: boolean): void {
    // Another tab may count the other receipt of a repeat. If each then deleted the versions that
    // it takes for duplicates, none would be left (D-4).
    delta.setMeta({ repeats: [] });
    const backlog = (this.#backlog ??= { rows: new Map(), hasOutbox, purges: false, steps: 0 });
    for (const [key, row] of rows) backlog.rows.set(key, row);
    backlog.purges ||= delta.purges;
    backlog.steps++;
    this.state.apply(delta);
    this.#report(rows);
  }

  /** @param rows those of the delta, sorted */
  async #store(
    delta: StateChanges,
    kind: StepKind,
    rows: readonly Pair<Row>[] = [],
    onTurn?: () => void,
  ): Promise<Outcome> {
    const log = this.#log;
    const backlog = this.#backlog;
    const isEvicted = this.#isEvicted;
    const isDrained = backlog?.hasOutbox === true && this.state.pendingCount === 0;
    const isRepeated = kind === "edit" && this.#hasRefused;
    const outcome = await log.write({
      meta: delta.meta,
      rows: backlog ? [...merged(await this.#packer.sort([...backlog.rows]), rows)] : rows,
      base: this.state,
      newOrigin: this.#loss && 1 + Number.parseInt(randomId().slice(0, 10), 32),
      purges: delta.purges || backlog?.purges === true || this.#loss !== undefined,
      usesReserve: kind === "free",
      onTurn,
      rewrites: isRepeated ? "never" : kind === "free" || isDrained ? "always" : undefined,
    });
    this.#hasRefused ||= kind === "edit" && outcome === "full";
    if (outcome !== "added") return outcome;
    const rest = { rows: new Map(log.missing), hasOutbox: false, purges: false, steps: 1 };
    this.#backlog = rest.rows.size > 0 ? rest : undefined;
    this.#loss = undefined;
    this.#damage = undefined;
    this.#isUnchecked = false;
    this.#orphans = [];
    if (log.compacted) this.state = log.compacted;
    else this.state.apply(delta);
    this.#report(rows, isEvicted);
    rest.hasOutbox = this.state.pendingCount > 0;
    return outcome;
  }

  #report(rows: readonly Pair<Row>[], isEvicted = false): void {
    this.#hasRefused = false;
    if (isEvicted) this.#events.rewound?.();
    this.#events.changed(this.#isAhead ? [] : rows, true);
    if (isEvicted) this.#events.evicted();
  }
}

/** Compares them as they are stored, because a row may or may not have been decoded again. */
function differ(a: Row, b: Row): boolean {
  if (a.versions.length !== b.versions.length) return true;
  return !isSameBytes(packRows([["", a]]), packRows([["", b]]));
}
