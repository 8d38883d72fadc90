/** A page of keys with values never shows a part of an atomic update. */
import { describe, expect, it } from "vitest";
import type { RunningServer } from "../src/start-server.js";
import { TestAccess } from "./support/access.js";
import { startMember } from "./support/cluster.js";
import { alone, ask } from "./support/http.js";
import { hasNats, skipped, TestSite } from "./support/site.js";

interface Entry {
  readonly key: string;
  readonly versions: readonly { readonly value: number }[];
  readonly context: string;
}

const TEXT = { "content-type": "text/plain" };
/** The keys with one tag are in one part of a site, so they can change atomically. */
const TAGS = ["{a}", "{b}", "{c}", "{d}"];
const KEYS = 20;
const PAGES = 6;

/**
 * Sets all keys of a tag to one number.
 * @param moves also replaces a key that is named after the number
 */
async function write(server: RunningServer, tag: string, n: number, moves: boolean): Promise<void> {
  const names = Array.from({ length: KEYS }, (_, i) => `${tag}${i}`);
  if (moves) names.push(`${tag}moved-${n}`);
  const operations = [
    ...names.map((key) => ({ method: "PUT", key, value: n })),
    { method: "DELETE", key: `${tag}moved-${n - 1}` },
  ];
  const body = JSON.stringify({ atomic: true, operations });
  expect((await ask(server, "/v1/batch", {}, "POST", body)).status).toBe(200);
}

async function expectWholeUpdates(server: RunningServer, query: string, moves = true) {
  for (const tag of TAGS) await write(server, tag, 0, moves);
  const done = new AbortController();
  const writers = TAGS.map(async (tag) => {
    for (let n = 1; !done.signal.aborted; n++) await write(server, tag, n, moves);
  });
  const seen = new Set<number | undefined>();
  try {
    for (let page = 0; page < PAGES || seen.size < 5; page++) {
      const { body } = await ask(server, `/v1/keys?values=true&limit=1000${query}`);
      expect(body).toMatchObject({ after: null });
      const entries: readonly Entry[] = body.keys;
      expect(entries.map(({ key }) => key)).toEqual(entries.map(({ key }) => key).toSorted());
      for (const tag of TAGS) {
        const own = entries.filter(({ key }) => key.startsWith(tag));
        const values = own.map(({ versions }) => versions[0]?.value);
        expect(values).toEqual(Array.from({ length: KEYS + Number(moves) }, () => values[0]));
        seen.add(values[0]);
      }
    }
  } finally {
    done.abort();
    await Promise.all(writers);
  }
}

/** Lists with limits, conflicts, and a user who may list two ranges and read one. */
async function expectSameKeysAsWithoutValues(start: (file: string) => Promise<RunningServer>) {
  const access = await TestAccess.of({
    all: { write: [""] },
    some: { list: ["a/", "c/"], read: ["c/"] },
  });
  const server = await start(access.path);
  const as = (user: string) => ({ ...TEXT, authorization: `Bearer ${access.token(user)}` });
  for (const key of ["a/1", "a/2", "a/2", "b/1", "b/1", "c/1", "c/2", "c/2", "c/3", "c/3", "d"]) {
    await ask(server, `/v1/keys/${key}`, { ...as("all"), "vclock-context": "none" }, "PUT", "v");
  }
  const list = async (query: string): Promise<string[]> => {
    const found: string[] = [];
    for (let after: string | null = ""; after !== null;) {
      const path = `/v1/keys?values=true&limit=1&${query}${after && `&after=${encodeURIComponent(after)}`}`;
      const { body } = await ask(server, path, as("some"));
      expect(body.keys.length).toBeLessThanOrEqual(1);
      for (const { key, siblings, versions } of body.keys)
        found.push(`${key} ${siblings} ${versions?.length ?? "-"}`);
      after = body.after;
    }
    return found;
  };
  expect(await list("prefix=")).toEqual(["a/1 1 -", "a/2 2 -", "c/1 1 1", "c/2 2 2", "c/3 2 2"]);
  expect(await list("conflicts=true")).toEqual(["a/2 2 -", "c/2 2 2", "c/3 2 2"]);
  expect((await ask(server, "/v1/keys?values=true&prefix=b/", as("some"))).status).toBe(403);
}

describe("at a server", () => {
  it("a page has whole updates", async () => expectWholeUpdates(await alone(), ""));

  it("so has a level of the tree", async () =>
    expectWholeUpdates(await alone(), "&delimiters=/", false));

  it("limits, conflicts and permissions apply", () =>
    expectSameKeysAsWithoutValues((accessFile) => alone({ accessFile })));
});

describe.skipIf(!hasNats)(`at a worker${skipped}`, () => {
  async function worker(more: { accessFile?: string } = {}): Promise<RunningServer> {
    const site = await TestSite.start();
    await site.worker("w2", "2/2");
    const server = await startMember("w1", { ...(await site.options("w1", "1/2")), ...more });
    await server.untilServing();
    return server;
  }

  it("a page has whole updates, and each context replaces what it shows", async () => {
    const server = await worker();
    await expectWholeUpdates(server, "");
    const { body } = await ask(server, "/v1/keys?values=true&limit=1000");
    const operations = body.keys.map(({ key, context }: Entry) => {
      return { method: "DELETE", key, context };
    });
    await ask(server, "/v1/batch", {}, "POST", JSON.stringify({ operations }));
    await expect.poll(async () => (await ask(server, "/v1/keys")).body.keys).toEqual([]);
  });

  it("limits, conflicts and permissions apply", () =>
    expectSameKeysAsWithoutValues((accessFile) => worker({ accessFile })));
});
