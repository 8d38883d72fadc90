/** What the benchmark `year` does with Dexie. Times are in milliseconds. */
import { Dexie } from "dexie";
import { type Finding, mentions, type Project, type Question } from "../src/year/inspections.js";
import { expectCount, meanTimeOf, timeOf } from "./measuring.js";

const database = new Dexie("year");
database.version(1).stores({
  findings: "id, space, [space+inspection], [space+due]",
  comments: "id, [space+finding]",
});
const findings = database.table<Finding>("findings");

async function answer(space: string, question: Question): Promise<Finding[]> {
  if (question.type === "children")
    return findings.where({ space, inspection: question.inspection }).toArray();
  if (question.type === "search") {
    // Dexie's own `filter` walks a cursor, which is slower than reading all records at once.
    const all = await findings.where({ space }).toArray();
    return all.filter((each) => mentions(each, question.text));
  }
  const byDue = findings.where("[space+due]").between([space, Dexie.minKey], [space, Dexie.maxKey]);
  return byDue.limit(question.limit).toArray();
}

export const device: object = {
  async fill(project: Project) {
    const withSpace = (record: object): object => ({ ...record, space: project.prefix });
    for (const table of ["findings", "comments"] as const)
      await database.table(table).bulkAdd(project[table].map(withSpace));
  },
  open: () => database.open().then(() => undefined),
  readAll: (space: string, count: number) =>
    timeOf(async () => expectCount(await findings.where({ space }).toArray(), count)),
  ask: (space: string, questions: readonly Question[], results: number) =>
    meanTimeOf(questions.length, async (at) =>
      expectCount(await answer(space, questions[at] as Question), results),
    ),
  close: () => database.close(),
};
