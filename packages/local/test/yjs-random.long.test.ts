/**
 * Three users edit one document at random, near their quotas. One of them has two tabs. `SEED=7`
 * runs one seed. A seed fixes the actions, but not the timing of the network.
 */
import { expect, test } from "vitest";
import * as Y from "yjs";
import { type LocalOptions, memoryStorage } from "../src/index.js";
import { changeScratch } from "../src/text/apply.js";
import { line, noteOf, WRITER } from "./support/text.js";
import { accessFileOf, eventually, startWorld } from "./support/world.js";

const STEPS = 120;
const QUOTA_BYTES = 100_000;
/** Some exceed the quota, and the last one needs two keys. */
const PASTE_LENGTHS = [3_000, 10_000, 40_000, 70_000, 120_000, 300_000];
const PASTED = "#";

const { SEED, FULL } = process.env;
const seedCount = FULL === undefined ? 2 : 40;
const seeds = SEED ? [Number(SEED)] : Array.from({ length: seedCount }, (_, at) => at + 1);

type World = Awaited<ReturnType<typeof startWorld>>;
type Tab = Awaited<ReturnType<typeof openTab>>;

/** @param merged gets each edit of the tab at once */
async function openTab(world: World, options: Partial<LocalOptions>, merged: Y.Doc, online = true) {
  const device = await world.device(options, { online });
  const doc = new Y.Doc();
  doc.on("update", (update, _origin, _doc, { local }) => {
    if (local) changeScratch(merged, () => Y.applyUpdate(merged, update));
  });
  return { ...device, ...(await noteOf(device.local, doc)), options };
}

/** Leaves a few characters of each paste. */
function shortenPastes({ text, read }: Tab): void {
  const pastes = [...read().matchAll(new RegExp(`${PASTED}{100,}`, "g"))];
  for (const paste of pastes.reverse()) text.delete(paste.index + 3, paste[0].length - 3);
}

test.each(seeds)("seed %i: a new device shows the merge of all edits", async (seed) => {
  let state = seed;
  const below = (count: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const pick = <T>(items: readonly T[]): T => items[below(items.length)];
  const rules = { ...WRITER, storageBytes: QUOTA_BYTES };
  const accessFile = await accessFileOf({ ann: rules, bob: rules, eve: rules });
  const world = await startWorld({ accessFile });
  const merged = new Y.Doc();
  const users = ["ann", "bob", "eve"].map((token) => ({ token, storage: memoryStorage() }));
  const tabs: Tab[] = [];
  for (const options of [users[0], ...users]) tabs.push(await openTab(world, options, merged));

  const insert = ({ text }: Tab, added: string): void => text.insert(below(text.length + 1), added);
  const rangeIn = ({ text }: Tab, lengthMax: number): [start: number, length: number] => {
    const start = below(text.length);
    return [start, Math.min(1 + below(lengthMax), text.length - start)];
  };
  const linksOf = ({ options }: Tab): Tab["link"][] =>
    tabs.filter((tab) => tab.options === options).map(({ link }) => link);
  const type = (tab: Tab, step: number): void => insert(tab, `<${step}>`);
  const goOnline = (tab: Tab): void => linksOf(tab).forEach((link) => link.set("pass"));
  const goOffline = (tab: Tab): void => linksOf(tab).forEach((link) => link.set("reset"));
  const reload = async (tab: Tab): Promise<void> => {
    await tab.provider.close();
    await tab.local.close();
    tabs[tabs.indexOf(tab)] = await openTab(world, tab.options, merged, below(3) > 0);
  };
  /** At the quota, a sync does not end. */
  const syncBriefly = async (tab: Tab): Promise<void> => {
    goOnline(tab);
    await tab.local.synced({ signal: AbortSignal.timeout(50) }).catch(() => {});
  };
  const actions: ((tab: Tab, step: number) => unknown)[] = [
    type,
    type,
    type,
    (tab, step) => insert(tab, line(`${step}`)),
    (tab) => insert(tab, PASTED.repeat(pick(PASTE_LENGTHS))),
    (tab) => tab.text.delete(...rangeIn(tab, pick([5, 50, 8_000]))),
    (tab) => tab.text.format(...rangeIn(tab, 500), { bold: pick([true, null]) }),
    (tab) => tab.provider.flush(),
    (tab) => pick([goOffline, reload])(tab),
    shortenPastes,
    syncBriefly,
    syncBriefly,
  ];
  for (let step = 0; step < STEPS; step++) await pick(actions)(pick(tabs), step);

  // Without the pastes, the document fits each quota.
  tabs.forEach(shortenPastes);
  tabs.forEach(goOnline);
  const signal = AbortSignal.timeout(40_000);
  for (const { local } of tabs) {
    await local.synced({ signal }).catch((cause: unknown) => {
      throw new Error(`not synced: ${JSON.stringify(local.status)}`, { cause });
    });
    expect(await local.rejected()).toEqual([]);
  }
  const fresh = await openTab(world, { token: "ann" }, merged);
  await eventually(() => {
    for (const { text, provider } of [fresh, ...tabs]) {
      expect(provider.status).toEqual({ error: undefined, skipped: 0 });
      expect(text.toDelta()).toEqual(merged.getText().toDelta());
    }
  });
});
