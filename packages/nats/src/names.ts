/**
 * The names that a site has in NATS: of its streams, and of its subjects.
 *
 * A subject spells the part in binary, one token for each bit. So a single wildcard covers an
 * aligned range of parts.
 */
import type { StreamConfig } from "@nats-io/jetstream";
import { type Dot, formatDot, isNodeId, type NodeId, parseDot } from "@vclock/clock";
import { hasSamePatterns } from "@vclock/protocol/internal";
import { PARTS_MAX } from "@vclock/replica/site";
import { SiteMismatchError, SiteOptionError } from "./errors.js";

/** The object store with the copies of workers' stores. */
export const BUCKET = "vc-parts";

const PATTERNS_MAX = 8;
/** It starts with ASCII, so it never matches the key of a receipt. */
const PATTERN = /^[!-)+-z|~]{1,60}\*[/:]$/;

/** A contiguous range of parts, including `last`. */
export interface Range {
  readonly first: number;
  readonly last: number;
}

/** What the description of a log says. */
export interface Description {
  /** The site's name and random bits: a new log is a new site. */
  readonly site: NodeId;
  readonly parts: number;
  /** The keys that start with the same match of a pattern are in one part. Absent if none. */
  readonly patterns?: readonly string[] | undefined;
  /**
   * For how long workers of the first release let NATS keep entries, in milliseconds. If it is
   * negative, they set no limit.
   */
  readonly keptMs?: number | undefined;
  /**
   * The sites that copy the log, each with the prefix of its JetStream API; `null` for one that was
   * dropped.
   *
   * @internal
   */
  readonly copiers?: Readonly<Record<string, string | null>> | undefined;
  /**
   * If a cluster has moved into the site: one of its dots. The log then continues a snapshot, and a
   * store without this dot lacks the cluster's data.
   *
   * @internal
   */
  readonly origin?: Dot | undefined;
}

/**
 * The settings with which NATS removes no entry of a log by itself. An operator's limit stays, if
 * the log refuses new entries there.
 */
export function keepingAll({
  discard,
  max_msgs = -1,
}: Partial<StreamConfig>): Partial<StreamConfig> {
  return { max_age: 0, max_msgs: discard === "new" ? max_msgs : -1, discard: "new" };
}

/**
 * Workers of the first release set `max_age` if their snapshots are younger than half of `keptMs`.
 * This negative value prevents that, whatever their clocks say.
 */
export const KEPT_MS: number = Number.MIN_SAFE_INTEGER;

/** @throws {SiteOptionError} */
export function checkName(name: string): string {
  if (/^[A-Za-z0-9][A-Za-z0-9-]{0,31}$/.test(name)) return name;
  throw new SiteOptionError(`"${name}" is no name of a site`, {
    hint: "use 1 to 32 letters, digits and hyphens",
  });
}

/** @throws {SiteOptionError} */
export function checkParts(parts: number): number {
  if (Number.isInteger(Math.log2(parts)) && parts >= 1 && parts <= PARTS_MAX) return parts;
  throw new SiteOptionError(`a site cannot have ${parts} parts`, {
    hint: `use a power of two from 1 to ${PARTS_MAX}`,
  });
}

/**
 * @returns the patterns in order, so that two sites can compare them
 * @throws {SiteOptionError}
 */
export function checkPatterns(given: readonly string[]): readonly string[] {
  const patterns = [...new Set(given)].toSorted();
  if (patterns.length > PATTERNS_MAX) {
    throw new SiteOptionError(`a site cannot have ${patterns.length} patterns`, {
      hint: `use at most ${PATTERNS_MAX}`,
    });
  }
  for (const pattern of patterns) {
    if (!PATTERN.test(pattern)) {
      throw new SiteOptionError(`${JSON.stringify(pattern)} is not a pattern`, {
        hint: "write the start of the keys, then * and / or :, as in 'users/*/'. The start has 1 to 60 ASCII characters, without spaces, braces or *",
      });
    }
    const stem = pattern.slice(0, -2);
    const other = patterns.find((each) => each !== pattern && each.startsWith(stem));
    if (other !== undefined) {
      throw new SiteOptionError(`the patterns ${pattern} and ${other} can match the same key`, {
        hint: "leave one of them out",
      });
    }
  }
  return patterns;
}

type NamedPatterns = Pick<Description, "patterns"> & { readonly name: string };

/**
 * An entry goes to the workers of its part, so all sites must agree on it.
 * @throws {SiteMismatchError}
 */
export function checkSamePatterns(other: NamedPatterns, own: NamedPatterns): void {
  if (hasSamePatterns(other, own)) return;
  throw new SiteMismatchError(
    `site ${other.name} has ${describePatterns(other)}, but ${own.name} has ${describePatterns(own)}`,
    { hint: "sites that copy each other must be created with the same patterns" },
  );
}

/** `the pattern a*:`, `the patterns a*: b*:` or `no patterns` */
export function describePatterns({ patterns = [] }: Pick<Description, "patterns">): string {
  if (patterns.length === 0) return "no patterns";
  return `the ${patterns.length === 1 ? "pattern" : "patterns"} ${patterns.join(" ")}`;
}

