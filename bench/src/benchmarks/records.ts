import { collection } from "@vclock/local/records";
import { connect } from "@vclock/sdk";
import type { Benchmark } from "../benchmark.js";
import { withChromium } from "../browser/chromium.js";
import { startInMemory } from "../browser/libraries.js";
import { inRounds } from "../browser/rounds.js";
import { bundle, LONG_TASK_MS, longestTaskOf, Tab } from "../browser/tab.js";
import { KEYS_PER_RECORD, SCHEMA, todoOf } from "../browser/todos.js";
import { BoardServer } from "../network/board-server.js";
import { cardsOf } from "../network/cards.js";
import { alone, compared } from "../results/rows.js";
import { type Cell, figure } from "../results/table.js";
import { medianOf, type Rounds } from "../statistics.js";
import { isWanted } from "../systems/start.js";
import { packageVersion, TIMEOUT_MS } from "../systems/system.js";
import type { Cluster } from "../systems/vclock.js";

const LARGE_KEYS = 100_000;
const SMALL_KEYS = 1_000;
const SHOWN = 50;
const EDITS = 50;
const SUBSCRIPTIONS = 200;
const ROUNDS = 5;
const RECORDS_AT_ONCE = 200;
/** The memory is also measured after edits of one in so many records. */
const EDITED_ONE_IN = 20;

/** Times in milliseconds, unless the name says otherwise. Dexie has only `open`. */
type Figures = Partial<
  Record<"open" | "openTask" | "firstSync" | "firstSyncTask" | "edit" | "subscribeUs", number>
>;

interface Side {
  readonly title: string;
  readonly measure: (name: string) => Promise<Figures>;
}

export const records: Benchmark = {
  name: "records",
  title: "Many records in a browser",
  method: `A collection of \`@vclock/local/records\`, in Chromium with a profile on disk. A record has an id and four more fields, and so ${KEYS_PER_RECORD} keys. The page has no UI framework, and the server keeps its data in memory. Dexie has the same records, and does not sync. A ratio is vclock's figure divided by the other figure of its row.

- **Opening** starts in a reloaded page, and ends when the app has the first ${SHOWN} records in an array.
- **The longest task** on the main thread is the longest of any round, until the copy is synced and the page is idle. Chromium reports only tasks of ${LONG_TASK_MS} ms or more.
- **An edit** changes one field, and ends when it is on disk. **A subscription** to one key ends with the listener's first call. ${SUBSCRIPTIONS} start at once, and the figure is their time divided by ${SUBSCRIPTIONS}.
- **Memory** is the growth of the JavaScript heap and of array buffers, after a garbage collection, while a subscription shows the whole collection. It is measured once, with as many records of six fields, in a space whose owner has a UUID.`,
  run: (run) =>
    withChromium(run.workspace, async (launch) => {
      const { settings, workspace, progress } = run;
      const keys = settings.keys ?? (settings.quick ? 2 * SMALL_KEYS : LARGE_KEYS);
      const hasDexie = isWanted(settings, "dexie");
      const { cluster, url } = await startInMemory(workspace);
      const browser = await launch();
      const openTab = async (name: string) => Tab.open(browser, url, await bundle(name, settings));
      progress("writing the records");
      const tab = await openTab("vclock-records");
      const sides = [
        await vclockSide(tab, cluster, "large", recordsIn(keys)),
        await vclockSide(tab, cluster, "small", recordsIn(SMALL_KEYS)),
      ];
      if (hasDexie) sides.push(await dexieSide(await openTab("dexie"), recordsIn(keys)));
      const measured = await inRounds(run, sides, ROUNDS, (side, name) => side.measure(name));
      progress("measuring the memory");
      const boards = await BoardServer.start(workspace, { dataDir: null });
      const boardTab = await Tab.open(
        browser,
        boards.url,
        await bundle("vclock-records", settings),
      );
      const memory = await memoryRows(boardTab, boards, recordsIn(keys));
      return {
        head: ["measure", "compared with", "ratio", `vclock, ${figure(keys)} keys`, "the other"],
        labels: 2,
        rows: [...rowsOf(measured), ...memory],
        notes: hasDexie ? [`dexie ${packageVersion("dexie")}`] : [],
      };
    }),
};

