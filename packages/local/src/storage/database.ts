/**
 * Keeps the state in memory, and each change of it as an entry in the storage. A step runs again if
 * another tab has added an entry first.
 *
 * @see SPEC.md D-8
 */
import { ClosedError, StoreFailedError, StoreFullError } from "@vclock/sdk";
import { adopt, restored } from "../device/edit.js";
import { Draft, firstMeta, State } from "../device/state.js";
import { decodeEntry, encodeEntry, type Entry } from "./entry.js";
import type { DeviceStorage } from "./storage.js";

/** One entry replaces the others when they have outgrown the first, and this size. */
const COMPACT_BYTES = 64 * 1024;

export interface DatabaseEvents {
  /** @param isOwn whether this tab wrote the entry */
  changed(keys: readonly string[], isOwn: boolean): void;
  evicted(): void;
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
  readonly step: (draft: Draft) => () => void;
  readonly fail: (error: unknown) => void;
}

export function randomId(): string {
  const digits = crypto.getRandomValues(new Uint8Array(20));
  return Array.from(digits, (byte) => (byte % 32).toString(32)).join("");
}

export class Database {
  state: State = new State(firstMeta(randomId()));
  /** Whether some steps are only in memory. */
  isFull = false;
  readonly #storage: DeviceStorage;
  readonly #events: DatabaseEvents;
  readonly #tasks: Task[] = [];
  #working: Promise<void> = Promise.resolve();
  #origin = 0;
  #position = 0;
  /** Of the first entry, and of all others. */
  #bytes = { first: 0, later: 0 };
  /** The states of an evicted storage whose changes are not stored again yet. */
  #orphans: readonly State[] = [];
  #isStale = true;
  #isClosed = false;

  constructor(storage: DeviceStorage, events: DatabaseEvents) {
    this.#storage = storage;
    this.#events = events;
  }

  /** Resolves when the steps so far are done. */
  get idle(): Promise<void> {
    return this.#working;
  }

  /**
   * Runs a step of the state machine, and resolves when its changes are stored. Steps that wait
   * together share an entry.
   */
  run<R>(step: (draft: Draft) => R, _kind: StepKind = "edit"): Promise<R> {
    return new Promise((resolve, fail) => {
      if (this.#isClosed) throw new ClosedError("The local copy is closed");
      const task = (draft: Draft): (() => void) => {
        try {
          const result = step(draft);
          return () => resolve(result);
        } catch (error) {
          return () => fail(error);
        }
      };
      if (this.#tasks.push({ step: task, fail }) === 1)
        this.#working = this.#working.then(() => this.#work(this.#tasks.splice(0)));
    });
  }

  /** Reads what other tabs have stored. */
  refresh(): Promise<void> {
    this.#isStale = true;
    return this.run(() => {});
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#working;
    await this.#storage.close();
  }

  async #work(tasks: readonly Task[]): Promise<void> {
    try {
      for (;;) {
        const isEmpty = this.#isStale && (await this.#load());
        const draft = new Draft(this.state);
        if (isEmpty && this.#origin !== 0) restored(draft);
        for (const orphan of this.#orphans) adopt(draft, orphan);
        const outcomes = tasks.map(({ step }) => step(draft));
        if ((isEmpty || draft.isChanged) && !(await this.#store(draft, isEmpty))) continue;
        for (const settle of outcomes) settle();
        return;
      }
    } catch (cause) {
      this.#isStale = true;
      for (const { fail } of tasks) fail(storageError(cause));
    }
  }

  /** @returns whether the storage is empty */
  async #load(): Promise<boolean> {
    this.#isStale = false;
    const last = await this.#storage.last();
    if (last === 0 || last === this.#position) return last === 0;
    for (const bytes of await this.#storage.read(last > this.#position ? this.#position : 0)) {
      const entry = decodeEntry(bytes, this.state.meta);
      if (entry.origin === this.#origin && entry.position === this.#position + 1) {
        this.#apply(entry, bytes, [...entry.rows.keys()], false);
        continue;
      }
      if (entry.others === undefined) throw new Error("an entry is missing");
      const former = this.state;
      const isEvicted = this.#origin !== 0 && entry.origin !== this.#origin;
      if (isEvicted) this.#orphans = [...this.#orphans, former];
      this.state = new State(entry.meta);
      this.state.apply({ meta: entry.meta, rows: entry.others });
      const keys = new Set([...former.rows.keys(), ...entry.others.keys(), ...entry.rows.keys()]);
      this.#apply(entry, bytes, [...keys], false);
      if (isEvicted) this.#events.evicted();
    }
    return false;
  }

  /** @returns whether the entry was added */
  async #store({ meta, rows, purges }: Draft, isEmpty: boolean): Promise<boolean> {
    const isEvicted = isEmpty && this.#origin !== 0;
    const origin = isEmpty ? 1 + Number.parseInt(randomId().slice(0, 10), 32) : this.#origin;
    const [after, position] = isEmpty ? [0, origin] : [this.#position, this.#position + 1];
    const { first, later } = this.#bytes;
    const isLarge = rows.size > this.state.rows.size;
    const replaces = isEmpty || purges || isLarge || later > Math.max(first, COMPACT_BYTES);
    const others = replaces ? new Map(this.state.rows) : undefined;
    for (const key of rows.keys()) others?.delete(key);
    const entry = { origin, position, meta, rows, others };
    const bytes = encodeEntry(entry, this.state.meta);
    if (!(await this.#storage.append({ after, position, bytes, replaces }))) {
      this.#isStale = true;
      return false;
    }
    this.#orphans = [];
    this.#apply(entry, bytes, [...rows.keys()], true);
    if (isEvicted) this.#events.evicted();
    return true;
  }

  #apply(entry: Entry, { length }: Uint8Array, keys: readonly string[], isOwn: boolean): void {
    const { first, later } = this.#bytes;
    this.#bytes = entry.others ? { first: length, later: 0 } : { first, later: later + length };
    this.#origin = entry.origin;
    this.#position = entry.position;
    this.state.apply(entry);
    this.#events.changed(keys, isOwn);
  }
}

function storageError(cause: unknown): Error {
  const { name, message } = Object(cause) as Partial<Error>;
  if (name !== "QuotaExceededError")
    return new StoreFailedError(`The storage of this device failed: ${message}`, { cause });
  const hint = "Free some space on the device. Reads still work.";
  return new StoreFullError("The storage of this device is full", {
    cause,
    hint,
    detail: "device-full",
  });
}
