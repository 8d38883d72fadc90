/** How versions of one key relate, from what the servers answered. */
import type { RawValue, Reading, Version } from "../api/types.js";

/** What a server has of a version. */
export type Standing =
  /** It is live there. */
  | "live"
  /** Replaced or deleted there, by a writer who had seen it. */
  | "superseded"
  /** It has not arrived there. */
  | "missing"
  /** The server does not answer. */
  | "unknown";

/** What one server returned for the key, if it answered. */
export interface Held {
  readonly server: string;
  readonly reading: Reading | undefined;
}

export function classifyVersion(
  { node, counter, dot }: Version,
  reading: Reading | undefined,
): Standing {
  if (reading === undefined) return "unknown";
  if (reading.versions.some((version) => version.dot === dot)) return "live";
  return (reading.clock[node] ?? 0) >= counter ? "superseded" : "missing";
}

/** Equal values have equal texts. */
export function bytesOf({ tag, base64 }: RawValue): string {
  return `${tag} ${base64}`;
}

/**
 * A value with more base64 characters cannot be a counter, so it never changes under the same dot.
 */
const COUNTER_LENGTH_MAX = 12;

/**
 * The live versions of a key, as one text. It has the numbers as well: the value of a counter can
 * change while its dot stays.
 */
export function dotsOf(reading: Reading | undefined): string | undefined {
  const versions = reading?.versions.map(({ dot, value: { base64 } }) =>
    base64.length > COUNTER_LENGTH_MAX ? dot : `${dot}=${base64}`,
  );
  return versions?.concat(reading?.merged ?? []).join(" ");
}

/**
 * Whether a reading knows of a write that another one lacks. One that only lags behind does not
 * count.
 */
export function hasChanged(seen: Reading, latest: Reading): boolean {
  const isOther = ({ dot, value }: Version) =>
    seen.versions.some((before) => before.dot === dot && before.value.base64 !== value.base64);
  return (
    latest.versions.some(
      (version) => classifyVersion(version, seen) === "missing" || isOther(version),
    ) || seen.versions.some((version) => classifyVersion(version, latest) === "superseded")
  );
}

/** All versions that are live somewhere, each once, in the order of the servers. */
export function allVersions(held: readonly Held[]): Version[] {
  const versions = held.flatMap(({ reading }) => reading?.versions ?? []);
  return [...new Map(versions.map((version) => [version.dot, version])).values()];
}

/** Whether two servers that answered show the key differently. */
export function isSplit(held: readonly Held[]): boolean {
  return new Set(held.flatMap(({ reading }) => dotsOf(reading) ?? [])).size > 1;
}
