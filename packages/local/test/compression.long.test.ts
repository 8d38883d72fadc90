/** What a first sync downloads, with and without compression. */
import { randomUUID } from "node:crypto";
import { describe, expect, it } from "vitest";
import { MessageSizer } from "../src/device/network/message-sizer.js";
import { contentOf, deviceOf } from "./support/device.js";
import { clientOf, SETUPS } from "./support/servers.js";
import { startWorld } from "./support/world.js";

const PREFIX = `a/${randomUUID()}/${randomUUID()}/cards/`;
const CARDS = Array.from({ length: 500 }, (_, order) => ({
  id: randomUUID().slice(0, 20),
  title: `Card ${order} of the board with the name ${order % 7}`,
  column: ["backlog", "next", "doing"][order % 3],
  assignee: `user-${order % 100}`,
  order,
  done: order % 2 === 0,
}));
const JSON_BYTES = JSON.stringify(CARDS).length;

/** @returns the bytes of the download */
async function firstSync(ports: readonly number[]): Promise<number> {
  const client = await clientOf(ports);
  const store = ({ id, ...fields }: (typeof CARDS)[0]): Promise<unknown> =>
    client.updateMany(
      Object.entries(fields).map(([name, value]) => [`${PREFIX}{${id}}/${name}`, value]),
    );
  await Promise.all(CARDS.map(store));
  const { local, sync, measure } = await deviceOf(ports);
  const { bytesDown } = await measure(sync);
  expect(await contentOf(local)).toEqual(await contentOf(client));
  return bytesDown;
}

describe.each(SETUPS)("in $name", ({ start }) => {
  it("a first sync of records downloads less than their JSON", async () => {
    expect(await firstSync((await start()).ports)).toBeLessThan(0.75 * JSON_BYTES);
  });
});

it("a server with `compression: false` sends every key in full", async () => {
  const { port } = await startWorld({ compression: false });
  expect(await firstSync([port])).toBeGreaterThan(5 * CARDS.length * PREFIX.length);
});

it.each([
  ["grows if the link would carry it uncompressed, too", 100, 2],
  ["stays if it was fast only because of its compression", 500, 1],
  ["shrinks if it was slow", 4_000, 0.5],
])("the size of a compressed page %s", (_, tookMs, factor) => {
  const sizer = new MessageSizer(1 << 20);
  const { bytes } = sizer;
  sizer.carried(bytes / 8, tookMs);
  expect(sizer.bytes).toBe(factor * bytes);
});
