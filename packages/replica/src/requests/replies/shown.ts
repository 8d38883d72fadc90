import type { Dot } from "@vclock/clock";
import type { Version } from "@vclock/protocol";
import { bytesOfValues, type Container } from "../../state/container.js";
import { type Core, slowestWallMs } from "../../state/core.js";
import { readable } from "../../state/salvage.js";
import { canMerge, mergeSiblings, ruleFor } from "../../values/merge-rules.js";
import { countValues, unexpired, view } from "../../values/view.js";

/**
 * What clients see of a key.
 *
 * @param isUnmerged whether they want to see the siblings that a rule merges
 * @throws StoreReadError if one of its values is damaged
 */
export function shown(
  core: Core,
  key: string,
  container: Container,
  isUnmerged = false,
): readonly Version[] {
  return presented(core, key, unhidden(core, readable(container)), isUnmerged);
}

/**
 * The versions that have not expired (SPEC.md R-13).
 * @param spared a version that stays in any case
 */
export function unhidden(core: Core, container: Container, spared?: Dot): Container {
  return unexpired(container, slowestWallMs(core), spared);
}

/** Versions in the form that clients get, even if they have expired. */
export function presented(
  core: Core,
  key: string,
  container: Container,
  isUnmerged = false,
): readonly Version[] {
  const versions = view(container, slowestWallMs(core));
  return isUnmerged ? versions : mergeSiblings(core.config.mergeRules, key, versions);
}

/** How many versions {@link presented} returns, without the cost of merging them. */
export function countPresented(core: Core, key: string, container: Container): number {
  const count = countValues(container);
  return count > 1 && canMerge(core.config.mergeRules ?? {}, key, view(container, 0)) ? 1 : count;
}

/**
 * What a key's versions count towards the size of a page or a batch. A short merged value can stand
 * for long siblings, which all had to be read.
 */
export function pageBytes(core: Core, key: string, versions: readonly Version[]): number {
  const hasRule = ruleFor(core.config.mergeRules ?? {}, key) !== undefined;
  return bytesOfValues(hasRule ? core.state.durableContainer(key) : versions);
}
