/**
 * Checks counters: a reader sees the sum of all increments in its cut, each once, however often it
 * was sent.
 */
import { dotsEqual, formatDot, type VersionVector } from "@vclock/clock";
import type { UpdateRequest, Value, Version } from "@vclock/protocol";
import { interpret } from "@vclock/replica/inspect";
import { formatValue } from "../cluster/describe.js";
import { COUNTER } from "../cluster/requests.js";
import { Violation } from "../violation.js";
import type { KnownOperation } from "../model/causal-model.js";
import type { Knowledge } from "./knowledge.js";
import { checkShown, listCarried } from "./shows.js";

/**
 * The increments that a server's part of a counter names.
 * @throws Violation if no client asked for one
 */
export function additionsIn({ additions }: Knowledge, at: string, value: Value): readonly string[] {
  const found = interpret(value);
  if (found?.type !== "part") throw new Violation("R-15", `${at} to something that is no part`);
  const named = [...found.part.recent].filter(([id]) => !id.includes("~"));
  for (const [id, amount] of named) {
    if (additions.get(id) === amount) continue;
    throw new Violation("R-15", `${at} with ${amount} for ${id}, which is ${additions.get(id)}`);
  }
  return named.map(([id]) => id);
}

/**
 * Notes whether an increment is repeated after so many others that its server no longer knows it.
 * It may then count again.
 */
export function noteLate(
  knowledge: Knowledge,
  additions: readonly string[],
  deps: VersionVector,
): void {
  const { model } = knowledge;
  const namedIn = (parts: readonly KnownOperation[]): ReadonlySet<string> =>
    new Set(parts.flatMap((part) => part.additions ?? []));
  const known = namedIn(model.operations(COUNTER, deps));
  const named = namedIn(model.live(COUNTER, deps));
  knowledge.hasLateAddition ||= additions.some((id) => known.has(id) && !named.has(id));
}

/** An increment that is acknowledged counts. @throws Violation */
export function checkCounted(
  { model }: Knowledge,
  by: string,
  { add }: Pick<UpdateRequest, "add">,
  cut: VersionVector,
): void {
  const isCounted = model
    .operations(COUNTER, cut)
    .some(({ additions = [] }) => add?.id !== undefined && additions.includes(add.id));
  if (!isCounted) throw new Violation("R-15", `${by} for ${add?.id}, but does not count it`);
}

/** What clients see of a key: its versions, or the sum of the counter. @throws Violation */
export function checkSeen(
  knowledge: Knowledge,
  by: string,
  key: string,
  versions: readonly Version[],
  cut: VersionVector,
  wallMs?: number,
): void {
  const { model, additions, cluster } = knowledge;
  if (key !== COUNTER) return checkShown(model, by, key, versions, cut, wallMs);
  const counted = new Set(model.operations(key, cut).flatMap((each) => each.additions ?? []));
  const sum = [...counted].reduce((all, id) => all + (additions.get(id) ?? 0), 0);
  const live = model.live(key, cut);
  const [version] = versions;
  if (version === undefined && live.length === 0) return;
  const isLive = live.some(({ dot }) => version !== undefined && dotsEqual(dot, version.dot));
  if (versions.length === 1 && isLive && version && formatValue(version.value) === String(sum))
    return;
  // The sum may differ after a late retry, or if a restored disk brings back increments that the
  // server has since taken over under a new id (SPEC.md, limits of the promises).
  const mayDiffer = cluster.disks.restored > 0 || knowledge.hasLateAddition;
  if (mayDiffer && versions.length === 1 && isLive) return;
  const parts = live.map(({ dot, value }) => `${formatDot(dot)}=${value}`).join(" ");
  throw new Violation(
    "R-15",
    `${by} shows ${listCarried(versions)} for a counter with the sum ${sum} and the parts ${parts}`,
  );
}
