/**
 * Puts a whole staging area in place. That may take several batches, and until the last of them the
 * containers are not a consistent cut. So a durable mark says that it is in progress: meanwhile
 * this server answers nothing, and after a crash it goes on from the staging area alone.
 *
 * @see SPEC.md R-4
 */
import type { Dot } from "@vclock/clock";
import type { CarriedVersion } from "@vclock/protocol";
import { assert } from "../../assert.js";
import { reportConflict } from "../../state/conflicts.js";
import type { Core } from "../../state/core.js";
import { compareBytes } from "../../bytes/compare-bytes.js";
import { fromUtf8 } from "../../bytes/utf8.js";
import {
  counterOfDotKey,
  nodeOfDotKey,
  rangeAfter,
  Table,
  tableRange,
  textOfKey,
} from "../../state/layout/keyspace.js";
import { type InstallMark, decodeCarried } from "../../state/layout/records.js";
import { soundRange } from "../../state/salvage.js";
import type { StagingArea } from "./staging-area.js";

interface Incoming {
  readonly storeKey: Uint8Array;
  readonly key: string;
  readonly versions: readonly CarriedVersion[];
}

/**
 * Puts the next part in place. Called while no batch is in flight and nothing waits for one.
 *
 * @returns whether that was the last part
 */
export function installPart(core: Core, staging: StagingArea, keysMax: number): boolean {
  const mark = staging.mark();
  assert(mark !== undefined, () => "no staging area is whole");
  const { state } = core;
  const incoming = nextKeys(core, mark, keysMax);
  for (const { key, versions } of incoming) {
    reportConflict(core, key, ...state.mergeContainer(key, versions, mark.source.clock));
    staging.removeContainer(key);
  }
  const last = incoming.at(-1);
  if (last !== undefined) {
    staging.setMark({ ...mark, doneUntil: last.key });
    return false;
  }
  if (rememberDeletes(core, staging, keysMax)) return false;
  state.join(mark.source);
  staging.setMark(undefined);
  return true;
}

/**
 * The next keys in order: those staged and, when the source listed every key, those that are only
 * here.
 */
function nextKeys(
  { store }: Core,
  { source, doneUntil }: InstallMark,
  keysMax: number,
): Incoming[] {
  const staged = take(keysMax, store.range(tableRange(Table.stage)), decodeCarried);
  if (!source.everyKey) return staged.found;
  const here = soundRange(store, rangeAfter(Table.containers, doneUntil));
  const local = take(keysMax, here, () => []);
  const stagedKeys = new Set(staged.found.map(({ key }) => key));
  const absent = local.found.filter(({ key }) => !stagedKeys.has(key));
  const order = (a: Incoming, b: Incoming): number =>
    compareBytes(a.storeKey.subarray(1), b.storeKey.subarray(1));
  // Where one list was cut off, the other's later keys have to wait, or a staged one would look
  // absent.
  return [...staged.found, ...absent]
    .sort(order)
    .filter(
      (incoming) =>
        (staged.stoppedAfter === undefined || order(incoming, staged.stoppedAfter) <= 0) &&
        (local.stoppedAfter === undefined || order(incoming, local.stoppedAfter) <= 0),
    );
}

function take<Value>(
  keysMax: number,
  pairs: Iterable<readonly [storeKey: Uint8Array, value: Value]>,
  versions: (value: Value) => CarriedVersion[],
): { found: Incoming[]; stoppedAfter: Incoming | undefined } {
  const found: Incoming[] = [];
  for (const [storeKey, value] of pairs) {
    if (found.length >= keysMax) return { found, stoppedAfter: found.at(-1) };
    found.push({
      storeKey: Uint8Array.from(storeKey),
      key: textOfKey(storeKey),
      versions: versions(value),
    });
  }
  return { found, stoppedAfter: undefined };
}

/** @returns whether there were any. */
function rememberDeletes({ store, state }: Core, staging: StagingArea, keysMax: number): boolean {
  const staged: { dot: Dot; key: string }[] = [];
  for (const [storeKey, value] of store.range(tableRange(Table.stageDeletes))) {
    if (staged.length >= keysMax) break;
    const dot = { node: nodeOfDotKey(storeKey), counter: counterOfDotKey(storeKey) };
    staged.push({ dot, key: fromUtf8(value) });
  }
  for (const { dot, key } of staged) {
    if (!state.open.clock.covers(dot)) state.rememberDelete(dot, key);
    staging.removeDelete(dot);
  }
  return staged.length > 0;
}