/** The log of a site, or the copy of it that another site has. */
export function streamOf(name: string, copiedBy?: string): string {
  return copiedBy === undefined ? `VC_${name}` : `VC_${copiedBy}_${name}`;
}

/**
 * 2 if a description has a field that earlier releases must not ignore. They refuse such a log, and
 * its backups.
 */
export function versionOf(description: Description): 1 | 2 {
  const { patterns, origin } = description;
  return patterns === undefined && origin === undefined ? 1 : 2;
}

export function describe(description: Description): string {
  const { site, parts, patterns, copiers } = description;
  const vclock = versionOf(description);
  const origin = description.origin && formatDot(description.origin);
  return JSON.stringify({ vclock, site, parts, patterns, origin, keptMs: KEPT_MS, copiers });
}

/** @returns `undefined` if no site made the stream */
export function parseDescription(text: string | undefined): Description | undefined {
  try {
    const fields = JSON.parse(text ?? "") as Record<string, unknown> &
      Pick<Description, "copiers" | "patterns">;
    const { vclock, site, parts, patterns, origin, keptMs, copiers } = fields;
    if ((vclock !== 1 && vclock !== 2) || !isNodeId(site) || typeof parts !== "number")
      return undefined;
    return {
      site,
      parts,
      keptMs: typeof keptMs === "number" ? keptMs : undefined,
      copiers,
      ...(patterns && { patterns: checkPatterns(patterns) }),
      ...(typeof origin === "string" && { origin: parseDot(origin) }),
    };
  } catch {
    return undefined;
  }
}

/** The subjects of a site's log. */
export function logSubjects(name: string): string {
  return `vc.op.${name}.>`;
}

/**
 * Where an entry of a part goes.
 *
 * @param kind `k`: an entry; `m`: a mark, which only shows how far the log is
 * @example
 * entrySubject("eu", 3, 8, "k") //=> "vc.op.eu.0.1.1.k"
 */
export function entrySubject(name: string, part: number, parts: number, kind: "k" | "m"): string {
  return ["vc.op", name, ...bitsOf(part, parts), kind].join(".");
}

/**
 * Where a batch goes: below the smallest aligned range around its parts.
 *
 * @example
 * batchSubject("eu", { first: 1, last: 3 }, 8) //=> "vc.op.eu.0.b.1-3"
 */
export function batchSubject(name: string, range: Range, parts: number): string {
  return ["vc.op", name, ...commonBits(range, parts), "b", `${range.first}-${range.last}`].join(
    ".",
  );
}

/**
 * The filters for the smallest aligned range around some parts, and for the batches of wider ones.
 * They may let in entries of others.
 *
 * @example
 * filtersOf("eu", { first: 1, last: 3 }, 8) //=> ["vc.op.eu.0.>", "vc.op.eu.b.>"]
 */
export function filtersOf(name: string, range: Range, parts: number): string[] {
  const bits = commonBits(range, parts);
  const tails = [bits, ...bits.map((_, at) => bits.slice(0, at).concat("b"))];
  return tails.map((tail) => ["vc.op", name, ...tail, ">"].join("."));
}

/** The parts that an entry may change, by its subject. */
export function rangeOfSubject(subject: string): Range {
  const [, first, last] = /\.b\.(\d+)-(\d+)$/.exec(subject) ?? [];
  if (first !== undefined) return { first: Number(first), last: Number(last) };
  const part = Number.parseInt(`0${subject.split(".").slice(3, -1).join("")}`, 2);
  return { first: part, last: part };
}

/** Where requests for a part go. */
export function requestSubject(name: string, part: number, parts: number): string {
  return ["vc.req", name, ...bitsOf(part, parts)].join(".");
}

/**
 * The subjects that have exactly the requests for some parts.
 *
 * @example
 * requestFilters("eu", { first: 1, last: 3 }, 8) //=> ["vc.req.eu.0.0.1", "vc.req.eu.0.1.>"]
 */
export function requestFilters(name: string, { first, last }: Range, parts: number): string[] {
  const filters: string[] = [];
  for (let part = first; part <= last;) {
    let size = 1;
    while (part % (2 * size) === 0 && part + 2 * size - 1 <= last) size *= 2;
    const bits = bitsOf(part, parts).slice(0, Math.log2(parts / size));
    filters.push(["vc.req", name, ...bits, ...(size === 1 ? [] : [">"])].join("."));
    part += size;
  }
  return filters;
}

/** Where a worker asks all others how they are. */
export function rollCallSubject(name: string): string {
  return `vc.all.${name}`;
}

/** Where a worker asks all others for their clocks. */
export function clockSubject(name: string): string {
  return `${rollCallSubject(name)}.clock`;
}

function commonBits({ first, last }: Range, parts: number): string[] {
  const from = bitsOf(first, parts);
  const to = bitsOf(last, parts);
  const differ = from.findIndex((bit, at) => bit !== to[at]);
  return differ === -1 ? from : from.slice(0, differ);
}

function bitsOf(part: number, parts: number): string[] {
  return parts === 1 ? [] : part.toString(2).padStart(Math.log2(parts), "0").split("");
}

/** Where all workers, or those of a part, hear that a reply is not needed any more. */
export function cancelSubject(name: string, part?: number): string {
  return part === undefined ? `vc.all.${name}.cancel` : `vc.all.${name}.cancel.${part}`;
}
