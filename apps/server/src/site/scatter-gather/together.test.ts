import { VersionVector } from "@vclock/clock";
import { type ChangesRequest, type KeysRequest, partOf, type ReadRequest } from "@vclock/protocol";
import fc from "fast-check";
import { expect, it, vi } from "vitest";
import { clockAt, eu, FakeSite, PARTS, type Write } from "../../../test/support/fake-site.js";
import { changesTogether } from "./changes-together.js";
import { listTogether } from "./pages.js";
import { readTogether } from "./read-together.js";
import { type Asked, type Post, Workers } from "../workers.js";

const names = ["a", "b", "c", "d", "e", "f", "g", "h", "m", "\uFFFF", "🙂"].map(
  (letter) => `k${letter}`,
);
const key = fc.constantFrom(...names);
const writes = fc.array(fc.record<Write>({ key, isDelete: fc.boolean() }), { maxLength: 40 });
const starts = fc.subarray([1, 2, 3, 4, 5, 6, 7]).map((others) => [0].concat(others));
/** @param seed decides what happens between the questions */
const run = fc.record({
  writes,
  starts,
  laterStarts: starts,
  later: writes,
  seed: fc.integer({ min: 1, max: 2 ** 31 - 2 }),
});

type Run = typeof run extends fc.Arbitrary<infer T> ? T : never;

/** A site where some writes are made while the workers are asked, and other workers take over. */
function siteOf({ writes: first, starts: ranges, laterStarts, later, seed }: Run): FakeSite {
  let state = seed;
  const random = (): number => (state = (state * 48_271) % (2 ** 31 - 1)) / (2 ** 31 - 1);
  const site = new FakeSite(ranges, random);
  site.log.push(...first);
  const left = [...later];
  site.between = () => {
    if (random() < 0.5) site.log.push(...left.splice(0, 1));
    if (random() < 0.1) site.start(laterStarts);
  };
  return site;
}

function asking<R>(request: R): Asked & { readonly request: R } {
  const { signal } = new AbortController();
  return { request, untilMs: performance.now() + 5_000, signal } as never;
}

const read: ReadRequest = {
  type: "read",
  id: 1,
  key: "ka",
  others: ["kb", "km", "k🙂"],
  consistency: "one",
  session: undefined,
  timeoutMs: 1,
};
const list: KeysRequest = {
  type: "keys",
  id: 1,
  prefix: "",
  after: undefined,
  limit: 5,
  conflictsOnly: false,
  timeoutMs: 1,
};

it("a read of several workers shows their state at one clock", async () => {
  const property = fc.asyncProperty(run, async (any) => {
    const site = siteOf(any);
    const { clock, versions, others } = await readTogether(site.asker, asking(read));
    const shown = [{ key: "ka", versions }, ...(others ?? [])];
    const asked = ["ka", ...(read.others ?? [])];
    expect(shown).toEqual(asked.map((name) => site.stateOf(name, clock.get(eu))));
  });
  await fc.assert(property);
});

it("a read asks this worker once for the keys of all its parts", async () => {
  const asked: object[] = [];
  const askOwn = (request: object) => new Promise<never>(() => asked.push({ request }));
  const range = { count: PARTS, first: 0, last: PARTS - 1 };
  const post = new FakeSite([0]);
  const workers = new Workers({ name: "w1", range, askOwn, post, isServing: () => true });
  void readTogether(workers, asking(read));
  expect(asked).toMatchObject([{ request: { key: "ka", others: read.others } }]);
});

it("a follower's own part gets its user, and an old worker no pattern", () => {
  const users: unknown[] = [];
  const sent: string[] = [];
  const workers = new Workers({
    name: "w1",
    range: { count: PARTS, first: 0, last: 0 },
    askOwn: (_request, _signal, _at, from) => new Promise(() => users.push(from?.user)),
    post: { ask: (_part, bytes) => new Promise(() => sent.push(Buffer.from(bytes).toString())) },
    isServing: () => true,
    hasStrictWorker: () => true,
  });
  const terms = { id: 1, since: undefined, session: undefined, limit: 1, waitMs: 0, timeoutMs: 99 };
  const request = {
    type: "changes",
    prefix: "p/",
    pattern: "p/*/items/",
    unmerged: false,
  } as const;
  for (const part of [0, 1])
    void workers.ask(part, { ...asking({ ...request, ...terms }), user: "app:ann" });
  expect(users).toEqual(["app:ann"]);
  expect(sent).toEqual([expect.not.stringContaining("items")]);
});

it("a page of values is a part of their state at one clock", async () => {
  const property = fc.asyncProperty(run, async (any) => {
    const site = siteOf(any);
    const { asker } = site;
    let after: string | undefined = undefined;
    do {
      const page = { after, limit: 5 };
      const reply = await readTogether(
        asker,
        asking({ ...read, key: "k", others: undefined, page }),
      );
      const position = reply.clock.get(eu);
      const isShown = (name: string): boolean =>
        (after === undefined || order(name, after) > 0) &&
        (reply.after === undefined || order(name, reply.after) <= 0);
      const expected = site.keysAt(position, isShown);
      expect(reply.others).toEqual(expected.map((name) => site.stateOf(name, position)));
      after = reply.after;
    } while (after !== undefined);
  });
  await fc.assert(property);
});

