/** The request channel, against a real server. */
import { ValueTag } from "@vclock/protocol";
import { expect, it } from "vitest";
import { foundationOf, getChannel } from "../src/foundation/index.js";
import { accessFileOf, open, startWorld } from "./support/world.js";

const TERMS = { consistency: "quorum", session: undefined } as const;
const ANYONE = { owner: {} };

const read = (key: string) => ({ type: "read", key, ...TERMS }) as const;

function update(key: string, bytes: number) {
  const value = { tag: ValueTag.bytes, bytes: new Uint8Array(bytes) };
  const write = { type: "update", context: undefined, returnVersions: false } as const;
  return { ...write, ...TERMS, key, value };
}

it("takes several requests at once, up to the largest value", async () => {
  const channel = getChannel(foundationOf((await (await startWorld()).device()).local));
  const invalid = { ...update("b/1", 1), ttlMs: 0.5 };
  await expect(channel.request(invalid, ANYONE)).rejects.toMatchObject({ code: "VC_BAD_REQUEST" });
  const sizes = [1024 * 1024, 1, 300_000];
  await Promise.all(sizes.map((size) => channel.request(update(`b/${size}`, size), ANYONE)));
  const replies = await Promise.all(
    sizes.map((size) => channel.request(read(`b/${size}`), ANYONE)),
  );
  expect(replies.map(({ versions }) => versions[0]?.value.bytes.length)).toEqual(sizes);
  await expect(channel.request(update("b/huge", 2 ** 22), ANYONE)).rejects.toMatchObject({
    code: "VC_TOO_LARGE",
  });
});

it("sends only under the owner's name, and asks for the token before it gives up", async () => {
  const rules = { read: [""], watch: [""], write: ["b/"] };
  const world = await startWorld({ accessFile: await accessFileOf({ ann: rules, bob: rules }) });
  let token = "bob";
  const channel = getChannel(foundationOf((await world.device({ token: () => token })).local));
  const write = (key: string) => channel.request(update(key, 1), { owner: { user: "ann" } });
  await expect(write("b/1")).rejects.toMatchObject({ detail: "other-user" });
  token = "ann";
  await write("b/1");
  await expect(write("c/1")).rejects.toMatchObject({ detail: "no-permission" });
  expect((await (await world.client("ann")).read("b/1")).versions).toMatchObject([{ user: "ann" }]);
});

it("rejects without a server, after an abort, and when the copy closes", async () => {
  const local = await open();
  const codeOf = (signal?: AbortSignal) =>
    getChannel(foundationOf(local))
      .request(read("b/1"), { ...ANYONE, signal })
      .catch(({ code }) => code);
  expect(await codeOf()).toBe("VC_NO_SERVER");
  const caller = new AbortController();
  const codes = [codeOf(caller.signal), codeOf()];
  caller.abort();
  await local.close();
  expect(await Promise.all([...codes, codeOf()])).toEqual(["VC_ABORTED", "VC_CLOSED", "VC_CLOSED"]);
});

it("rejects if it is first used after the copy has closed", async () => {
  const local = await open();
  await local.close();
  const request = getChannel(foundationOf(local)).request(read("b/1"), ANYONE);
  await expect(request).rejects.toMatchObject({ code: "VC_CLOSED" });
});
