import { expect, it } from "vitest";
import { assembleRecordAt, collectionOfHead, headKey } from "./layout.js";

it.each(["17", "{{", "{a", "x/{y"])("finds the collection and the id %j in a head", (id) => {
  for (const prefix of ["", "stock/", "spaces/{app:ann/a}/stock/"]) {
    expect(collectionOfHead(headKey(prefix, id))).toBe(prefix);
    expect(assembleRecordAt(headKey(prefix, id), []).id).toBe(id);
  }
});

it.each(["stock", "stock/{}", "stock/{17}/title", "stock/{17}}", "}"])("%j is no head", (key) => {
  expect(collectionOfHead(key)).toBeUndefined();
});
