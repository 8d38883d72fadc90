import { expect, it } from "vitest";
import { FakeKeys, numbered } from "../../test/support/fake-keys.js";
import type { Ask, Unnumbered } from "./operations.js";
import { spacesOf } from "./user-spaces.js";

it("looks for a user in many spaces with one read, and lists little of each", async () => {
  const spaces = numbered("spaces/{app:bob/", 201).map((start) => `${start}}/`);
  const store = new FakeKeys(spaces.flatMap((space) => numbered(space, 200)));
  const reads: string[][] = [];
  const ask = async (request: Unnumbered) => {
    if (request.type !== "read") return store.ask(request);
    if (request.page === undefined) reads.push([request.key, ...(request.others ?? [])]);
    return { versions: [] };
  };
  expect(await spacesOf(ask as Ask, "spaces/", "app:ann")).toEqual([]);
  expect(reads.flat().filter((key) => key.endsWith("ann"))).toEqual(
    spaces.map((space) => `${space}members/app:ann`),
  );
  expect(reads.length).toBe(2);
  expect(store.reads).toBeLessThan(25 * spaces.length);
});
