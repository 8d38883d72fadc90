import type { Benchmark } from "../benchmark.js";
import { disturbances, measureInTurns, over, serversCpuUs } from "../load/in-turns.js";
import { STANDARD_LOAD } from "../load/workload.js";
import { medianRatio } from "../statistics.js";
import { LogReaders } from "../systems/log-readers.js";
import { withSites } from "../systems/site.js";

const READERS = [1, 10, 100];
const PARTS = 128;

export const logReaders: Benchmark = {
  name: "log-readers",
  title: "Readers of a site's log",
  method: `What a log costs its three NATS servers. Each reader gets the entries of its share of the keys, as a worker does, and also appends them. There is nothing else: no store, no requests of clients.`,
  run: withSites(async (run, sites) => {
    const all: LogReaders[] = [];
    try {
      const cases = [];
      for (const count of READERS) {
        const site = `r${count}`;
        await sites.create(site, PARTS);
        const readers = await LogReaders.open(sites.nats.servers, site, PARTS, count);
        all.push(readers);
        const load = { ...STANDARD_LOAD, readShare: 0 };
        const { connect } = readers;
        cases.push({ title: `${count} readers`, count, connect, load, servers: sites.pids });
      }
      const measured = await measureInTurns(run, cases, 2);
      const [alone] = measured;
      return {
        head: ["readers", "NATS' CPU µs an entry", "to one reader"],
        rows: measured.map((row) => [
          row.of.count,
          over(row, serversCpuUs),
          medianRatio(row.turns, alone?.turns ?? [], serversCpuUs),
        ]),
        notes: disturbances(measured),
      };
    } finally {
      await Promise.all(all.map((readers) => readers.close()));
    }
  }),
};