it("a listing has all keys in order, each once", async () => {
  const property = fc.asyncProperty(run, async (any) => {
    const site = siteOf({ ...any, later: [] });
    site.start(any.starts, site.log.length);
    site.between = () => site.start(any.laterStarts, site.log.length);
    const { asker } = site;
    const found: string[] = [];
    let after: string | undefined = undefined;
    do {
      const reply = await listTogether(asker, asking({ ...list, after }));
      found.push(...reply.keys.map((entry) => entry.key));
      after = reply.after;
    } while (after !== undefined);
    expect(found).toEqual(site.keysAt(site.log.length));
  });
  await fc.assert(property);
});

it("a reader of changes gets all of them, and no clock covers what it has not seen", async () => {
  const property = fc.asyncProperty(run, async (any) => {
    const site = siteOf(any);
    const { asker } = site;
    const seen = new Map<string, number>();
    let since = VersionVector.empty;
    let session: VersionVector | undefined = undefined;
    for (let isDone = false; !isDone;) {
      const request: ChangesRequest = {
        type: "changes",
        id: 1,
        prefix: "",
        since,
        session,
        limit: 4,
        waitMs: 0,
        timeoutMs: 1,
      };
      const { changes, next, clock } = await changesTogether(asker, asking(request));
      for (const { key: name, versions } of changes) {
        const shown = versions[0]?.dot.counter ?? 0;
        const covered = site.stateOf(name, clock.get(eu)).versions[0]?.dot.counter ?? 0;
        if (shown > 0) expect(shown).toBeGreaterThanOrEqual(covered);
        seen.set(name, shown);
      }
      expect(next.dominates(since)).toBe(true);
      [since, session] = [next, clock];
      isDone = next.get(eu) === site.log.length;
    }
    const live = [...seen].filter(([, counter]) => counter > 0);
    const expected = site.keysAt(site.log.length);
    expect(new Map(live)).toEqual(
      new Map(
        expected.map((name) => [
          name,
          site.stateOf(name, site.log.length).versions[0]?.dot.counter,
        ]),
      ),
    );
  });
  await fc.assert(property);
});

it("a reader that begins now is told nothing of the past", async () => {
  const site = new FakeSite([0, 4], () => 0.999);
  site.log.push({ key: "a", isDelete: false });
  const request: ChangesRequest = {
    type: "changes",
    id: 1,
    prefix: "",
    since: undefined,
    session: undefined,
    limit: 4,
    waitMs: 50,
    unmerged: false,
    timeoutMs: 1,
  };
  const reply = await changesTogether(site.asker, asking(request));
  const clock = clockAt(1);
  expect(reply).toMatchObject({ changes: [], next: clock, clock, unmerged: false });
});

it("a device gets the changes of its prefixes while a worker without them is down", async () => {
  const site = new FakeSite([0, 1, 2, 3, 4, 5, 6, 7], () => 0.999);
  const [prefix, other] = ["{a}", "{b}"];
  const needed = new Set([prefix, other].map((each) => partOf(each, PARTS)));
  site.workers = site.workers.filter(({ first }) => needed.has(first));
  site.log.push({ key: "{a}1", isDelete: false }, { key: "{b}1", isDelete: false });
  const request: ChangesRequest = {
    type: "changes",
    id: 1,
    prefix,
    device: { writer: "w", prefixes: [other] },
    since: VersionVector.empty,
    session: undefined,
    limit: 4,
    waitMs: 0,
    timeoutMs: 1,
  };
  const { changes } = await changesTogether(site.asker, asking(request));
  expect(site.workers).toHaveLength(2);
  expect(changes.map((change) => change.key).toSorted()).toEqual(["{a}1", "{b}1"]);
});

it("a change ends the other waits, and costs each of these workers one more request", async () => {
  const site = new FakeSite([0, 4], () => 0.999);
  const { asker } = site;
  await asker.askAll(asking(list));
  site.log.push({ key: names.find((name) => partOf(name, PARTS) < 4) ?? "", isDelete: false });
  const ask = vi.spyOn<Post, "ask">(site, "ask");
  const position = { since: VersionVector.empty, session: undefined };
  const terms = { id: 1, prefix: "", limit: 4, waitMs: 24_000, timeoutMs: 1 };
  const request: ChangesRequest = { type: "changes", ...terms, ...position };
  const reply = await changesTogether(asker, asking(request));
  expect(reply).toMatchObject({ changes: [{}], next: clockAt(1) });
  const sent = ask.mock.calls.map(([part, , { signal }]) => [part, signal?.aborted]);
  expect(sent).toEqual([
    [0, true],
    [4, true],
    [4, undefined],
  ]);
});

function order(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
