/** SPEC.md R-15: the shortcuts for parts with many names give what the plain rules give. */
import { pack } from "@vclock/protocol";
import { RESERVED_MARK, RESERVED_TAG } from "@vclock/protocol/internal";
import fc from "fast-check";
import { expect, it } from "vitest";
import { total } from "./counter.js";
import { isMark, type NamesKept, RETRIED, withoutOld } from "./kept-names.js";
import { Names } from "./names.js";
import { stamped } from "./stamp.js";
import { interpret, partValue } from "./stored-value.js";

type Amounts = ReadonlyMap<string, number>;

const server = fc.constantFrom("s1", "s2", "s3");
const id = fc.nat(80).map((n) => `id ${n}`);
const name = fc.oneof(
  { arbitrary: id, weight: 10 },
  id.map((each) => RETRIED + each),
  server.map((each) => `away~\t${each}`),
  fc.tuple(server, fc.nat(4)).map(([each, before]) => `away~\t${each}\t${before}`),
  server,
);
const names = (maxLength: number): fc.Arbitrary<Amounts> =>
  fc
    .array(fc.tuple(name, fc.integer({ min: -9, max: 9 })), { maxLength, size: "max" })
    .map((entries) => new Map(entries));

function plainWithoutOld(
  all: Amounts,
  isNeeded: (name: string) => boolean,
  rule: NamesKept,
): Amounts {
  const { newest, afterMark, before, seen } = rule;
  if (all.size <= newest) return all;
  const marks = [...all.keys()].filter(isMark);
  const kept = new Map<string, number>();
  const staying = new Set<string>();
  const next: string[] = [];
  for (const [each, last] of seen) {
    const own = marks.filter((mark) => mark.split("\t")[1] === each);
    const passed = own.findLastIndex((mark) => Number(mark.split("\t")[2] ?? 0) <= last);
    for (const mark of own.slice(Math.max(0, passed))) staying.add(mark);
    if (own.length === 0) kept.set(`away~\t${each}\t0`, 0);
    if (passed === own.length - 1) next.push(`away~\t${each}\t${before}`);
  }
  let excess = all.size - marks.length - newest;
  let left = kept.size > 0 ? afterMark : 0;
  for (const [each, amount] of all) {
    const stays = each.startsWith(RETRIED) || all.has(RETRIED + each) || isNeeded(each);
    if (each === [...all.keys()].at(-1)) for (const mark of next) kept.set(mark, 0);
    if (staying.has(each)) left = afterMark;
    else if (isMark(each) || (excess-- > 0 && left-- <= 0 && !stays)) continue;
    kept.set(each, amount);
  }
  return kept;
}

it("forgets in place what a copy would leave out, and keeps the order", () => {
  const rules = fc.record({
    newest: fc.nat(8),
    afterMark: fc.nat(4),
    before: fc.nat(5),
    seen: fc.array(fc.tuple(server, fc.integer({ min: -1, max: 5 }))).map((all) => new Map(all)),
  });
  const property = fc.property(names(25), names(10), rules, (given, needed, rule) => {
    const all = new Map([...given].map(([each, amount]) => [each, isMark(each) ? 0 : amount]));
    const isNeeded = (each: string): boolean => needed.has(each);
    const expected = [...plainWithoutOld(all, isNeeded, rule)];
    expect([...withoutOld(Names.of(all).copy(), isNeeded, rule)]).toEqual(expected);
  });
  fc.assert(property, { numRuns: 2_000 });
});

it("counts each name once, in short and long parts", () => {
  const part = fc.record({ sum: fc.integer(), recent: names(120) });
  const property = fc.property(
    fc.array(fc.record({ name: server, part }), { maxLength: 5 }),
    (parts) => {
      // No part names itself.
      fc.pre(!parts.some((each) => parts.length === 1 && each.part.recent.has(each.name)));
      const counted = new Set<string>(parts.map((each) => each.name));
      let sum = 0;
      for (const each of parts) {
        sum += each.part.sum;
        for (const [named, amount] of each.part.recent) {
          if (counted.has(named)) sum -= amount;
          counted.add(named);
        }
      }
      expect(total(parts)).toBe(sum);
    },
  );
  fc.assert(property);
});

it("writes the released bytes, and reads them back with numbers of any size", () => {
  const number = fc.tuple(fc.nat(52), fc.constantFrom(1, -1)).map(([bits, by]) => by * 2 ** bits);
  const expiry = fc.option(fc.record({ atMs: number, ttlMs: number }), { nil: undefined });
  const property = fc.property(number, expiry, fc.nat(60), fc.boolean(), (sum, at, size, has) => {
    const recent = new Map(Array.from({ length: size }, (_, i) => [`${i}`.padEnd(60, "é"), i - 5]));
    const value = partValue({ sum, recent }, at);
    const packed = pack([at?.atMs ?? null, at?.ttlMs ?? null, sum, [...recent].flat()]);
    expect(value.bytes).toEqual(Uint8Array.from([...RESERVED_MARK, ...packed]));
    const found = interpret(has ? stamped(value, 1_000, "ann") : value);
    expect(found).toMatchObject({ type: "part", expiry: at, part: { sum } });
    expect(found?.type === "part" && [...found.part.recent]).toEqual([...recent]);
  });
  fc.assert(property, { numRuns: 60 });
});

it("takes a long value for an ordinary one if it does not start like a part", () => {
  const packed = pack(["text", null, "text", Array<string>(300).fill("a long text")]);
  const bytes = Uint8Array.from([...RESERVED_MARK, ...packed]);
  expect(interpret({ tag: RESERVED_TAG, bytes })).toBeUndefined();
});
