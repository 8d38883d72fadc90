import { type ClientRequest } from "@vclock/protocol";
import { partOf } from "@vclock/replica/site";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { partsToFollow, placeOf } from "./place.js";

const range = { count: 8, first: 0, last: 3 };
/** Keys by their part. */
const keys = Array.from({ length: 8 }, (_, part) => {
  for (let i = 0; ; i++) if (partOf(`k${i}`, 8) === part) return `k${i}`;
});
const [here, near, , , there, far] = keys as [string, string, string, string, string, string];
const common = { id: 1, consistency: "one", session: undefined, timeoutMs: 1 } as const;
const value = { tag: 0, bytes: new Uint8Array() };
const write = { ...common, context: undefined, returnVersions: false };

const read = (...[key, ...others]: [string, ...string[]]): ClientRequest => ({
  ...common,
  type: "read",
  key,
  others,
});
const update = (key: string, other: string): ClientRequest => ({
  ...write,
  type: "update",
  key,
  value,
  others: [{ key: other, value, context: undefined, ttlMs: undefined }],
});
const list = (prefix: string): ClientRequest => {
  const page = { after: undefined, limit: 9, conflictsOnly: false };
  return { type: "keys", id: 1, prefix, timeoutMs: 1, ...page };
};

describe("a worker with the parts 0 to 3 of 8", () => {
  it.each([
    ["a key of its own", read(here), "here"],
    ["two of its own", read(here, near), "here"],
    ["a key of part 4", read(there), 4],
    ["a key twice", read(there, there), 4],
    ["keys of parts 4 and 5", read(there, far), "several"],
    ["a key of its own and another", read(here, there), "several"],
    ["an update of its own", { ...write, type: "update", key: here, value }, "here"],
    ["a delete of another", { ...write, type: "delete", key: there }, 4],
    ["a group that it rejects", update(here, there), "here"],
    ["a group that another rejects", update(there, here), 4],
    ["all keys", list(""), "several"],
    ["a prefix", list("user:{7"), "several"],
    ["a prefix with an empty tag", list("{}{a}"), "several"],
    ["its status", { type: "status", id: 1 }, "here"],
  ] as const)("%s", (_, request, place) => {
    expect(placeOf(request, range)).toBe(place);
  });

  it("finds the part of a prefix with a complete tag", () => {
    const text = fc.string({ unit: fc.constantFrom("a", "{", "}", "é"), maxLength: 8 });
    fc.assert(
      fc.property(text, text, (prefix, rest) => {
        const place = placeOf(list(prefix), range);
        if (place === "several") return;
        const part = partOf(prefix + rest, 8);
        expect(place).toBe(part <= 3 ? "here" : part);
      }),
    );
    expect(placeOf(list(`user:{${there}}`), range)).toBe(4);
  });
});

describe("the changes of a device, with the pattern users/*/", () => {
  const patterned = { ...range, patterns: ["users/*/"] };
  const homeIn = (part: number): string => {
    for (let i = 0; ; i++) if (partOf(`users/${i}/`, 8) === part) return `users/${i}/`;
  };
  it.each([
    [[homeIn(0), `spaces/{${near}}/`], [0, 1], "here"],
    [[`${homeIn(4)}app/`, `spaces/{${there}}/`], [4], 4],
    [[homeIn(5), `spaces/{${near}}/`], [1, 5], "several"],
    [[homeIn(0), "users/"], undefined, "several"],
  ])("%j are in the parts %j", ([prefix = "", ...prefixes], parts, place) => {
    const wait = { since: undefined, limit: 9, waitMs: 0, device: { writer: "w", prefixes } };
    const request = { ...common, type: "changes", prefix, ...wait } as const;
    expect(partsToFollow(request, patterned)).toEqual(parts);
    expect(placeOf(request, patterned)).toBe(place);
  });
});

it("a worker with all parts needs no other", () => {
  const all = { count: 8, first: 0, last: 7 };
  for (const request of [list(""), read(here, there)]) expect(placeOf(request, all)).toBe("here");
});
