import type { Settings } from "./command-line.js";
import type { Table } from "./results/table.js";
import type { Workspace } from "./workspace.js";

/** One entry of the table of benchmarks. */
export interface Benchmark {
  /** For the command line. */
  readonly name: string;
  /** What it measures: the heading of its section in RESULTS.md. */
  readonly title: string;
  /** How it measures, and how to read the table. Markdown, for RESULTS.md. */
  readonly method: string;
  /**
   * The heads of the columns that RESULTS.md leaves out. A benchmark that measures another's load
   * again, as its baseline, names its absolute figures here, so that a load has only one figure.
   */
  readonly unpublished?: readonly string[];
  /** It takes too long for a run of all benchmarks. */
  readonly runsOnlyIfNamed?: boolean;
  readonly run: (run: Run) => Promise<Table>;
}

/** What a benchmark gets to work with. */
export interface Run {
  readonly settings: Settings;
  /** Its folder and its processes. Both are gone when the benchmark ends. */
  readonly workspace: Workspace;
  /** Reports the step that starts. */
  readonly progress: (what: string) => void;
}
