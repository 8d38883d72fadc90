/** The cases of the benchmark `year` that read a copy which is synced. */
import { bundle, longestTaskOf, Tab } from "../browser/tab.js";
import { alone, compared } from "../results/rows.js";
import { figure } from "../results/table.js";
import { medianOf } from "../statistics.js";
import { isWanted } from "../systems/start.js";
import type { Project, Question } from "./inspections.js";
import { FINDINGS_PER_INSPECTION, roomOf, ROOMS } from "./projects.js";
import { type Case, type Copy, type Figures, type Scene, type Side, withCpu } from "./scene.js";

const SORTED = 50;
export const LISTS = 20;
const QUESTIONS = 5;
const EDITS = 20;

/** Questions of one kind, each with as many results. */
interface Quiz {
  readonly title: string;
  readonly questions: readonly Question[];
  readonly results: number;
}

export const queries: Case = async (scene) => {
  const { large } = scene.firm.projects;
  const quizzes = quizzesOf(large);
  const sides = [await vclockSide(scene, quizzes)];
  if (isWanted(scene.run.settings, "dexie")) sides.push(await dexieSide(scene, quizzes));
  const [ours, dexie] = await scene.compare(...sides);
  return [
    ...quizzes.flatMap(({ title }) => [
      compared(`${title}, ms`, ours(title), "Dexie", dexie(title)),
      alone(`${title}, CPU ms`, medianOf(ours(`${title} CPU`))),
    ]),
    compared("the first query, ms", ours("first"), "Dexie's toArray", dexie("first")),
    alone("the first query, CPU ms", medianOf(ours("firstCpu"))),
    alone("longest task of the first query, ms", longestTaskOf(ours("firstTask"))),
  ];
};

export const edits: Case = async (scene) => {
  const { open, large, small } = scene.firm.projects;
  const [many, few] = await scene.compare(
    editSide(scene, await scene.wholeCopy(), large),
    editSide(scene, await scene.download("few", [open, small]), small),
  );
  const title = `an edit until ${LISTS} live queries show it`;
  const other = `${figure(scene.sizes.few)} records`;
  return [
    compared(`${title}, ms`, many("ms"), other, few("ms")),
    compared(`${title}, CPU ms`, many("cpuMs"), other, few("cpuMs")),
  ];
};

function quizzesOf({ findings }: Project): [search: Quiz, ...others: Quiz[]] {
  const some = (make: (at: number) => Question): Question[] =>
    Array.from({ length: QUESTIONS }, (_, at) => make(at));
  const inspectionAt = (at: number): string =>
    findings[Math.floor((at * findings.length) / QUESTIONS)]?.inspection as string;
  return [
    {
      title: "a search",
      questions: some((at) => ({ type: "search", text: roomOf(at) })),
      results: findings.length / ROOMS,
    },
    {
      title: "the children of one record",
      questions: some((at) => ({ type: "children", inspection: inspectionAt(at) })),
      results: FINDINGS_PER_INSPECTION,
    },
    {
      title: `${SORTED} records in order`,
      questions: some(() => ({ type: "sorted", limit: SORTED })),
      results: SORTED,
    },
  ];
}

async function askAll(tab: Tab, space: string, quizzes: readonly Quiz[]): Promise<Figures> {
  const figures: Record<string, number> = {};
  for (const { title, questions, results } of quizzes) {
    const ask = (): Promise<number> => tab.call("ask", space, questions, results);
    const { ms, cpuMs } = await withCpu(tab, `${questions[0]?.type}`, ask);
    figures[title] = ms;
    figures[`${title} CPU`] = cpuMs / questions.length;
  }
  return figures;
}

async function vclockSide(scene: Scene, quizzes: readonly [Quiz, ...Quiz[]]): Promise<Side> {
  const copy = await scene.wholeCopy();
  const { tab } = scene.device;
  const { prefix } = scene.firm.projects.large;
  const [{ questions, results }] = quizzes;
  const measure = async (): Promise<Figures> => {
    await scene.reopen(copy);
    await tab.forgetTasks();
    const first = await withCpu(tab, "first-query", () =>
      tab.call("ask", prefix, questions.slice(0, 1), results),
    );
    await tab.untilIdle();
    const firstTask = await tab.longestTaskMs();
    const later = await askAll(tab, prefix, quizzes);
    await scene.device.reset();
    return { ...later, first: first.ms, firstCpu: first.cpuMs, firstTask };
  };
  return { title: "queries, vclock", measure };
}

async function dexieSide(scene: Scene, quizzes: readonly Quiz[]): Promise<Side> {
  const { run, browser, firm } = scene;
  const { prefix, findings } = firm.projects.large;
  run.progress("filling Dexie");
  const tab = await Tab.open(browser, firm.url, await bundle("year-dexie", run.settings));
  for (const project of scene.allProjects) await tab.call("fill", project);
  const measure = async (): Promise<Figures> => {
    await tab.call("close");
    await tab.reload();
    await tab.call("open");
    const first = await tab.call("readAll", prefix, findings.length);
    return { ...(await askAll(tab, prefix, quizzes)), first };
  };
  return { title: "queries, Dexie", measure };
}

function editSide(scene: Scene, copy: Copy, { prefix, findings }: Project): Side {
  const { tab } = scene.device;
  const measure = async (): Promise<Figures> => {
    await scene.reopen(copy);
    await tab.step(`${copy.name}-lists`, () => tab.call("openLists", prefix, findings[0], LISTS));
    await tab.untilIdle();
    const { ms, cpuMs } = await withCpu(tab, `${copy.name}-edit`, () => tab.call("edit", EDITS));
    await tab.call("synced", copy.spaces);
    await scene.device.reset();
    return { ms, cpuMs: cpuMs / EDITS };
  };
  return { title: `edits, ${copy.name}`, measure };
}
