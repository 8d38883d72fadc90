/** The analysis of gaps, with Yjs itself as the oracle. */
import fc from "fast-check";
import { expect, it } from "vitest";
import * as Y from "yjs";
import { applyValues, merge } from "./apply.js";
import { fillersOf, gapsIn, heldBackOf, outlineOf } from "./gaps.js";

const edits = fc.array(
  fc.record({ user: fc.nat(2), at: fc.nat(), key: fc.nat(7), deletes: fc.boolean() }),
  { maxLength: 20 },
);

/** Three users edit in turn. Edits that share a key are merged, so updates can need each other. */
function updatesOf(script: typeof edits extends fc.Arbitrary<infer T> ? T : never) {
  const docs = [new Y.Doc(), new Y.Doc(), new Y.Doc()];
  const keys: Uint8Array[][] = [];
  for (const { user, at, key, deletes } of script) {
    const doc = docs[user] as Y.Doc;
    const text = doc.getText();
    doc.once("update", (update) => {
      (keys[key] ??= []).push(update);
      for (const other of docs) Y.applyUpdate(other, update);
    });
    if (deletes && text.length > 0) text.delete(at % text.length, 1);
    else text.insert(at % (text.length + 1), "ab");
  }
  return Object.values(keys)
    .map(merge)
    .map((value) => ({ value, bytes: value.length, outlines: [outlineOf(value) ?? []].flat() }));
}

function heldBackByYjs<U extends { value: Uint8Array }>(updates: readonly U[]): U[] {
  const doc = new Y.Doc();
  const values = updates.map(({ value }) => value);
  applyValues(doc, values);
  return updates.filter(({ value }) =>
    [...Y.parseUpdateMeta(value).to].some(([client, end]) => Y.getState(doc.store, client) < end),
  );
}

it("shows all of two updates that need each other", () => {
  const script = [0, 1, 0, 0].map((user, at) => ({ user, at: 0, key: at % 2, deletes: false }));
  // The order in which Yjs tries the clients depends on their random ids.
  for (let run = 0; run < 20; run++) expect(heldBackByYjs(updatesOf(script))).toEqual([]);
});

it("finds the updates that Yjs holds back, and fillers that release them", () => {
  const property = fc.property(edits, fc.nat(7), (script, count) => {
    const stored = updatesOf(script);
    const lost = stored.splice(0, count);
    expect(heldBackOf(stored, gapsIn(stored))).toEqual(heldBackByYjs(stored));
    const fillers = fillersOf(stored, lost);
    expect(heldBackByYjs([...stored, ...fillers])).toEqual([]);
    expect(fillers.size > 0).toBe(heldBackByYjs(stored).length > 0);
  });
  fc.assert(property, { numRuns: 50 });
});
