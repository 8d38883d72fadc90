/**
 * What a client's update may leave behind. Replication is not limited: every server must be able to
 * take in what another accepted.
 */
import type { Dot } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import type { Tuning } from "../config.js";
import { afterOperation, bytesOfValues, type Container, hasValue } from "../state/container.js";
import type { Core } from "../state/core.js";
import { isCostly } from "../values/merge-rules.js";
import { bare, unstamped } from "../values/stamp.js";
import { view } from "../values/view.js";
import { type Fold, foldSiblings } from "./fold-siblings.js";
import type { Excess } from "./outcome.js";
import { unhidden } from "./replies/shown.js";

/**
 * Whether a key can take an update beside the siblings that it does not supersede.
 *
 * @returns `undefined` if it can, a fold of these siblings if it can after that, and otherwise what
 *   is too much
 */
export function roomFor(
  core: Core,
  key: string,
  before: Container,
  supersedes: readonly Dot[],
  { bytes: { length } }: Value,
): Fold | Excess | undefined {
  const { tuning } = core;
  if (before.length === supersedes.length) return excessOf(tuning, length, 0, 0);
  const others = unhidden(core, afterOperation(before, supersedes, undefined));
  const excess = excessOf(tuning, length, others.length, bytesOfValues(others.map(unstamped)));
  const { mergeRules } = core.config;
  const isDue = mergeRules && isCostly(mergeRules, key, view(others.filter(hasValue), 0));
  const fold = excess || isDue ? foldSiblings(core, key, others) : undefined;
  if (fold === undefined) return excess;
  const folded = bare(fold.value).bytes.length;
  const tooLarge = excessOf(tuning, folded, 0, 0);
  if (tooLarge !== undefined) return { ...tooLarge, message: `merged ${tooLarge.message}` };
  return excessOf(tuning, length, 1, folded) ?? fold;
}

/** @param siblings how many stay beside a value of this length */
function excessOf(
  { siblingsMax, containerBytesMax, valueBytesMax }: Tuning,
  length: number,
  siblings: number,
  siblingBytes: number,
): Excess | undefined {
  if (length > valueBytesMax) {
    return {
      code: "too-large",
      message: `value too large: ${length} bytes, at most ${valueBytesMax} are allowed`,
    };
  }
  if (siblings >= siblingsMax) {
    return {
      code: "too-many-siblings",
      detail: "in-conflict",
      message: `the key already has ${siblingsMax} siblings, the most allowed: resolve the conflict first`,
    };
  }
  const bytes = siblingBytes + length;
  if (siblings > 0 && bytes > containerBytesMax) {
    return {
      code: "too-large",
      detail: "in-conflict",
      message: `the siblings would have ${bytes} bytes, at most ${containerBytesMax} are allowed: resolve the conflict first`,
    };
  }
  return undefined;
}
