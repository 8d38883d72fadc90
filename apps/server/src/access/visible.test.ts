import { VectorClock, VersionVector } from "@vclock/clock";
import type { KeysReply, KeysRequest, TracedEvent, TraceReply } from "@vclock/protocol";
import { checkKey } from "@vclock/protocol";
import { nodeId } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import type { User } from "./user.js";
import { lastKey, narrow, visible, whyDenied } from "./visible.js";

const NOBODY: User = {
  name: "ci",
  read: [],
  write: [],
  list: [],
  watch: [],
  administer: false,
  monitor: false,
};

const keys = (prefix: string, after?: string): KeysRequest => ({
  type: "keys",
  id: 1,
  prefix,
  after,
  limit: 10,
  conflictsOnly: false,
  timeoutMs: 0,
});

const page = (names: readonly string[], after?: string): KeysReply => ({
  type: "keysReply",
  id: 1,
  keys: names.map((key) => ({ key, siblings: 1 })),
  after,
  server: "s1",
});

describe("whyDenied", () => {
  it("names the user, the permission and what the client has sent", () => {
    const read = { type: "read", key: "a b", id: 1 } as never;
    expect(whyDenied(NOBODY, read)).toMatchInlineSnapshot(`"ci has no permission to read "a b""`);
    expect(whyDenied(NOBODY, keys(""))).toMatchInlineSnapshot(
      `"ci has no permission to list keys"`,
    );
    expect(whyDenied(NOBODY, keys("x"))).toMatchInlineSnapshot(
      `"ci has no permission to list keys that start with "x""`,
    );
    expect(whyDenied(NOBODY, { type: "trace" } as never)).toMatchInlineSnapshot(
      `"ci has no permission to administer servers"`,
    );
  });

  it("allows a listing of which the user may see a part", () => {
    const user = { ...NOBODY, list: ["flags/"] };
    expect(["", "fl", "flags/", "flags/x"].map((prefix) => whyDenied(user, keys(prefix)))).toEqual(
      Array.from({ length: 4 }, () => undefined),
    );
    expect(whyDenied(user, keys("flags"))).toBeUndefined();
    expect(whyDenied(user, keys("other"))).toBeDefined();
  });
});

describe("a listing", () => {
  const user = { ...NOBODY, list: ["z/", "b/", "b/within/", "é/", "\u{10000}/"] };
  const parts = ["b/", "z/", "é/", "\u{10000}/"];

  it("goes through the visible parts in the order of their bytes", () => {
    let after: string | undefined;
    const asked: string[] = [];
    do {
      const request = keys("", after);
      asked.push((narrow(user, request) as KeysRequest).prefix);
      const reply = visible(user, request, page([])) as KeysReply;
      after = reply.after;
    } while (after !== undefined);
    expect(asked).toEqual(parts);
  });

  it("continues within a part", () => {
    const request = keys("", "z/5");
    expect(narrow(user, request)).toMatchObject({ prefix: "z/", after: "z/5" });
    expect(visible(user, request, page(["z/6"], "z/6"))).toEqual(page(["z/6"], "z/6"));
    expect(visible(user, request, page(["z/6"]))).toEqual(page(["z/6"], lastKey("z/")));
  });

  it("ends after the last part, wherever the client continues", () => {
    const request = keys("", "\u{10FFFF}");
    expect(narrow(user, request)).toMatchObject({ prefix: "\u{10000}/" });
    expect(visible(user, request, page([]))).toEqual(page([]));
  });

  it("shows nothing if the permissions have changed meanwhile", () => {
    expect(visible(user, keys(""), page(["c"]))).toBeUndefined();
    expect(visible(user, keys(""), page(["b/1"], "c"))).toBeUndefined();
  });
});

it("an error of a listing names no damaged key", () => {
  const reply = { type: "errorReply", code: "store-failed", message: "key 61", server: "s1" };
  const shown = visible(NOBODY, keys(""), reply as never);
  expect(shown).toMatchObject({ code: "store-failed", message: "s1 could not read its disk" });
});

describe("lastKey", () => {
  it.each(["", "a", "ab", "abc", "é", "a".repeat(1024)])(
    "is the last key with a prefix",
    (part) => {
      const last = lastKey(part);
      expect(checkKey(last)).toBe(last);
      expect(Buffer.byteLength(last)).toBe(1024);
      expect(last.startsWith(part)).toBe(true);
      for (const other of [`${part}\u{10FFFF}`, `${part}\uFFFF`, `${part}z`]) {
        expect(Buffer.compare(Buffer.from(other), Buffer.from(last))).toBeLessThan(
          part.length === 1024 ? 2 : 1,
        );
      }
    },
  );
});

describe("a watch", () => {
  const changes = { type: "changes", id: 1, prefix: "" } as never;

  it.each([
    [["flags/"], "flags/"],
    [["flags/a", "flags/b"], "flags/"],
    [["a", "b"], ""],
    // Two characters that start with the same half of a pair.
    [["\u{1F600}", "\u{1F601}"], ""],
  ])("of %j asks for %j", (watch, prefix) => {
    expect(narrow({ ...NOBODY, watch }, changes)).toMatchObject({ prefix });
  });

  it("leaves out the keys in between", () => {
    const clock = VersionVector.empty;
    const changed = (...names: string[]) => names.map((key) => ({ key, versions: [] }));
    const reply = { type: "changesReply", id: 1, next: clock, clock, floor: clock, server: "s1" };
    const user = { ...NOBODY, watch: ["a", "c"] };
    expect(
      visible(user, changes, { ...reply, changes: changed("a1", "b1", "c1") } as never),
    ).toMatchObject({ changes: changed("a1", "c1") });
  });
});

describe("a trace", () => {
  const clock = VectorClock.fromVersionVector(VersionVector.empty.with(nodeId("s1#x"), 1));
  const event = (text: string, fields: TracedEvent["fields"]): TracedEvent => ({
    n: 1,
    clock,
    kind: "sent",
    text,
    fields,
    atMs: 1,
  });

  it("keeps events on other keys, and says only that they happened", () => {
    const user = { ...NOBODY, administer: true, read: ["flags/"] };
    const open = event("send flags/x to s2", [["key", "flags/x"]]);
    const own = event("start", []);
    const secret = event("send secret to s2", [
      ["key", "secret"],
      ["dot", "s1:1"],
      ["peers", "s2"],
    ]);
    const reply = { type: "traceReply", id: 1, events: [open, own, secret] } as unknown;
    const shown = visible(user, { type: "trace" } as never, reply as TraceReply) as TraceReply;
    const hidden = event("sent (no permission to read the key)", [["peers", "s2"]]);
    expect(shown.events).toEqual([open, own, hidden]);
  });
});

it("the checks of a device do not go through all its prefixes for each key", () => {
  const prefixes = Array.from({ length: 100 }, (_, at) => `teams/${at}/`);
  let reads = 0;
  const watch = new Proxy(prefixes, {
    get(target, name) {
      reads += 1;
      return Reflect.get(target, name);
    },
  });
  const user = { ...NOBODY, watch };
  const request = { type: "changes", prefix: "teams/0/", device: { prefixes } } as never;
  const changes = prefixes.map((prefix) => ({ key: `${prefix}k` }));
  const reply = { type: "changesReply", changes: [...changes, { key: "teams/100/k" }] } as never;
  expect(whyDenied(user, request)).toBeUndefined();
  expect(visible(user, request, reply)).toMatchObject({ changes });
  expect(reads).toBeLessThan(10 * prefixes.length);
});
