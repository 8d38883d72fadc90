import { RECEIPTS } from "@vclock/replica/internal";
import { expect, it } from "vitest";

import { bytes, text } from "../../test/support/model.js";
import { indexKey } from "../../test/support/records.js";
import { groupOf, isPackable } from "./groups.js";

const RECEIPT = `${text(RECEIPTS)}writer/{0}`;

// A store of format 7 loses its keys if one of these changes.
it.each([
  ["ctodos/{17}", "ctodos/{17}"],
  ["ctodos/{17}/title", "ctodos/{17}"],
  ["stodos/{17}/title", "stodos/{17}"],
  ["cspaces/{a}/todos/{17}/$tags/x", "cspaces/{a}/todos/{17}"],
  ["cspaces/{a}/members/ann", "cspaces/{a}"],
  [`ctodos/{17}/${"x".repeat(253)}`, "ctodos/{17}"],
  [`ctodos/{17}/${"x".repeat(254)}`, undefined],
  ["ccolor", undefined],
  ["c{tenant}/color", undefined],
  ["cusers/{17}:name", undefined],
  ["mtodos/{17}", undefined],
  [indexKey(0x120), indexKey(0x120)],
  [indexKey(0x12f), indexKey(0x120)],
  [`${indexKey(1)}x`, undefined],
])("the key %j has the group %j", (key, expected) => {
  const group = groupOf(bytes(key));
  expect(group && text(group)).toBe(expected);
});

it.each([
  ["ctodos/{17}/title", "x".repeat(255), true],
  ["ctodos/{17}/title", "x".repeat(256), false],
  ["ccolor", "todos/{17}", false],
  [`c${RECEIPT}`, "", false],
  [indexKey(1), RECEIPT, false],
  [indexKey(1), "todos/{17}/title", true],
  [indexKey(1), "color", false],
])("pair %# is packable or not", (key, value, expected) => {
  expect(isPackable(bytes(key), bytes(value))).toBe(expected);
});
