/** What the benchmark `network` measures. Each case gives some rows of its table. */
import { setTimeout as delay } from "node:timers/promises";
import { median } from "../statistics.js";
import { figure } from "../results/table.js";
import type { Board, BoardServer } from "./board-server.js";
import { beside } from "./bystander.js";
import { type Card, cardsOf } from "./cards.js";
import { type RemoteTab, ROUND_TRIP_MS } from "./remote-tab.js";

export const FULL = {
  cards: 5_000,
  pictures: 30,
  fileKB: 5_000,
  offline: 200,
  uploadKB: 1_000,
  inserts: 2_000,
  idleMs: 20_000,
  keystrokes: 40,
};

export const QUICK: Sizes = {
  cards: 20,
  pictures: 2,
  fileKB: 300,
  offline: 2,
  uploadKB: 10,
  inserts: 2,
  idleMs: 1,
  keystrokes: 2,
};

export type Sizes = typeof FULL;

/** Two devices of one library. */
export interface Pair {
  readonly writer: RemoteTab;
  readonly reader: RemoteTab;
  /** The host and HTTP port of its server. */
  readonly host: string;
  /** Gives its server a new board. */
  readonly addBoard: (cards?: readonly Card[]) => Promise<Board>;
}

/** Measures one round. @returns the figures, by the titles of their rows */
export type Measure = (round: string) => Promise<Record<string, number>>;

const PICTURE_KB = 20;
/** A second run with this much longer round trips shows how many an operation waits for. */
const EXTRA_MS = 1_000;

export async function firstSync({ reader, addBoard }: Pair, sizes: Sizes): Promise<Measure> {
  const { member } = await addBoard(cardsOf(sizes.cards));
  return async (round) => {
    const { ms, downloadKB } = await reader.measure("firstSync", round, member, sizes.cards);
    await reader.reset();
    return {
      [`first sync of ${figure(sizes.cards)} records, ms`]: ms,
      "its download, KB": downloadKB,
    };
  };
}

export async function typing({ writer, reader, addBoard }: Pair, sizes: Sizes): Promise<Measure> {
  return async (round) => {
    const { owner, member } = await addBoard();
    await writer.tab.call("openText", round, owner);
    await reader.tab.call("openText", round, member);
    const [shownAt, typedAt] = await Promise.all([
      reader.tab.call<number[]>("read", sizes.keystrokes),
      writer.tab.call<number[]>("type", sizes.keystrokes),
    ]);
    await Promise.all([writer.reset(), reader.reset()]);
    const delays = typedAt.map((ms, at) => (shownAt[at] as number) - ms);
    return { "steady typing, until the other device shows it, ms": median(delays) };
  };
}

export async function files({ writer, reader, addBoard }: Pair, sizes: Sizes): Promise<Measure> {
  const transfer = async (round: string, what: string, count: number, sizeKB: number) => {
    const { owner, member } = await addBoard();
    await writer.tab.call("open", `${round}-${count}`, owner);
    const up = await writer.measure("upload", count, 1_000 * sizeKB);
    const saved = await writer.tab.call<unknown>("saved");
    await reader.tab.call("open", `${round}-${count}`, member);
    const down = await reader.measure("download", saved);
    await Promise.all([writer.reset(), reader.reset()]);
    return { [`${what}, upload, ms`]: up.ms, [`${what}, download, ms`]: down.ms };
  };
  const { pictures, fileKB } = sizes;
  return async (round) => ({
    ...(await transfer(round, `${pictures} pictures of ${PICTURE_KB} KB`, pictures, PICTURE_KB)),
    ...(await transfer(round, `a file of ${figure(fileKB)} KB`, 1, fileKB)),
  });
}

export async function offline({ writer, addBoard }: Pair, sizes: Sizes): Promise<Measure> {
  return async (round) => {
    const { owner } = await addBoard();
    await writer.tab.call("editOffline", round, owner, sizes.offline);
    const { ms } = await writer.measure("open", round, owner);
    await writer.reset();
    return { [`${sizes.offline} values and ${sizes.offline} increments, made offline, ms`]: ms };
  };
}

export async function echo({ writer, addBoard }: Pair, sizes: Sizes): Promise<Measure> {
  return async (round) => {
    await writer.tab.call("open", round, (await addBoard()).owner);
    const { downloadKB } = await writer.measure("writeValues", sizes.uploadKB, 1_000);
    await writer.reset();
    return {
      [`download caused by writing ${figure(sizes.uploadKB)} values of 1 KB, KB`]: downloadKB,
    };
  };
}

export async function inserts({ writer, host, addBoard }: Pair, sizes: Sizes): Promise<Measure> {
  return async (round) => {
    await writer.tab.call("open", round, (await addBoard()).owner);
    const other = (await addBoard()).owner;
    const cards = cardsOf(sizes.inserts);
    const busy = await beside(host, other, () => writer.measure("insert", cards));
    await writer.reset();
    const idle = await beside(host, other, () => delay(sizes.idleMs));
    return {
      [`inserting ${figure(sizes.inserts)} records, ms`]: busy.result.ms,
      "another user's update meanwhile, p99 ms": busy.p99Ms,
      "the same at an idle server, p99 ms": idle.p99Ms,
    };
  };
}

/** @param server must have a disk */
export async function reopen(
  server: BoardServer,
  device: RemoteTab,
  count: number,
): Promise<Measure> {
  const cards = cardsOf(count);
  const name = `reopen-${count}`;
  const { member } = await server.addBoard(cards);
  await device.tab.call("open", name, member);
  await device.tab.untilIdle();
  await device.reset();
  const timeWith = async (roundTripMs: number): Promise<number> => {
    await server.restart();
    device.link.delay(roundTripMs);
    const { ms } = await device.measure("reopen", name, member, cards[0]?.id);
    device.link.delay(ROUND_TRIP_MS);
    await device.reset();
    return ms;
  };
  return async () => {
    const ms = await timeWith(ROUND_TRIP_MS);
    const slowMs = await timeWith(ROUND_TRIP_MS + EXTRA_MS);
    const what = `reopen, edit and sync after a restart, ${figure(count)} records`;
    return { [`${what}, ms`]: ms, [`${what}, round trips`]: Math.round((slowMs - ms) / EXTRA_MS) };
  };
}
