import type { Benchmark, Run } from "../benchmark.js";
import { usageOf } from "../load/usage.js";
import { ratio } from "../results/ratio.js";
import { figure } from "../results/table.js";
import { medianOf } from "../statistics.js";
import { allocatedBytes, usedBytes } from "../storage/disk.js";
import { checkServer, firstSyncMs } from "../storage/readers.js";
import { TaskServer } from "../storage/task-server.js";
import { MEMBERS_PER_SPACE, Tasks, TASKS_PER_SPACE } from "../storage/tasks.js";

/** By the title of their row. */
type Figures = Map<string, number | undefined>;

export const growth: Benchmark = {
  name: "growth",
  title: "Twenty times the records",
  method: `The records of \`storage\`, and a server with twenty times as many spaces and users. A \`ratio per record\` above 1 means that a cost grows faster than the data. The server is killed right after the last edit. The device runs in Node, keeps its copy in memory, and syncs ${figure(MEMBERS_PER_SPACE * TASKS_PER_SPACE)} records in both cases. The backup is restored after the data folder is deleted, and then checked.`,
  runsOnlyIfNamed: true,
  run: async (run) => {
    const { quick, records = quick ? 600 : 2_000_000 } = run.settings;
    const perSpace = quick ? 10 : TASKS_PER_SPACE;
    const few = new Tasks(records / 20, perSpace);
    const many = new Tasks(records, perSpace);
    const ofFew = await measure(run, few);
    const ofMany = await measure(run, many);
    const rows = [...ofFew].map(([title, small]) => {
      const large = ofMany.get(title);
      const scaled = large && (large * few.count) / many.count;
      return [title, ratio([scaled], [small]), ratio([large], [small]), small, large, scaled];
    });
    const sizes = [few, many].map(({ count }) => `${figure(count)} records`);
    const head = ["measure", "ratio per record", "ratio", ...sizes, `the same per ${sizes[0]}`];
    return { head, rows };
  },
};

async function measure(run: Run, tasks: Tasks): Promise<Figures> {
  const { quick, repetitions = quick ? 1 : 3 } = run.settings;
  const figures: Figures = new Map();
  const take = async (title: string, work: () => Promise<number>, rounds = 1): Promise<void> => {
    run.progress(`${figure(tasks.count)} records: ${title}`);
    const results: number[] = [];
    while (results.length < rounds) results.push(await work());
    figures.set(title, medianOf(results));
  };
  const server = await TaskServer.start(run, tasks);
  figures.set("data folder, MB", allocatedBytes(server.dataDir) / 1e6);
  figures.set("memory after the writes, MB", memoryMb(server));

  await server.kill();
  await take("start after kill -9, ms", () => timeOf(() => server.startAgain()));
  const restart = async (): Promise<number> => {
    await server.stop();
    return timeOf(() => server.startAgain());
  };
  await take("start after an orderly stop, ms", restart, repetitions);
  figures.set("memory after a start, MB", memoryMb(server));
  await take("a device's first sync, ms", () => firstSyncMs(server, tasks), repetitions);

  let backup = "";
  const backUp = async (): Promise<void> => {
    backup = await server.backUp("compressed", "--compress");
  };
  await take("compressed backup, ms", () => timeOf(backUp));
  figures.set("compressed backup, MB", allocatedBytes(backup) / 1e6);
  await server.stop();
  figures.set("data without journal and reserve, MB", usedBytes(server.dataDir) / 1e6);
  await server.loseData();
  await take("restore, ms", () => timeOf(() => server.restore(backup)));
  await server.startAgain();
  run.progress("checking the restored records");
  await checkServer(server, tasks);
  await server.loseData();
  return figures;
}

function memoryMb({ pids }: TaskServer): number | undefined {
  const usage = usageOf(pids);
  return usage && usage.memoryBytes / 1e6;
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}
