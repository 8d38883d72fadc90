/** Compares the versions that a server shows or sends with those of the exact causal histories. */
import { type Dot, dotsEqual, formatDot, type VersionVector } from "@vclock/clock";
import type { CarriedContainer, Value, Version } from "@vclock/protocol";
import { formatValue } from "../cluster/describe.js";
import type { CausalModel, KnownOperation } from "../model/causal-model.js";
import { Violation } from "../violation.js";

/** Without a value if the receiver of a transfer has it. */
type Carried = Pick<Version, "dot"> & { readonly value: Value | undefined };

/**
 * Checks that `versions`, in the order of their dots, are exactly those of the cut.
 *
 * @param wallMs versions that have expired by then may be missing
 * @throws Violation that says what is wrong
 */
export function checkShown(
  model: CausalModel,
  label: string,
  key: string,
  versions: readonly Version[],
  cut: VersionVector,
  wallMs: number = Number.NEGATIVE_INFINITY,
): void {
  const expected = withoutHidden(model.live(key, cut), versions, wallMs);
  if (isSame(versions, expected)) return;
  const shows = `${label} shows ${listCarried(versions)} for ${key}, but the cut ${cut.toString()} has ${list(expected)}`;
  for (const { dot, value } of versions) {
    const operation = model.get(dot);
    const name = formatDot(dot);
    if (operation === undefined) throw new Violation("P-1", `${shows}: ${name} was never written`);
    if (operation.value !== formatValue(value) || operation.key !== key)
      throw new Violation("I-2", `${shows}: ${name} is ${operation.key}=${operation.value}`);
    if (!cut.covers(dot)) throw new Violation("I-3", `${shows}: the cut does not have ${name}`);
  }
  const isExtra = ({ dot }: Version): boolean =>
    !expected.some((other) => dotsEqual(dot, other.dot));
  if (versions.some(isExtra)) throw new Violation("P-3", `${shows}: a superseded version is back`);
  throw new Violation("P-2", `${shows}: an update is lost`);
}

/** The live versions, without those that have expired and are not shown. */
export function withoutHidden(
  live: readonly KnownOperation[],
  shown: readonly Pick<Version, "dot">[],
  wallMs: number,
): KnownOperation[] {
  return live.filter(
    (each) => !hasExpired(each, wallMs) || shown.some(({ dot }) => dotsEqual(dot, each.dot)),
  );
}

export function hasExpired(operation: KnownOperation | undefined, wallMs: number): boolean {
  return operation?.expiresAtMs !== undefined && operation.expiresAtMs <= wallMs;
}

/** Checks that no version is shown after it has expired. @throws Violation */
export function checkHidden(
  model: CausalModel,
  label: string,
  versions: readonly Version[],
  wallMs: number,
): void {
  const late = versions.find(({ dot }) => hasExpired(model.get(dot), wallMs));
  if (late === undefined) return;
  throw new Violation("P-11", `${label} shows ${listCarried([late])}, which has expired`);
}

/** Checks that a container in a transfer is that of the cut. @throws Violation */
export function checkContainer(
  model: CausalModel,
  label: string,
  { key, versions }: CarriedContainer,
  cut: VersionVector,
): void {
  const expected = model.live(key, cut);
  if (isSame(versions, expected)) return;
  throw new Violation(
    "I-7",
    `${label} sends ${listCarried(versions)} for ${key}, but its cut ${cut.toString()} has ${list(expected)}`,
  );
}

function isSame(versions: readonly Carried[], expected: readonly KnownOperation[]): boolean {
  return (
    versions.length === expected.length &&
    versions.every(({ dot, value }, i) => {
      const other = expected[i] as KnownOperation;
      return (
        dotsEqual(dot, other.dot) && (value === undefined || formatValue(value) === other.value)
      );
    })
  );
}

export function listCarried(versions: readonly Carried[]): string {
  return list(versions.map(({ dot, value }) => ({ dot, value: value && formatValue(value) })));
}

export function list(versions: readonly { dot: Dot; value: string | undefined }[]): string {
  if (versions.length === 0) return "nothing";
  return versions.map(({ dot, value }) => `${formatDot(dot)}=${value}`).join(" ");
}
