import type { Dot } from "@vclock/clock";
import type { Version } from "@vclock/protocol";
import type { Container } from "../../state/container.js";
import { type Core, slowestWallMs } from "../../state/core.js";
import { readable } from "../../state/salvage.js";
import { mergeSiblings } from "../../values/merge-rules.js";
import { unexpired, view } from "../../values/view.js";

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

/** The versions that have not expired (SPEC.md R-13). @param spared a version that stays in any case */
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
