/**
 * Checks the content of a disk: exactly the versions and deletes of its clock, and an index of them
 * (I-3, I-4, I-5, R-4, R-5).
 */
import { formatDot } from "@vclock/clock";
import type { Version } from "@vclock/protocol";
import { type Inspection, interpret } from "@vclock/replica/inspect";
import type { Instance } from "../cluster/instance.js";
import type { CausalModel } from "../model/causal-model.js";
import { Violation } from "../violation.js";
import type { Knowledge } from "./knowledge.js";
import { checkPrefixIndexes } from "./prefix-indexes.js";
import { checkShown } from "./shows.js";
import { checkUsage } from "./usage.js";

export function checkDisk({ model, keys }: Knowledge, { label, disk, held }: Instance): void {
  if (held === undefined) throw new Violation("I-3", `the disk of ${label} is empty`);
  checkContent(model, keys, label, held);
  checkPrefixIndexes(label, disk, held, model.deletes());
}

/** @param keys all keys that clients use */
export function checkContent(
  model: CausalModel,
  keys: Iterable<string>,
  label: string,
  held: Inspection,
): void {
  const { cut, isFilling, isApplying, identity } = held;
  const { clock } = cut;
  if (isFilling) {
    // A transfer can write in place only if the server has nothing and does not serve.
    if (clock.size === 0 && !identity.everServed) return;
    throw new Violation("R-4", `${label} has ${clock.toString()} and parts of a transfer`);
  }
  checkIndex(label, held);
  checkUsage(label, held);
  // Until the last batch of a transfer, the containers are ahead of the clock.
  if (isApplying) return;
  const open = model.open(clock);
  if (open !== undefined) {
    throw new Violation(
      "I-3",
      `${label} has ${formatDot(open.dot)} at ${clock.toString()}, but not what it depends on, ${open.deps.toString()}`,
    );
  }
  if (cut.awaited !== undefined) return checkNothingLiveDropped(model, keys, label, held);
  for (const key of keys) checkShown(model, label, key, held.containers.get(key) ?? [], clock);
  checkDeletes(model, label, held);
}

/**
 * A server that makes room may lack only those versions of its cut that are superseded at the
 * awaited clock.
 */
function checkNothingLiveDropped(
  model: CausalModel,
  keys: Iterable<string>,
  label: string,
  { containers, cut: { clock, awaited = clock } }: Inspection,
): void {
  for (const key of keys) {
    const here = new Set(containers.get(key)?.map(({ dot }) => formatDot(dot)));
    for (const { dot } of model.live(key, awaited.merge(clock)))
      if (clock.covers(dot) && !here.has(formatDot(dot)))
        throw new Violation("R-4", `${label} dropped ${formatDot(dot)}, which is not superseded`);
  }
}

function checkIndex(
  label: string,
  { containers, versions, deletes, expiries, cut, isApplying }: Inspection,
): void {
  const live = [...containers].flatMap(([key, container]) =>
    container.map(({ dot }) => `${formatDot(dot)} ${key}`),
  );
  const indexed = versions.map(({ dot, key }) => `${formatDot(dot)} ${key}`);
  if (live.sort().join() !== indexed.sort().join()) {
    const lists = `${indexed.join(", ")} for ${live.join(", ")}`;
    throw new Violation("I-4", `the index of ${label} has ${lists}`);
  }
  const expiring = [...containers].flatMap(([key, container]) =>
    container.flatMap(({ dot, value }) => {
      const expiry = interpret(value)?.expiry;
      return expiry === undefined ? [] : `${formatDot(dot)} ${key} ${expiry.atMs}`;
    }),
  );
  const timed = expiries.map(({ dot, key, atMs }) => `${formatDot(dot)} ${key} ${atMs}`);
  if (expiring.sort().join() !== timed.sort().join()) {
    const lists = `${timed.join(", ")} for ${expiring.join(", ")}`;
    throw new Violation("I-4", `the index of values that expire at ${label} has ${lists}`);
  }
  const conflicts = [...containers.values()].filter(isConflict).length;
  const counted = `${cut.deletes} deletes, ${cut.keys} keys and ${cut.conflicts} conflicts`;
  const there = `${deletes.length} deletes, ${containers.size} keys and ${conflicts} conflicts`;
  if (cut.deletes !== deletes.length || (!isApplying && counted !== there))
    throw new Violation("I-4", `${label} counts ${counted}, but has ${there}`);
}

/** The parts of a counter are one value. */
function isConflict(container: readonly Version[]): boolean {
  const parts = container.filter(({ value }) => interpret(value)?.type === "part").length;
  return container.length - Math.max(0, parts - 1) > 1;
}

/**
 * Checks that the disk remembers every delete of its cut, or has it below its delete horizon: pulls
 * must include it.
 */
function checkDeletes(model: CausalModel, label: string, { deletes, cut }: Inspection): void {
  const { clock, floor } = cut;
  const remembered = new Set(deletes.map(({ dot }) => formatDot(dot)));
  for (const { dot, key } of deletes) {
    const operation = model.get(dot);
    if (operation?.value !== undefined || operation?.key !== key || !clock.covers(dot))
      throw new Violation("I-4", `${label} remembers ${formatDot(dot)} as a delete of ${key}`);
  }
  for (const { dot, key } of model.deletes()) {
    if (!clock.covers(dot) || remembered.has(formatDot(dot)) || floor.covers(dot)) continue;
    throw new Violation(
      "R-5",
      `${label} neither remembers the delete ${formatDot(dot)} of ${key} nor has it in its delete horizon`,
    );
  }
}
