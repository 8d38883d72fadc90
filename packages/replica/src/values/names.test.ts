/** Packed names behave like a `Map`, and have the bytes that packing the `Map` gives. */
import { pack } from "@vclock/protocol";
import fc from "fast-check";
import { expect, it } from "vitest";
import { Names } from "./names.js";
import { joined } from "./packed-items.js";

/** Few enough to meet, with each size of a string's head. */
const name = fc
  .tuple(fc.nat(5), fc.constantFrom(0, 31, 32, 255, 256), fc.constantFrom("x", "é"))
  .map(([n, length, filler]) => `${n}`.padEnd(length, filler));
const amount = fc.oneof(fc.integer({ min: -200, max: 300 }), fc.integer(), fc.maxSafeInteger());
const map = fc.array(fc.tuple(name, amount), { maxLength: 20 }).map((all) => new Map(all));

it("changes like a map, and leaves the names alone that it was copied from", () => {
  const edits = fc.array(fc.tuple(name, fc.option(amount)), { maxLength: 30 });
  const property = fc.property(map, edits, name, (first, changes, probe) => {
    const original = Names.of(first);
    const names = original.copy();
    const model = new Map(first);
    for (const [each, added] of changes)
      for (const target of [names, model])
        if (added === null) target.delete(each);
        else target.set(each, added);
    expect([...names]).toEqual([...model]);
    expect(joined(names.packed())).toEqual(pack([...model].flat()));
    expect([names.has(probe), names.get(probe)]).toEqual([model.has(probe), model.get(probe)]);
    const starting = [...[...model.keys()].entries()].filter(([, key]) => key.startsWith("1é"));
    expect([...names.startingWith("1é")]).toEqual(starting);
    expect([...original]).toEqual([...first]);
  });
  fc.assert(property);
});

it("finds the entries whose name an earlier list has", () => {
  const property = fc.property(fc.array(map, { maxLength: 4 }), (lists) => {
    const expected = lists.flatMap((list, at) =>
      [...list].filter(([each]) => lists.slice(0, at).some((earlier) => earlier.has(each))),
    );
    expect(Names.repeats(lists.map((list) => Names.of(list)))).toEqual(expected);
  });
  fc.assert(property);
});

it("tells names apart that have the same hash", () => {
  const [one, other] = ["7cb36e23529", "792b765aa99"];
  const names = Names.of([[one, 1]]).copy();
  expect([names.has(other), Names.repeats([names, Names.of([[other, 2]])])]).toEqual([false, []]);
  names.set(other, 2);
  expect([names.get(one), names.get(other)]).toEqual([1, 2]);
});

it("has the bytes of a long array for very many names", () => {
  const many = Array.from({ length: 33_000 }, (_, i): [string, number] => [`${i}`, 1]);
  expect(joined(Names.of(many).packed()).join()).toBe(pack(many.flat()).join());
});

it.each([
  ["no array", pack("text")],
  ["a name without an amount", pack(["a", 1, "b"])],
  ["a number as a name", pack([1, 1])],
  ["a string as an amount", pack(["a", "b"])],
  ["an end that is cut off", pack(["a", 1_000]).subarray(0, -1)],
  ["bytes after the end", joined([pack(["a", 1]), [0]])],
])("does not read %s", (_, bytes) => {
  expect(Names.read(bytes)).toBeUndefined();
});
