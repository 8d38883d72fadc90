import type { Value } from "@vclock/protocol";
import { type Container, isWhole } from "../state/container.js";
import type { Core } from "../state/core.js";
import { partsOf } from "../values/counter.js";
import { stampedLike } from "../values/stamp.js";
import type { Change } from "./changes-of.js";
import { shown, unhidden } from "./replies/shown.js";
import { contextOf, stored } from "./stored.js";

/** A change that puts one value in the place of siblings. */
export interface Fold extends Change {
  readonly value: Value;
}

/**
 * The change that replaces siblings with what a rule makes of them. Two servers may do so at the
 * same time: the rule merges the results, too.
 *
 * @returns `undefined` if no rule merges them, or if one belongs to a counter, to which others may
 *   be adding
 * @see SPEC.md R-16
 */
export function foldSiblings(core: Core, key: string, container: Container): Fold | undefined {
  const siblings = unhidden(core, container);
  if (!isWhole(siblings) || partsOf(siblings).length > 0) return undefined;
  const [merged, ...others] = shown(core, key, siblings);
  if (merged === undefined || others.length > 0) return undefined;
  return {
    key,
    value: stampedLike(stored(core, merged.value, merged.ttlMs), siblings),
    context: contextOf(siblings),
  };
}
