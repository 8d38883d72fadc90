import { type RecordVersion, valueOfVersion } from "@vclock/protocol/internal";
import { expect, test } from "vitest";
import { mergedVersions } from "./parts.js";

function version(user: string, atMs: number, value: unknown): RecordVersion {
  return { type: "value", value, user, writtenAt: new Date(atMs) } as RecordVersion;
}

test.each([
  { insertedAtMs: 10, order: ["ann:2", "bob:1"] },
  { insertedAtMs: 25, order: ["bob:1", "ann:2"] },
])("a replaced nested value has the time of the insert that keeps it: %o", (given) => {
  // Ann has changed the priority, and later the size. Each edit wrote the original again.
  const versions = mergedVersions({
    name: "details",
    kind: "fields",
    original: [version("ann", 30, { priority: 1, size: 1 })],
    parts: new Map([
      [
        "priority",
        [version("ann", 20, { value: 2, was: [1] }), version("bob", given.insertedAtMs, "base")],
      ],
      ["size", [version("ann", 30, { value: 2, was: [1] })]],
    ]),
  });
  const values = versions.map((each) => valueOfVersion(each) as { priority: number });
  expect(versions.map(({ user }, i) => `${user}:${values[i]?.priority}`)).toEqual(given.order);
});

test("many inserts of one id give a replaced value one version for each insert", () => {
  const users = Array.from({ length: 60 }, (_, i) => `user${i}`);
  const bases = users.map((user) => version(user, 10, "base"));
  const versions = mergedVersions({
    name: "details",
    kind: "fields",
    original: users.map((user) => version(user, 10, { priority: 1 })),
    parts: new Map([["priority", [version("ann", 20, { value: 2, was: [1] }), ...bases]]]),
  });
  expect(versions.map(({ user }) => user)).toEqual(["ann", ...users]);
});
