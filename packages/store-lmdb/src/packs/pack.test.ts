import fc from "fast-check";
import { expect, it } from "vitest";

import { bytes, text } from "../../test/support/model.js";
import { decodePack, encodePack, isSound, memberOf, MEMBERS_MAX, soundValue } from "./pack.js";

type Text = readonly [key: string, value: string];

const GROUP = bytes("ctodos/{17}");
const PAIRS: Text[] = [
  ["ctodos/{17}", "s1:1 true ann"],
  ["ctodos/{17}/done", "s1:2 false ann"],
  ["ctodos/{17}/title", "s2:9 milk bob"],
];

function packOf(pairs: readonly Text[]) {
  const members = pairs.map(([key, value]) => memberOf(bytes(key), bytes(value)));
  return encodePack(GROUP, members);
}

function pairsIn(pack: Uint8Array) {
  return decodePack(GROUP, pack)?.map((member) => {
    const value = soundValue(member);
    return [text(member.key), value && text(value)];
  });
}

it("has the bytes that every release with format 7 reads", () => {
  expect(Buffer.from(packOf(PAIRS)).toString("hex")).toMatchInlineSnapshot(
    `"03017d00000d067d2f646f6e65030506077d2f7469746c6501000c75f7a54173313a31207472756520616e6e37643ccb322066616c7336d33814323a39206d696c6b20626f622148d82a03017d00000d067d2f646f6e65030506077d2f7469746c6501000c75f7a541001f"`,
  );
});

it("gives back its pairs, whatever their values have in common", () => {
  const textOf = (maxLength: number) =>
    fc.string({ unit: fc.constantFrom("a", "b"), maxLength, size: "max" });
  const pair = fc.tuple(textOf(254), fc.oneof(textOf(4), textOf(255)));
  fc.assert(
    fc.property(fc.array(pair, { minLength: 1, maxLength: MEMBERS_MAX, size: "max" }), (named) => {
      const pairs = named.map(([name, value]): Text => [text(GROUP) + name, value]);
      expect(pairsIn(packOf(pairs))).toEqual(pairs);
      expect(isSound(GROUP, packOf(pairs))).toBe(true);
    }),
  );
});

it("finds one member by its whole key", () => {
  const find = (key: string) =>
    decodePack(GROUP, packOf(PAIRS), bytes(key))?.map(({ value }) => text(value));
  for (const [key, value] of PAIRS) expect(find(key)).toEqual([value]);
  for (const name of ["/", "/don", "/done2", "/dune"]) expect(find(text(GROUP) + name)).toEqual([]);
});

it("loses no key and changes no value, whichever bit is damaged", () => {
  for (let bit = 0; bit < 8 * packOf(PAIRS).length; bit++) {
    const pack = packOf(PAIRS);
    pack[bit >> 3]! ^= 1 << (bit & 7);
    const found = pairsIn(pack)!;
    const repaired = found.map(([key, value], at) => [key, value ?? PAIRS[at]![1]]);
    expect(repaired, `bit ${bit}`).toEqual(PAIRS);
    expect(isSound(GROUP, pack), `bit ${bit}`).toBe(false);
  }
});

it("keeps a damaged value damaged when it is packed again", () => {
  const pack = packOf(PAIRS);
  pack[text(pack).indexOf("milk")]! ^= 1;
  const again = encodePack(GROUP, decodePack(GROUP, pack)!.slice(1));
  expect(pairsIn(again)).toEqual([PAIRS[1], ["ctodos/{17}/title", undefined]]);
});

it("has only damaged values if its row's key is damaged", () => {
  const members = decodePack(bytes("ctodos/{16}"), packOf(PAIRS));
  expect(members?.map(soundValue)).toEqual([undefined, undefined, undefined]);
});

it("is not read without both of its lists", () => {
  expect(pairsIn(bytes(text(packOf(PAIRS)).replaceAll("title", "tittl")))).toBeUndefined();
  fc.assert(fc.property(fc.uint8Array(), (pack) => decodePack(GROUP, pack) === undefined));
});
