/**
 * What a key is now, and what becomes of it if the reader writes anyway: a write replaces exactly
 * the values that its context covers.
 */
import type { Reading, Version } from "../../api/types.js";
import { quote } from "../../values/show.js";
import { classifyVersion } from "../model.js";

export function presentText({ versions }: Reading): string {
  return versions.length === 0 ? "It has no value now." : `It is now ${quote(versions)}.`;
}

/**
 * Completes “If you write anyway, …”.
 * @param seen the reading whose context the write has, if any
 */
export function outcomeOf(seen: Reading | undefined, { versions, merged }: Reading): string {
  if (versions.length === 0) return "it gets your value";
  if (merged !== undefined) return "your value replaces only the values that you had seen";
  // A write can replace only some of a counter's increments, which changes the number that remains.
  const isKnown = ({ dot, value }: Version) =>
    seen?.versions.some((known) => known.dot === dot && known.value.base64 === value.base64);
  if (seen !== undefined && versions.some((each) => each.countedBy && !isKnown(each))) {
    return "a part of the counter can stay beside your value, as a conflict";
  }
  const isKept = (version: Version) =>
    seen === undefined || classifyVersion(version, seen) === "missing";
  const kept = versions.filter(isKept);
  const replaced = versions.filter((version) => !isKept(version));
  const all = versions.length === 1 ? "it" : "them";
  if (kept.length === 0) return `your value replaces ${all}`;
  if (replaced.length === 0) return `your value is kept beside ${all}, as a conflict`;
  return `your value replaces ${quote(replaced)} and is kept beside ${quote(kept)}, as a conflict`;
}
