/** Checks and encodes the writes of a transaction, and puts them into the outbox in its turn. */
import type { CausalContext } from "@vclock/clock";
import { isWithin, spaceKeyOf } from "@vclock/protocol/internal";
import { InvalidKeyError, NotAllowedError, remove, StoreFullError } from "@vclock/sdk";
import { checkContext, checkKey, checkTtl, type Values } from "@vclock/sdk/internal";
import type { LocalWriteOptions, LocalWritten } from "../api.js";
import { failureOf } from "../device/failure.js";
import type { Meta } from "../device/meta.js";
import { type Asked, type Call, Calls } from "../device/outbox/calls.js";
import {
  bytesOf,
  checkEdits,
  checkGroupSize,
  checkRoom,
  findSizeError,
} from "../device/outbox/check.js";
import { Tracker } from "../device/outbox/tracking.js";
import type { StateChanges, Edit } from "../device/state.js";
import { encodeValue } from "../device/view.js";
import { randomId, type StepKind } from "../storage/database.js";
import type { Engine } from "../sync/engine.js";
import type { KeyOptions, Sequence, Write, WriteOptions } from "./api.js";
import type { Outcomes } from "./outcomes.js";
import type { Turn } from "./queue.js";

/** What the step of a write returns. */
interface Applied {
  readonly contexts: readonly CausalContext[];
  readonly meta: Meta;
}

export class Writer {
  readonly #engine: Engine;
  readonly #values: Values;
  readonly #outcomes: Outcomes;
  readonly #calls: Calls;

  constructor(engine: Engine, values: Values, outcomes: Outcomes) {
    this.#engine = engine;
    this.#values = values;
    this.#outcomes = outcomes;
    this.#calls = new Calls(randomId(), () => engine.platform.now());
  }

  /** A write without a context gets that of this moment (D-1). */
  async write(
    turn: Turn,
    groups: Sequence,
    options: WriteOptions = {},
  ): Promise<readonly LocalWritten[]> {
    for (const { length } of groups) checkGroupSize(length);
    const writes = groups.flat();
    const { isInternal = false, onOutcome, signal } = options;
    const usesReserve = options.usesReserve ?? writes.every(([, value]) => value === remove);
    const asked = groups.map((group) =>
      group.map(([key, , own]) => this.#asked(key, own, isInternal)),
    );
    const begun = asked.map((group) => this.#begin(group));
    const calls = begun.flat();
    const encodings = writes.map(async ([key, value], at) => {
      if (value === remove) return;
      const encoding = isInternal ? encodeValue(value) : this.#values.codec.encode(key, value);
      // Copied at once, because the caller may change an array of bytes that it passed.
      const { tag, bytes } = encoding instanceof Promise ? await encoding : encoding;
      (calls[at] as Call).value = { tag, bytes: new Uint8Array(bytes) };
    });
    const kind = usesReserve ? "free" : "edit";
    const { contexts, meta } = await this.#store(turn, begun, encodings, kind);
    const keys = writes.map(([key]) => key);
    if (onOutcome !== undefined) {
      const firstSerial = meta.serial - keys.length + 1;
      const changes = keys.map((key, at) => ({ key, serial: firstSerial + at }));
      this.#outcomes.follow(new Tracker(meta, changes), keys, onOutcome, signal);
    }
    return contexts.map((context, at) => ({ key: keys[at] as string, context }));
  }

  async increment(
    turn: Turn,
    key: string,
    amount: number,
    options: LocalWriteOptions | undefined,
  ): Promise<void> {
    const calls = this.#begin([{ ...this.#asked(key, options, false), amount }]);
    await this.#store(turn, [calls], [], "edit");
  }

  async check(writes: readonly Write[]): Promise<void> {
    checkGroupSize(writes.length);
    const edits: Pick<Edit, "key" | "value">[] = [];
    for (const [key, value, options] of writes) {
      this.#asked(key, options, false);
      edits.push({
        key,
        value: value === remove ? undefined : await this.#values.codec.encode(key, value),
      });
    }
    const excess = findSizeError(bytesOf(edits), this.#engine.options.valueBytesMax);
    if (excess !== undefined) throw excess;
  }

  checkRoom(keys: number, areDeletes: boolean): void {
    try {
      checkRoom(this.#engine.state, keys, areDeletes);
    } catch (error) {
      throw this.#reported(error);
    }
  }

  /** Runs a step of the state machine, after those of earlier transactions. */
  async step<R>(turn: Turn, step: (delta: StateChanges) => R, kind: StepKind): Promise<R> {
    await turn.ready;
    await turn.atFront;
    const stored = this.#engine.edit(step, kind);
    turn.pass();
    return stored;
  }

  #asked(key: string, options: KeyOptions | undefined, isInternal: boolean): Asked {
    checkKey(key);
    if (!isInternal) checkWithin(this.#engine.prefixes, key);
    const { ttlMs, context, isExpendable, series, latestFields, writtenAtMs } = options ?? {};
    const checked = { ttlMs: checkTtl(ttlMs), context: checkContext(context) };
    return {
      key,
      ...checked,
      isExpendable,
      series,
      writtenAtMs,
      ...(latestFields && { latestFields }),
    };
  }

  #begin(group: readonly Asked[]): Call[] {
    const { monitor, state } = this.#engine;
    const { detail, message = "" } = monitor.status.error ?? {};
    const hint = "Give each user a copy with its own name, or destroy this one.";
    if (detail === "other-user") throw new NotAllowedError(message, { detail, hint });
    return this.#calls.begin(state, group);
  }

  async #store(
    turn: Turn,
    groups: readonly (readonly Call[])[],
    encodings: readonly Promise<void>[],
    kind: StepKind,
  ): Promise<Applied> {
    const { database, options } = this.#engine;
    const calls = groups.flat();
    const check = (delta: StateChanges, edits: readonly Edit[]): void =>
      checkEdits(delta, edits, options.valueBytesMax);
    const apply = (delta: StateChanges): Applied => {
      const areDeletes = calls.every(
        ({ edit, value }) => edit.isExpendable === true || (value ?? edit.amount) === undefined,
      );
      checkRoom(delta.base, calls.length, areDeletes);
      // A step that fails must change nothing, so no group may fail after the first is added.
      for (const group of groups.slice(1))
        check(
          delta,
          group.map(({ edit, value }) => ({ key: edit.key, value, atMs: 0 })),
        );
      const contexts = groups.flatMap((group) => this.#calls.apply(delta, group, check));
      return { contexts, meta: delta.meta };
    };
    try {
      await Promise.all(encodings);
      const applied = await this.step(turn, apply, kind);
      this.#calls.end(calls, true);
      return applied;
    } catch (error) {
      // A failed call passes on the context of the call before it, which must be stored by then.
      await turn.atFront;
      await database.idle;
      this.#calls.end(calls, false);
      throw this.#reported(error);
    }
  }

  #reported(error: unknown): unknown {
    if (error instanceof StoreFullError)
      this.#engine.monitor.emit({ type: "storage-full", error: failureOf(error) });
    return error;
  }
}

/** @throws {InvalidKeyError} */
export function checkWithin(prefixes: readonly string[], key: string): void {
  if (isWithin(prefixes, key)) return;
  const hint =
    spaceKeyOf(key)?.part === "keys"
      ? "Its space is not on this device. Call spaces.open() first."
      : `They are ${JSON.stringify(prefixes)}.`;
  throw new InvalidKeyError(`${JSON.stringify(key)} is outside the prefixes of this copy`, {
    hint,
  });
}
