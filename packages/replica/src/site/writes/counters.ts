/**
 * Counters in a site: each increment is a version of its own, which replaces nothing. So workers
 * never have to wait for each other.
 *
 * A *fold* replaces many of them by one with their sum. Two workers may do that at the same time. A
 * fold therefore names what it adds up, and readers count what several parts name once.
 *
 * @see SPEC.md S-7
 */
import { type Dot, formatDot } from "@vclock/clock";
import type { LogChange } from "@vclock/protocol";
import type { Change } from "../../requests/changes-of.js";
import { foldSiblings } from "../../requests/fold-siblings.js";
import type { Excess } from "../../requests/outcome.js";
import { contextOf, type Increment, nextPart } from "../../requests/stored.js";
import type { Container } from "../../state/container.js";
import type { Core } from "../../state/core.js";
import { expiryOfParts, partsOf, type StoredPart } from "../../values/counter.js";
import { type NamesKept, withoutOld } from "../../values/kept-names.js";
import { Names } from "../../values/names.js";
import { stampedLike } from "../../values/stamp.js";
import { type Part, partValue } from "../../values/stored-value.js";
import type { SiteCore } from "../core.js";

/** With this many versions of the site, a counter is folded. */
const FOLDED_MIN = 8;

/** How many of the parts that it added up a fold names. */
const FOLDED_NAMES_MAX = 64;

/** Prefixes the dot of a part that a fold has added up. */
const FOLDED = "folded ";
/** Prefixes the id of an increment that no client will retry. */
const SETTLED = "settled ";

/** The version of an increment. */
export function additionTo(
  core: Core,
  key: string,
  before: Container,
  increment: Increment,
): Change | Excess {
  const { node } = core.state.identity;
  const kept = { newest: core.tuning.newAdditionsMax, afterMark: 0, before: 0, seen: new Map() };
  const next = nextPart(core, before, increment, { node, isMine: () => false, kept });
  if ("code" in next) return next;
  const { part, expiry, context } = next;
  const recent = new Map(part.recent);
  const { settled } = increment.add;
  if (settled !== undefined && recent.size > 0) recent.set(SETTLED + settled, 0);
  return { key, value: partValue({ sum: part.sum, recent }, expiry), context };
}

/**
 * Replaces the site's versions of a counter by one.
 *
 * @param isForced even if there are few
 */
export function foldOf(
  core: SiteCore,
  key: string,
  container: Container,
  isForced = false,
): LogChange | undefined {
  const { site } = core.site;
  const all = partsOf(container);
  const mine = all.filter(({ version }) => version.dot.node === site);
  if (mine.length < (isForced ? 1 : FOLDED_MIN)) return undefined;
  // If any part has no TTL, the counter has none.
  const expiry = expiryOfParts(all) && expiryOfParts(mine);
  const folded = mine.map(({ version }) => version);
  const others = all.filter(({ version }) => version.dot.node !== site);
  const sum = partValue(sumOf(mine, others, namesKept(core, mine)), expiry);
  return { key, value: stampedLike(sum, folded), context: contextOf(folded) };
}

/**
 * Corrects a fold if a delete or an update has replaced some of its versions first. The correction
 * replaces it with a fold of the remaining versions.
 *
 * @param dot of the fold
 * @param before the container without the fold
 */
export function correctionOf(
  core: SiteCore,
  { key, value, context }: LogChange,
  dot: Dot,
  before: Container,
): LogChange | undefined {
  const folded = context?.dots ?? [];
  const left = before.filter((version) => context?.covers(version.dot));
  if (value === undefined || left.length === folded.length) return undefined;
  const rest = foldOf(core, key, left, true) ?? foldSiblings(core, key, left);
  // If this worker cannot fold the remaining versions, leave the correction to one that can.
  if (rest === undefined && left.length > 0) return undefined;
  return { key, value: rest?.value, context: contextOf([{ dot }]) };
}

function namesKept({ site, heard, tuning }: SiteCore, mine: readonly StoredPart[]): NamesKept {
  const others = site.logs.filter((log) => log !== site.site);
  return {
    newest: tuning.newAdditionsMax,
    afterMark: tuning.awayAdditionsMax,
    before: mine.at(-1)?.version.dot.counter ?? 0,
    seen: new Map(others.map((log) => [log, heard.get(log) ?? -1])),
  };
}

/** The sum of some parts. It keeps the name of each increment that another part may also have. */
function sumOf(parts: readonly StoredPart[], others: readonly StoredPart[], kept: NamesKept): Part {
  const names = new Map<string, number>();
  for (const { version, part } of parts) {
    let rest = part.sum;
    for (const [name, amount] of part.recent) {
      rest -= amount;
      names.set(name, amount);
    }
    names.set(FOLDED + formatDot(version.dot), rest);
  }
  for (const { version, part } of others) {
    // If two sites have counted an increment, the one with the greater id subtracts it.
    const isTheirs = parts.some(({ version: { dot } }) => version.dot.node < dot.node);
    for (const name of isTheirs ? part.recent.keys() : [])
      if (names.get(name) !== 0) names.delete(name);
  }
  let sum = 0;
  for (const amount of names.values()) sum += amount;
  const isElsewhere = (name: string): boolean => others.some(({ part }) => part.recent.has(name));
  return { sum, recent: new Map(needed([...names], isElsewhere, kept)) };
}

/** The names to keep. The amounts of the dropped names stay in the sum. */
function needed(
  names: readonly (readonly [string, number])[],
  isElsewhere: (name: string) => boolean,
  kept: NamesKept,
): (readonly [string, number])[] {
  const settled = new Set(names.map(([name]) => name).filter((name) => name.startsWith(SETTLED)));
  const folded = names.filter(([name, amount]) => name.startsWith(FOLDED) && amount !== 0);
  const others = names.filter(
    ([name]) => !/^(folded|settled) /.test(name) && !settled.has(SETTLED + name),
  );
  const recent = withoutOld(Names.of(new Map(others)).copy(), isElsewhere, kept);
  return [...recent, ...folded.slice(-FOLDED_NAMES_MAX)];
}
