/**
 * The documents of `--json`. Programs rely on their fields: a snapshot test compares them.
 */
import type { CausalContext, Dot } from "@vclock/clock";
import type { Change, KeyEntry, ReadResult, Version, WriteBase } from "@vclock/sdk";
import { versionToJson } from "../../values/json-value.js";

function dotDocument({ node, counter }: Dot) {
  return { node, counter };
}

function versionDocument(version: Version) {
  const { dot, writtenAt, user } = version;
  const stamp = { ...(writtenAt && { writtenAt: writtenAt.toISOString() }), ...(user && { user }) };
  return { dot: dotDocument(dot), value: versionToJson(version), ...stamp };
}

function versionsDocument(versions: readonly Version[]) {
  const all = versions.map((version) => {
    const document = versionDocument(version);
    const { ttlMs } = version;
    return ttlMs === undefined ? document : { ...document, ttlMs };
  });
  return { values: all.map(({ value }) => value), versions: all };
}

/** What answers have in common. */
function answerDocument({ context, clock, server, answered, unreachable }: ReadResult | WriteBase) {
  return { context: context.toToken(), clock: clock.toJSON(), server, answered, unreachable };
}

/** `vc read` */
export function readDocument(read: ReadResult) {
  const { key, versions } = read;
  return {
    key,
    found: versions.length > 0,
    ...versionsDocument(versions),
    conflict: versions.length > 1,
    ...answerDocument(read),
  };
}

/**
 * `vc add`, `vc update`, `vc delete` and `vc resolve`
 *
 * @param answer a read when `vc resolve` wrote nothing
 * @param dot of the operation; `undefined` when nothing was written
 */
export function writeDocument(answer: ReadResult | WriteBase, dot?: Dot) {
  const { key, versions = [] } = answer;
  return {
    key,
    dot: dot === undefined ? null : dotDocument(dot),
    conflict: "conflict" in answer ? answer.conflict : versions.length > 1,
    values: versionsDocument(versions).values,
    ...answerDocument(answer),
  };
}

/** `vc resolve`: the same, with the value that was kept and those that were replaced */
export function resolveDocument(
  answer: ReadResult | WriteBase,
  dot?: Dot,
  kept?: Version,
  replaced: readonly Version[] = [],
) {
  return {
    ...writeDocument(answer, dot),
    kept: kept === undefined ? null : versionDocument(kept),
    replaced: replaced.map(versionDocument),
  };
}

/** A line of `vc keys` */
export function keyDocument({ key, siblings }: KeyEntry) {
  return { key, siblings, conflict: siblings > 1 };
}

/** A line of `vc watch` */
export function changeDocument(change: Change) {
  const { type, token, server } = change;
  if (type === "gap") return { type, token, server };
  const { key, versions, conflict, context } = change;
  return {
    type,
    key,
    ...versionsDocument(versions),
    conflict,
    deleted: versions.length === 0,
    context: context.toToken(),
    token,
    server,
  };
}

/** `vc context` */
export function contextDocument(context: CausalContext) {
  return {
    token: context.toToken(),
    empty: context.isEmpty,
    cut: context.cut.toJSON(),
    dots: context.dots.map(dotDocument),
  };
}
