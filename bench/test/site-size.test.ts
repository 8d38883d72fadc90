/**
 * The tables of "Size a site" follow from RESULTS.md. `vitest run test/site-size -u` writes them.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { EDITS_PER_SECOND, FULL, workers } from "../src/benchmarks/workers.js";
import { formatMarkdown, type Table } from "../src/results/table.js";
import { sectionsOf, tableOf } from "./support/markdown.js";

const PAGE = join(import.meta.dirname, "../../docs/operate/site-size.md");
const USERS = [10_000, 100_000, 1_000_000];
const ONLINE_SHARE = 0.1;
const WORKER_CORES_MAX = 0.5;
/** An entry and a mark. */
const MESSAGES_PER_EDIT = 2;

/** The cores that the benchmark's load takes on a site with so many workers. */
interface Cores {
  readonly count: number;
  readonly busiest: number;
  readonly all: number;
  readonly nats: number;
}

it("the manual sizes a site by the results of the benchmark", async () => {
  const measured = readCores();
  const tables = [measuredTable(measured), calculatedTable(measured)];
  const page = readFileSync(PAGE, "utf8").replaceAll(
    /(?:^\|.*\n)+/gm,
    () => `${formatMarkdown(tables.shift() as Table)}\n`,
  );
  await expect(page).toMatchFileSnapshot(PAGE);
});

function readCores(): Cores[] {
  const section = sectionsOf("bench/RESULTS.md").find((each) => each.startsWith(workers.title));
  const [head = [], ...rows] = tableOf(section ?? "");
  const numberIn = (row: readonly string[] | undefined, column: string): number =>
    Number(row?.[head.indexOf(column)]?.replaceAll(",", ""));
  const edits = rows.filter(([load]) => load === "synced edit");
  const idle = rows.filter(([load]) => load === "idle device");
  return edits.map((edit, at) => {
    const coresIn = (column: string): number =>
      (EDITS_PER_SECOND * numberIn(edit, column) + FULL.devices * numberIn(idle[at], column)) / 1e6;
    const count = numberIn(edit, "workers");
    const [busiest, all, nats] = ["busiest worker", "all workers", "NATS"].map(coresIn);
    return { count, busiest, all, nats } as Cores;
  });
}

function measuredTable(measured: readonly Cores[]): Table {
  const rows = measured.map(({ count, busiest, all, nats }, at) => {
    const fewer = measured[at - 1];
    return [count, busiest, all, fewer && (all - fewer.all) / (count - fewer.count), nats];
  });
  return { head: ["workers", "busiest worker", "all workers", "each added worker", "NATS"], rows };
}

function calculatedTable(measured: readonly Cores[]): Table {
  const largest = measured.at(-1) as Cores;
  const rows = USERS.map((users) => {
    const devices = users * ONLINE_SHARE;
    const scale = devices / FULL.devices;
    const fits = (cores: number): boolean => scale * cores <= WORKER_CORES_MAX;
    const site = measured.find(({ busiest }) => fits(busiest)) ?? largest;
    let { count } = site;
    while (!fits((site.busiest * site.count) / count)) count *= 2;
    const edits = scale * EDITS_PER_SECOND;
    const deliveries = MESSAGES_PER_EDIT * edits * count;
    return [users, devices, edits, count, scale * site.all, scale * site.nats, deliveries];
  });
  const load = ["users", "devices online", "edits per second"];
  return {
    head: [...load, "workers", "their cores", "NATS' cores", "deliveries per second"],
    rows,
  };
}
