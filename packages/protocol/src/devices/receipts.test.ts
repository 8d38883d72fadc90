import { dot, nodeId } from "@vclock/clock";
import { expect, it } from "vitest";
import { checkKey } from "../base/key.js";
import { WRITER_ID_BYTES_MAX } from "../base/limits.js";
import { partOf } from "../base/part-of.js";
import { isReceiptKey, receiptKeyIn, receiptPrefix, receiptsOf, receiptValue } from "./receipts.js";

it.each([1, 8, 1024])("each of %i parts has a key for a writer, whatever its id", (parts) => {
  const id = "{tag}/".padEnd(WRITER_ID_BYTES_MAX, "}");
  for (let part = 0; part < parts; part += 7) {
    const key = checkKey(receiptKeyIn(id, part, parts));
    expect(partOf(key, parts)).toBe(part);
    expect(key.startsWith(receiptPrefix(id)) && isReceiptKey(key)).toBe(true);
  }
});

it("no writer's prefix starts another's", () => {
  expect(receiptPrefix("a/b").startsWith(receiptPrefix("a"))).toBe(false);
});

it("a receipt has the dots of its changes, and other values are skipped", () => {
  const node = nodeId("s1~a");
  const version = { dot: dot(node, 9), value: receiptValue(4, 2 ** 53 - 1, [2, 0, 1]) };
  const others = [[0xc1], [0x01], [0x93, 1, 1, 0x91, 9]].map((bytes) => ({
    dot: version.dot,
    value: { tag: 1, bytes: Uint8Array.from(bytes) },
  }));
  expect(receiptsOf([...others, version])).toEqual([
    {
      dot: dot(node, 9),
      number: 4,
      print: 2 ** 53 - 1,
      dots: [dot(node, 7), undefined, dot(node, 8)],
    },
  ]);
});
