/**
 * Runs benchmarks, prints their tables, and keeps them when the user wants that.
 */
import { readFile, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import type { Benchmark } from "./benchmark.js";
import { BENCHMARKS } from "./benchmarks.js";
import { load } from "./benchmarks/load.js";
import { help, parseCommandLine, UsageError, type Settings } from "./command-line.js";
import { conditions } from "./results/machine.js";
import { updateResults, type Result } from "./results/results-file.js";
import { formatPlain } from "./results/table.js";
import { Workspace } from "./workspace.js";

const RESULTS = resolve(import.meta.dirname, "../RESULTS.md");

const NOTE = "bench/README.md and bench/RESULTS.md explain the rows and columns.";
const QUICK_NOTE = "With --quick, the figures show only that it works. Do not compare them.";

/** Where the command writes. */
export interface Output {
  readonly print: (text: string) => void;
  /** Reports the step that starts. */
  readonly progress: (what: string) => void;
}

/**
 * Carries out a command line.
 *
 * @throws UsageError, the reason of the signal, or what made a benchmark fail
 */
export async function run(
  args: readonly string[],
  { print, progress }: Output,
  signal: AbortSignal,
): Promise<void> {
  const { names, settings } = parseCommandLine(args);
  if (settings.help) return print(help([...BENCHMARKS, load]));
  if (settings.quick && settings.write) throw new UsageError("--write does not work with --quick.");
  const benchmarks = chosen(names);
  const results: Result[] = [];
  const save = async (): Promise<void> => {
    if (settings.json !== undefined) await writeFile(settings.json, toJson(results));
  };
  // A path that cannot be written fails now, and not after minutes.
  await save();
  for (const benchmark of benchmarks) {
    const result = await measure(benchmark, settings, progress, signal);
    results.push(result);
    await save();
    const notes = [...(result.table.notes ?? []), settings.quick ? QUICK_NOTE : NOTE];
    print(`\n${benchmark.title}\n\n${formatPlain(result.table)}\n\n${notes.join("\n")}\n`);
    if (settings.write) {
      await writeFile(RESULTS, updateResults(await readFile(RESULTS, "utf8"), BENCHMARKS, result));
    }
  }
}

function chosen(names: readonly string[]): readonly Benchmark[] {
  const known = [...BENCHMARKS, load];
  const unknown = names.find((name) => !known.some((benchmark) => benchmark.name === name));
  if (unknown !== undefined) {
    const all = known.map(({ name }) => name).join(", ");
    throw new UsageError(`Unknown benchmark "${unknown}". Use some of ${all}.`);
  }
  if (names.length === 0) return BENCHMARKS.filter(({ runsOnlyIfNamed }) => !runsOnlyIfNamed);
  return known.filter(({ name }) => names.includes(name));
}

async function measure(
  benchmark: Benchmark,
  settings: Settings,
  progress: Output["progress"],
  signal: AbortSignal,
): Promise<Result> {
  const options = { parent: settings.dir, profiles: settings.profile, signal };
  return Workspace.use(options, async (workspace) => ({
    benchmark,
    conditions: await conditions(workspace.directory),
    table: await benchmark.run({
      settings,
      workspace,
      progress: (what) => progress(`${benchmark.name}: ${what}`),
    }),
  }));
}

function toJson(results: readonly Result[]): string {
  const plain = results.map(({ benchmark: { name, title }, conditions, table }) => {
    return { name, title, ...conditions, ...table };
  });
  return `${JSON.stringify(plain, null, 2)}\n`;
}