function recordsIn(keys: number): number {
  return Math.ceil(keys / KEYS_PER_RECORD);
}

function rowsOf([large = [], small = [], dexie = []]: readonly Figures[][]): Cell[][] {
  const of = (rounds: readonly Figures[], name: keyof Figures): Rounds =>
    rounds.map((figures) => figures[name]);
  const against = (title: string, name: keyof Figures, other: string, rounds: Figures[]) =>
    compared(title, of(large, name), other, of(rounds, name));
  const longest = (name: keyof Figures): Cell => longestTaskOf(of(large, name));
  const fewKeys = `${figure(SMALL_KEYS)} keys`;
  return [
    against(`opening the copy and showing ${SHOWN} records, ms`, "open", "Dexie", dexie),
    alone("longest task while opening, ms", longest("openTask")),
    alone("first sync, ms", medianOf(of(large, "firstSync"))),
    alone("longest task of the first sync, ms", longest("firstSyncTask")),
    against("an edit, ms", "edit", fewKeys, small),
    against("a subscription to one key, µs", "subscribeUs", fewKeys, small),
  ];
}

async function memoryRows(tab: Tab, server: BoardServer, count: number): Promise<Cell[][]> {
  const { owner } = await server.addBoard(cardsOf(count));
  const emptyBytes = await tab.memoryBytes();
  const row = async (title: string): Promise<Cell[]> =>
    alone(`${title}, KB`, ((await tab.memoryBytes()) - emptyBytes) / count / 1_000);
  await tab.call("showCards", "memory", owner, count);
  const synced = await row("memory for each subscribed record, after the first sync");
  await tab.call("close");
  await tab.reload();
  await tab.call("showCards", "memory", owner, count);
  const opened = await row("the same after opening the copy");
  await tab.call("editShown", EDITED_ONE_IN);
  const edited = await row(`the same after editing one record in ${EDITED_ONE_IN}`);
  await tab.call("close");
  return [synced, opened, edited];
}

/** Writes a collection of `count` records to the server. */
async function vclockSide(tab: Tab, cluster: Cluster, size: string, count: number): Promise<Side> {
  const prefix = `${size}/`;
  await insertTodos(cluster, prefix, count);
  /** A step that also covers the work that it leaves behind. */
  const step = (method: string, ...args: readonly unknown[]): Promise<number> =>
    tab.step(`${size}-${method}`, async () => {
      const timeMs = await tab.call(method, ...args);
      await tab.call("synced");
      await tab.untilIdle();
      return timeMs;
    });
  const measure = async (name: string): Promise<Figures> => {
    await tab.reload();
    const firstSync = await step("firstSync", size + name, prefix);
    const firstSyncTask = await tab.longestTaskMs();
    await tab.call("close");
    await tab.reload();
    const open = await step("open", size + name, prefix, Math.min(SHOWN, count));
    const openTask = await tab.longestTaskMs();
    const edit = await step("edit", EDITS, count);
    const subscribeUs = 1_000 * (await step("subscribe", SUBSCRIPTIONS, count));
    await tab.call("close");
    return { firstSync, firstSyncTask, open, openTask, edit, subscribeUs };
  };
  return { title: `vclock, ${size}`, measure };
}

async function insertTodos({ addresses }: Cluster, prefix: string, count: number): Promise<void> {
  const client = await connect({ servers: addresses, timeoutMs: TIMEOUT_MS });
  const todos = collection(client, prefix, { schema: SCHEMA });
  const left = Array.from({ length: count }, (_, at) => todoOf(at));
  while (left.length > 0)
    await Promise.all(left.splice(0, RECORDS_AT_ONCE).map((todo) => todos.insert(todo)));
  await client.close();
}

async function dexieSide(tab: Tab, count: number): Promise<Side> {
  await tab.call("fill", count);
  await tab.call("close");
  const measure = async (): Promise<Figures> => {
    await tab.reload();
    const open = await tab.step("open", () => tab.call("open", Math.min(SHOWN, count)));
    await tab.call("close");
    return { open };
  };
  return { title: "Dexie", measure };
}
