/** Answers of all requests in one form, and whether they are as expected. */
import { isDeepStrictEqual } from "node:util";
import { count, list } from "@vclock/toolkit/text";
import { ExpectationError } from "../errors.js";
import { type Expect, serverName, type Value } from "../scenario/types.js";
import { names, showValues } from "../show.js";

export interface Answer {
  /** The answer in a sentence. */
  readonly text: string;
  readonly values?: readonly Value[];
  readonly siblings?: number;
  /** By position. */
  readonly clock?: readonly number[];
  readonly answeredBy?: string | undefined;
  readonly unreachable?: readonly string[];
  readonly changed?: boolean;
  readonly keys?: readonly string[];
  /** The keys that are in conflict. */
  readonly conflicts?: readonly string[];
  readonly count?: number;
  readonly phase?: string;
  readonly id?: "new" | "same";
  readonly rememberedDeletes?: number;
  readonly error?: { readonly code: string; readonly applied: "no" | "unknown" };
}

/** One expectation in words, and whether it holds. */
interface Check {
  readonly expected: string;
  readonly holds: boolean;
}

type Checks = {
  readonly [K in keyof Expect]-?: (given: NonNullable<Expect[K]>, answer: Answer) => Check;
};

const checks: Checks = {
  values: (given, { values }) => ({
    expected:
      given.length === 1 ? `the value ${showValues(given)}` : `the values ${showValues(given)}`,
    holds: values !== undefined && sameSet(given, values),
  }),
  conflict: (given, { values }) => ({
    expected: given ? "a conflict" : "no conflict",
    holds: values !== undefined && values.length > 1 === given,
  }),
  absent: (given, { values }) => ({
    expected: given ? "no value at all" : "a value",
    holds: values !== undefined && (values.length === 0) === given,
  }),
  siblings: (given, { siblings }) => ({
    expected: count(given, "live version"),
    holds: siblings === given,
  }),
  clock: (given, { clock }) => ({
    expected: `the clock ${given.join(",")}`,
    holds: isDeepStrictEqual(clock, given),
  }),
  error: (given, { error }) => ({
    expected:
      given.applied === undefined
        ? `the error ${given.code}`
        : `the error ${given.code}, applied: ${given.applied}`,
    holds:
      error?.code === given.code &&
      (given.applied === undefined || error.applied === given.applied),
  }),
  answeredBy: (given, { answeredBy }) => ({
    expected: `an answer from ${given.map(serverName).join(" or ")}`,
    holds: given.some((position) => serverName(position) === answeredBy),
  }),
  unreachable: (given, { unreachable }) => ({
    expected: `${names(given)} unreachable`,
    holds: unreachable !== undefined && sameSet(given.map(serverName), unreachable),
  }),
  changed: (given, { changed }) => ({
    expected: given ? "something to delete" : "nothing to delete",
    holds: changed === given,
  }),
  keys: (given, { keys }) => ({
    expected: given.length === 0 ? "no keys" : `the keys ${list(given)}`,
    holds: isDeepStrictEqual(keys, given),
  }),
  count: (given, answer) => ({ expected: count(given, "key"), holds: answer.count === given }),
  conflicts: (given, { conflicts }) => ({
    expected: given.length === 0 ? "no key in conflict" : `${list(given)} in conflict`,
    holds: conflicts !== undefined && sameSet(given, conflicts),
  }),
  phase: (given, { phase }) => ({ expected: `the phase ${given}`, holds: phase === given }),
  id: (given, { id }) => ({
    expected: `${given === "new" ? "a new" : "the same"} id`,
    holds: id === given,
  }),
  rememberedDeletes: (given, { rememberedDeletes }) => ({
    expected: count(given, "remembered delete"),
    holds: rememberedDeletes === given,
  }),
};

/**
 * Compares an answer with what the step expects. Without expectations, every answer except an error
 * is right.
 *
 * @returns `undefined` if it is right
 */
export function mismatch(expect: Expect | undefined, answer: Answer): ExpectationError | undefined {
  const isUnexpectedError = answer.error !== undefined && expect?.error === undefined;
  if (!isUnexpectedError && all(expect ?? {}, answer).every(({ holds }) => holds)) return undefined;
  return new ExpectationError(describeExpect(expect), answer.text);
}

/** All expectations in words. */
export function describeExpect(expect: Expect | undefined): string {
  if (expect === undefined) return "an answer";
  return list(all(expect, { text: "" }).map(({ expected }) => expected));
}

function all(expect: Expect, answer: Answer): readonly Check[] {
  return Object.entries(expect).map(([name, given]) => {
    // The table's type guarantees that each check takes the value of its name.
    const verify = checks[name as keyof Expect] as (given: unknown, answer: Answer) => Check;
    return verify(given, answer);
  });
}

/** Whether two lists have the same members equally often, in any order. O(n²) */
export function sameSet(a: readonly unknown[], b: readonly unknown[]): boolean {
  const rest = b.map(plain);
  return (
    a.length === b.length &&
    a.every((value) => {
      const found = rest.findIndex((other) => isDeepStrictEqual(plain(value), other));
      if (found < 0) return false;
      rest.splice(found, 1);
      return true;
    })
  );
}

/** Removes prototypes, which differ between data from YAML and from the client library. */
function plain(value: unknown): unknown {
  return structuredClone(value);
}
