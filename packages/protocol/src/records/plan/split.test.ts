import { expect, it } from "vitest";
import { splitRecord } from "./split.js";

const writes = ["a/{1}", "a/{1}/title", 'a/{1}/$set["tags",1]', 'a/{1}/$set["tags",2]'].map(
  (key) => ({ key }),
);
const [head, title, one, two] = writes;

it("leaves a small record as it is", () => {
  expect(splitRecord(writes)).toEqual([writes]);
  expect(splitRecord([])).toEqual([]);
});

it("puts the head last, with the plain fields", () => {
  expect(splitRecord(writes, { keysMax: 3 })).toEqual([[one], [two, title, head]]);
});

it("gives a value that fills a request one of its own", () => {
  const bytesOf = (write: unknown): number => (write === title ? 600_000 : 10);
  expect(splitRecord(writes, { bytesOf })).toEqual([[one, two], [title], [head]]);
});
