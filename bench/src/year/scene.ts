/** What the cases of the benchmark `year` share: the server, the browser and the way to measure. */
import type { BrowserContext } from "playwright-core";
import type { Run } from "../benchmark.js";
import { inRounds } from "../browser/rounds.js";
import { bundle, type Tab } from "../browser/tab.js";
import { RemoteTab } from "../network/remote-tab.js";
import type { Cell } from "../results/table.js";
import type { Rounds } from "../statistics.js";
import { Firm } from "./firm.js";
import type { Account, Project } from "./inspections.js";
import type { Sizes } from "./projects.js";

const ROUNDS = 3;

/** Measures some rows of the table. */
export type Case = (scene: Scene) => Promise<Cell[][]>;

export type Figures = Readonly<Record<string, number>>;

export interface Side {
  readonly title: string;
  /** @param name new in each round */
  readonly measure: (name: string) => Promise<Figures>;
}

/** The figure of this name, in each round. */
export type Measured = (name: string) => Rounds;

/** A copy in the browser that has all of its account. */
export interface Copy {
  readonly name: string;
  readonly account: Account;
  readonly spaces: number;
}

export class Scene {
  #whole: Promise<Copy> | undefined;

  private constructor(
    readonly run: Run,
    readonly sizes: Sizes,
    readonly firm: Firm,
    readonly browser: BrowserContext,
    readonly device: RemoteTab,
  ) {}

  static async start(run: Run, sizes: Sizes, browser: BrowserContext): Promise<Scene> {
    const firm = await Firm.start(run.workspace, sizes);
    const code = await bundle("year-vclock", run.settings);
    return new Scene(run, sizes, firm, browser, await RemoteTab.open(browser, firm.url, code));
  }

  /** The spaces of the account that is a year old. */
  get allProjects(): Project[] {
    const { open, large, others } = this.firm.projects;
    return [open, large, ...others];
  }

  wholeCopy(): Promise<Copy> {
    this.#whole ??= this.download("whole", this.allProjects);
    return this.#whole;
  }

  async download(name: string, projects: readonly Project[]): Promise<Copy> {
    this.run.progress(`preparing the copy "${name}"`);
    const copy = { name, account: await this.firm.addAccount(projects), spaces: projects.length };
    await this.reopen(copy);
    await this.device.reset();
    return copy;
  }

  /** Opens a copy, and waits until it is synced and the page is idle. */
  async reopen({ name, account, spaces }: Copy): Promise<void> {
    const { tab } = this.device;
    await tab.call("open", name, account);
    await tab.call("synced", spaces);
    await tab.untilIdle();
  }

  /** Opens a copy, and shows all records of the open space. @returns the milliseconds */
  show(name: string, account: Account): Promise<number> {
    const { prefix, findings, comments } = this.firm.projects.open;
    return this.device.tab.call("show", name, account, prefix, findings.length, comments.length);
  }

  /** Removes the open copy from the browser, and reloads the page. */
  async discard(): Promise<void> {
    await this.device.tab.call("destroy");
    await this.device.tab.reload();
  }

  /** @returns the figures of the first side, and those of the second if there is one */
  async compare(...sides: readonly Side[]): Promise<[Measured, Measured]> {
    const all = await inRounds(this.run, sides, ROUNDS, (side, name) => side.measure(name));
    const of = (side: number) => (name: string) => all[side]?.map((each) => each[name]) ?? [];
    return [of(0), of(1)];
  }

  async close(): Promise<void> {
    await Promise.all([this.device.link.close(), this.firm.close()]);
  }
}

/** Runs a step that times itself, and adds the CPU time of the main thread. */
export function withCpu(
  tab: Tab,
  step: string,
  work: () => Promise<number>,
): Promise<{ readonly ms: number; readonly cpuMs: number }> {
  return tab.step(step, async () => {
    const beforeMs = await tab.cpuMs();
    const ms = await work();
    return { ms, cpuMs: (await tab.cpuMs()) - beforeMs };
  });
}
