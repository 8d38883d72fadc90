/**
 * What has to change in a site, so that a key there has the values that it has in the cluster it is
 * copied from.
 *
 * The dots of both sides tell what an earlier copy did. So what clients have written, replaced or
 * deleted in the site since then stays.
 */
import type { Dot } from "@vclock/clock";

import { type FileVersion, isSameVersion } from "../values/file-version.js";
import type { GivenVersion } from "../values/given-version.js";

/** Equal values count as one if their TTLs differ by at most this much. */
const TIMES_DIFFER_MS_MAX = 5_000;

/** A value, and the update that wrote it. */
export interface DottedVersion extends GivenVersion {
  readonly dot: Dot;
}

/** What earlier copies did. */
export interface Copied {
  /** Whether this version of the cluster was copied. */
  hasCopied(dot: Dot): boolean;
  /** Whether a copy has written this version of the site. */
  hasWritten(dot: Dot): boolean;
}

export interface Difference {
  /** Values to write. */
  readonly missing: readonly DottedVersion[];
  /** Copies that the cluster has replaced or deleted. */
  readonly outdated: readonly Dot[];
  /** Whether both sides have the same values. */
  readonly isSame: boolean;
}

/**
 * @param source the versions of the cluster
 * @param target the versions of the site
 * @param isReported whether the cluster has reported that the key has changed since the last copy
 */
export function difference(
  source: readonly DottedVersion[],
  target: readonly DottedVersion[],
  copied: Copied,
  isReported = false,
): Difference {
  const { absent, others } = unmatched(source, target, copied);
  const outdated = others.filter(({ dot }) => copied.hasWritten(dot));
  // A counter keeps its dot when another server adds to it.
  const hasCounted = isReported || outdated.some(isNumber);
  const isNew = (version: DottedVersion): boolean =>
    !copied.hasCopied(version.dot) || (hasCounted && isNumber(version));
  return {
    missing: absent.filter(isNew),
    outdated: outdated.map(({ dot }) => dot),
    isSame: absent.length === 0 && others.length === 0,
  };
}

/**
 * The versions that only the cluster has, and those that only the site has.
 *
 * A TTL is measured over the network, so the times of a value and its copy can differ by any
 * amount. If the dots show that the value was copied, and that a copy has written an equal one,
 * they belong together. Otherwise that copy would be deleted as outdated, and never written again.
 */
function unmatched(
  source: readonly DottedVersion[],
  target: readonly DottedVersion[],
  copied: Copied,
): Record<"absent" | "others", readonly DottedVersion[]> {
  const absent = source.filter(isNotIn(target));
  const others = target.filter(isNotIn(source));
  const isCopy = (original: DottedVersion, copy: DottedVersion): boolean =>
    copied.hasCopied(original.dot) &&
    copied.hasWritten(copy.dot) &&
    isSameVersion(original, copy, Number.POSITIVE_INFINITY);
  return {
    absent: absent.filter((original) => !others.some((copy) => isCopy(original, copy))),
    others: others.filter((copy) => !absent.some((original) => isCopy(original, copy))),
  };
}

/**
 * Versions of the site that a copy may have written without a record of it, because it was
 * interrupted.
 */
export function unrecorded(
  source: readonly DottedVersion[],
  target: readonly DottedVersion[],
  copied: Copied,
): readonly Dot[] {
  const isOther = isNotIn(source.filter(({ dot }) => !copied.hasCopied(dot)));
  const found = target.filter((version) => !isOther(version) && !copied.hasWritten(version.dot));
  return found.map(({ dot }) => dot);
}

function isNotIn(others: readonly FileVersion[]): (version: FileVersion) => boolean {
  return (version) => !others.some((other) => isSameVersion(version, other, TIMES_DIFFER_MS_MAX));
}

function isNumber({ value }: FileVersion): boolean {
  return typeof value === "number";
}
