/**
 * A page in Chromium that runs one file of the folder `page`.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import type { BrowserContext, CDPSession, Page } from "playwright-core";
import { build } from "rolldown";
import type { Settings } from "../command-line.js";
import type { Rounds } from "../statistics.js";

/** The browser does not report shorter tasks. */
export const LONG_TASK_MS = 50;

/** A page is idle when its main thread works for at most a twentieth of this time. */
const IDLE_MS = 200;
const IDLE_WAIT_MS_MAX = 60_000;

const WATCH_TASKS = `
  globalThis.longestTaskMs = 0;
  new PerformanceObserver((tasks) => {
    for (const { duration } of tasks.getEntries()) longestTaskMs = Math.max(longestTaskMs, duration);
  }).observe({ type: "longtask" });`;

/** The longest task of any round, for a table. */
export function longestTaskOf(rounds: Rounds): number | string {
  return Math.max(...rounds.map((ms = 0) => ms)) || `under ${LONG_TASK_MS}`;
}

export interface Bundle {
  /** Of its file in the folder `page`. */
  readonly name: string;
  readonly code: string;
  readonly gzipKB: number;
  /** Where its pages leave CPU profiles. */
  readonly profiles: string | undefined;
}

/** Bundles a library as an app would. For profiles, functions keep their names. */
export async function bundle(name: string, { profile }: Settings): Promise<Bundle> {
  const input = join(import.meta.dirname, `../../page/${name}.ts`);
  const output = { format: "iife", name: "bench", minify: profile === undefined } as const;
  const [{ code }] = (await build({ input, output, platform: "browser", write: false })).output;
  return { name, code, gzipKB: gzipSync(code).length / 1_000, profiles: profile };
}

export class Tab {
  readonly #page: Page;
  readonly #session: CDPSession;
  readonly #bundle: Bundle;

  private constructor(page: Page, session: CDPSession, loaded: Bundle) {
    this.#page = page;
    this.#session = session;
    this.#bundle = loaded;
  }

  /** @param url any page of the library's server, so that both have the same origin */
  static async open(browser: BrowserContext, url: string, loaded: Bundle): Promise<Tab> {
    const page = await browser.newPage();
    const session = await browser.newCDPSession(page);
    await session.send("Performance.enable");
    await page.goto(url);
    const tab = new Tab(page, session, loaded);
    await tab.reload();
    return tab;
  }

  /** Starts over, as when a user opens the app. Only IndexedDB stays. */
  async reload(): Promise<void> {
    await this.#page.reload();
    await this.#page.evaluate(`${this.#bundle.code}; globalThis.device = bench.device; void 0`);
    await this.untilIdle();
    await this.#page.evaluate(WATCH_TASKS);
  }

  /** Calls a method of the `device` that the bundle exports. */
  call<T = number>(method: string, ...args: readonly unknown[]): Promise<T> {
    return this.#page.evaluate(`device.${method}(...${JSON.stringify(args)})`);
  }

  /** The longest task since the reload, or 0 if none took `LONG_TASK_MS`. */
  longestTaskMs(): Promise<number> {
    return this.#page.evaluate("longestTaskMs");
  }

  /** Starts `longestTaskMs` over. */
  async forgetTasks(): Promise<void> {
    await this.#page.evaluate("longestTaskMs = 0");
  }

  /** The CPU time of the main thread so far. Other programs hardly change it. */
  cpuMs(): Promise<number> {
    return this.#metricMs("ThreadTime");
  }

  /** @throws if the page keeps working for a minute */
  async untilIdle(): Promise<void> {
    const deadlineMs = performance.now() + IDLE_WAIT_MS_MAX;
    while (performance.now() < deadlineMs) {
      const beforeMs = await this.#busyMs();
      await delay(IDLE_MS);
      if ((await this.#busyMs()) - beforeMs <= IDLE_MS / 20) return;
    }
    throw new Error(`the page of ${this.#bundle.name} is not idle within a minute`);
  }

  /** The JavaScript heap and the array buffers, after a garbage collection. */
  async memoryBytes(): Promise<number> {
    await this.untilIdle();
    await this.#session.send("HeapProfiler.collectGarbage");
    const { usedSize, backingStorageSize } = await this.#session.send("Runtime.getHeapUsage");
    return usedSize + backingStorageSize;
  }

  /** Runs one step of a benchmark. With `--profile`, the step's last run leaves a CPU profile. */
  async step<T>(name: string, work: () => Promise<T>): Promise<T> {
    const { profiles, name: library } = this.#bundle;
    if (profiles === undefined) return work();
    await this.#session.send("Profiler.enable");
    await this.#session.send("Profiler.start");
    const result = await work();
    const { profile } = await this.#session.send("Profiler.stop");
    await mkdir(profiles, { recursive: true });
    await writeFile(join(profiles, `${library}-${name}.cpuprofile`), JSON.stringify(profile));
    return result;
  }

  #busyMs(): Promise<number> {
    return this.#metricMs("TaskDuration");
  }

  async #metricMs(metric: string): Promise<number> {
    const { metrics } = await this.#session.send("Performance.getMetrics");
    return 1_000 * (metrics.find(({ name }) => name === metric)?.value ?? 0);
  }
}
