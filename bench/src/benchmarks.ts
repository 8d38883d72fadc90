/**
 * The table of benchmarks, in the order of RESULTS.md. `npm run bench` runs them all.
 */
import type { Benchmark } from "./benchmark.js";
import { catchUp } from "./benchmarks/catch-up.js";
import { checker } from "./benchmarks/checker.js";
import { clocks, clockTypes } from "./benchmarks/clocks.js";
import { disk } from "./benchmarks/disk.js";
import { logReaders } from "./benchmarks/log-readers.js";
import { logs } from "./benchmarks/logs.js";
import { newWorker } from "./benchmarks/new-worker.js";
import { protection, tracing } from "./benchmarks/overhead.js";
import { scaling } from "./benchmarks/scaling.js";
import { siteSpeed } from "./benchmarks/site-speed.js";
import { sites } from "./benchmarks/sites.js";
import { startup } from "./benchmarks/startup.js";
import { pipelined, single, systems } from "./benchmarks/systems.js";
import { ycsb } from "./benchmarks/ycsb.js";

export const BENCHMARKS: readonly Benchmark[] = [
  systems,
  single,
  pipelined,
  ycsb,
  disk,
  scaling,
  catchUp,
  siteSpeed,
  sites,
  logReaders,
  newWorker,
  tracing,
  protection,
  startup,
  clocks,
  clockTypes,
  checker,
  logs,
];
