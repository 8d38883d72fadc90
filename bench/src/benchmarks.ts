/**
 * The table of benchmarks, in the order of RESULTS.md.
 */
import type { Benchmark } from "./benchmark.js";
import { accounts } from "./benchmarks/accounts.js";
import { browser } from "./benchmarks/browser.js";
import { catchUp } from "./benchmarks/catch-up.js";
import { day } from "./benchmarks/day.js";
import { devices } from "./benchmarks/devices.js";
import { growth } from "./benchmarks/growth.js";
import { increments } from "./benchmarks/increments.js";
import { largeStore } from "./benchmarks/large-store.js";
import { network } from "./benchmarks/network.js";
import { records } from "./benchmarks/records.js";
import { removals } from "./benchmarks/removals.js";
import { restart } from "./benchmarks/restart.js";
import { scaling } from "./benchmarks/scaling.js";
import { sites } from "./benchmarks/sites.js";
import { slowDisk } from "./benchmarks/slow-disk.js";
import { spaces } from "./benchmarks/spaces.js";
import { storage } from "./benchmarks/storage.js";
import { systems } from "./benchmarks/systems.js";
import { workers } from "./benchmarks/workers.js";
import { year } from "./benchmarks/year.js";

export const BENCHMARKS: readonly Benchmark[] = [
  systems,
  increments,
  largeStore,
  storage,
  growth,
  slowDisk,
  scaling,
  catchUp,
  restart,
  sites,
  spaces,
  removals,
  day,
  accounts,
  devices,
  workers,
  network,
  browser,
  records,
  year,
];
