/**
 * The prefixes that the cut has left behind, because their worker was down.
 *
 * A _paused_ prefix is not in `meta.copied`, so tabs of every release know that the cut's clock
 * says nothing about it: an edit there covers only the versions that it shows. But the copy has all
 * of it, as of an earlier cut. So for the app it stays `current`, as on a device that is offline.
 *
 * @see SPEC.md D-21
 */
import { VersionVector } from "@vclock/clock";
import { listActivePrefixes, type Meta, type Paused } from "./meta.js";
import type { StateChanges } from "./state.js";

export function listPaused(meta: Meta): string[] {
  return entriesOf(meta).map(({ prefix }) => prefix);
}

export function isPaused({ paused = [], copied }: Meta, prefix: string): boolean {
  return copied.length > 0 && paused.some((each) => each.prefix === prefix);
}

/** The prefixes that the copy has whole, and that a pull of these lacks. */
export function listLeftOut(meta: Meta, pulled: readonly string[]): string[] {
  const kept = [...meta.copied, ...listPaused(meta)];
  return kept.filter((prefix) => !pulled.includes(prefix));
}

/** The copy should have the values of these prefixes up to this clock, if some are paused. */
export function pausedAt(meta: Meta, prefixes: readonly string[]): VersionVector | undefined {
  const [first, ...others] = entriesOf(meta)
    .filter(({ prefix }) => prefixes.includes(prefix))
    .map(({ clock }) => VersionVector.fromJSON(clock));
  return first && others.reduce((common, clock) => common.meet(clock), first);
}

/** Makes these the paused prefixes. @param before the meta before the install of a cut */
export function pause(delta: StateChanges, before: Meta, prefixes: readonly string[]): void {
  const earlier = entriesOf(before);
  const paused = prefixes.map(
    (prefix) =>
      earlier.find((each) => each.prefix === prefix) ?? { prefix, clock: before.clock.toJSON() },
  );
  store(delta, paused);
}

/** Call it when a prefix was dropped or set aside. If it returns, it must load again. */
export function prunePaused(delta: StateChanges): void {
  store(delta, entriesOf(delta.meta));
}

/** Earlier releases leave the list as it is. Without a copied prefix, versions may be missing. */
function entriesOf(meta: Meta): Paused[] {
  const { paused = [], copied } = meta;
  if (paused.length === 0 || copied.length === 0) return [];
  const active = new Set(listActivePrefixes(meta));
  for (const prefix of copied) active.delete(prefix);
  return paused.filter(({ prefix }) => active.has(prefix));
}

/** An entry of the storage has only the arrays that are new objects. */
function store(delta: StateChanges, paused: readonly Paused[]): void {
  const { paused: stored = [] } = delta.meta;
  const isSame = paused.length === stored.length && paused.every((each) => stored.includes(each));
  if (!isSame) delta.setMeta({ paused });
}
