/** Checks the prefix indexes on a disk against a search through all keys and deletes. */
import { formatDot, VersionVector } from "@vclock/clock";
import type { Version } from "@vclock/protocol";
import { digestOf } from "@vclock/protocol/internal";
import type { Store } from "@vclock/replica";
import { type Inspection, interpret } from "@vclock/replica/inspect";
import { bare, type InspectedIndex, inspectIndexes, timeOf } from "@vclock/replica/internal";
import type { KnownOperation } from "../model/causal-model.js";
import { Violation } from "../violation.js";

type Delete = Pick<KnownOperation, "dot" | "key">;

/** @param deletes the deletes that followers must get, if the disk's clock covers them */
export function checkPrefixIndexes(
  label: string,
  disk: Store,
  held: Inspection,
  deletes: Iterable<Delete>,
): void {
  const indexes = inspectIndexes(disk, held.cut);
  if (indexes.length === 0) return;
  const applied = [...deletes].filter(({ dot }) => held.cut.clock.covers(dot));
  for (const index of indexes) {
    const fault = faultOfVersions(index, held) ?? faultOfDeletes(index, applied);
    if (fault !== undefined)
      throw new Violation("R-25", `the index of "${index.head.prefix}" at ${label} ${fault}`);
  }
}

function faultOfVersions({ head, versions }: InspectedIndex, held: Inspection): string | undefined {
  const { prefix, stage, cursor = "" } = head;
  const left = new Map(versions.map(({ dot, hash }) => [formatDot(dot), hash]));
  if (left.size !== versions.length || left.size !== head.versions)
    return `counts ${head.versions} versions, but has ${versions.length}`;
  for (const [key, container] of held.containers) {
    if (stage === "deletes" || !key.startsWith(prefix)) continue;
    for (const { dot } of container) {
      const name = formatDot(dot);
      const mayLack = stage === "building" && key > cursor;
      if (!left.has(name) && !mayLack) return `lacks the version ${name} of ${key}`;
      if (left.has(name) && left.get(name) !== hashOf(key, container))
        return `has a wrong hash for ${name} of ${key}`;
      left.delete(name);
    }
  }
  return left.size === 0 ? undefined : `has ${[...left.keys()].join(", ")}, which no key has`;
}

function hashOf(key: string, [version, sibling]: readonly Version[]): number {
  if (version === undefined || sibling !== undefined || interpret(version.value)) return 0;
  const { dot, value } = version;
  const versions = [{ dot, value: bare(value), writtenAtMs: timeOf(value) }];
  return digestOf([{ key, versions }], undefined, VersionVector.of([[dot.node, dot.counter]]));
}

function faultOfDeletes(
  { head, deletes }: InspectedIndex,
  applied: readonly Delete[],
): string | undefined {
  if (deletes.length !== head.deletes)
    return `counts ${head.deletes} deletes, but has ${deletes.length}`;
  const kept = new Map(deletes.map(({ dot, key }) => [formatDot(dot), key]));
  const missing = applied.find(
    ({ dot, key }) =>
      key.startsWith(head.prefix) && !head.horizon.covers(dot) && kept.get(formatDot(dot)) !== key,
  );
  return missing && `neither keeps the delete ${formatDot(missing.dot)} nor has it in its horizon`;
}
