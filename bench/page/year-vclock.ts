/** What the benchmark `year` does with vclock. Times are in milliseconds. */
import { type Local, openLocal } from "@vclock/local";
import { collection, type LocalCollection } from "@vclock/local/records";
import { openSpaces, type Spaces } from "@vclock/local/spaces";
import {
  type Account,
  CommentSchema,
  type Finding,
  FindingSchema,
  mentions,
  type Question,
} from "../src/year/inspections.js";
import { expectCount, meanTimeOf, now, timeOf } from "./measuring.js";

type Query = NonNullable<Parameters<LocalCollection<Omit<Finding, "id">>["subscribe"]>[1]>;

let local: Local;
let spaces: Spaces;
let arrival: Promise<number>;
let editAndShow: (at: number) => Promise<unknown>;

const findingsIn = (space: string) =>
  collection(local, `${space}findings/`, { schema: FindingSchema });
const commentsIn = (space: string) =>
  collection(local, `${space}comments/`, { schema: CommentSchema });
const currentSpaces = (): number => spaces.all.filter(({ state }) => state === "current").length;

async function open(name: string, { subject, token, sync }: Account): Promise<void> {
  const own = `users/${subject}/`;
  local = await openLocal({ name, servers: `ws://${location.host}`, token, prefixes: [own] });
  spaces = await openSpaces(local, { list: `${own}spaces/`, sync });
}

function untilSpaces(isDone: () => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => void (isDone() && resolve(stop()));
    const stop = spaces.subscribe(check);
    check();
  });
}

function untilListed(space: string): Promise<void> {
  return untilSpaces(() => spaces.all.some(({ prefix }) => prefix === space));
}

/** The subscription stays, as that of a screen does. */
function untilShown(
  records: { subscribe(listener: (shown: readonly unknown[]) => void): unknown },
  count: number,
): Promise<void> {
  return new Promise((resolve) => records.subscribe((all) => all.length === count && resolve()));
}

function queryOf(question: Question): Query {
  if (question.type === "search") return { where: (each) => mentions(each, question.text) };
  if (question.type === "sorted") return { orderBy: "due", limit: question.limit };
  return { where: (each) => each.inspection === question.inspection };
}

/** Four kinds of lists take turns. Each shows `finding`, which is the oldest, after an edit. */
function listShowing(finding: Finding, at: number): Query {
  const limit = 30 + at;
  const latest = { orderBy: "updatedAt", reverse: true, limit } as const;
  const kinds: Query[] = [
    latest,
    { ...latest, where: (each) => each.status === finding.status },
    { where: (each) => each.inspection === finding.inspection },
    { where: (each) => mentions(each, finding.title.slice(0, 3)), limit },
  ];
  return kinds[at % kinds.length] as Query;
}

export const device: object = {
  open: (name: string, account: Account) => timeOf(() => open(name, account)),
  /** Opens the copy, and shows all records of one space. */
  show: (name: string, account: Account, space: string, findings: number, comments: number) =>
    timeOf(async () => {
      await open(name, account);
      await untilListed(space);
      await Promise.all([
        untilShown(findingsIn(space), findings),
        untilShown(commentsIn(space), comments),
      ]);
    }),
  synced: (count: number) =>
    timeOf(() => untilSpaces(() => currentSpaces() === count).then(() => local.synced())),
  currentSpaces,
  async openSpaces(prefixes: readonly string[]) {
    for (const prefix of prefixes) await spaces.open(prefix);
  },
  expectOff: (count: number) => expectCount(spaces.off, count),
  /** @returns the mean time of a question */
  ask: (space: string, questions: readonly Question[], results: number) =>
    meanTimeOf(questions.length, async (at) => {
      const query = queryOf(questions[at] as Question);
      expectCount(await Array.fromAsync(findingsIn(space).list(query)), results);
    }),
  async openLists(space: string, finding: Finding, count: number) {
    const findings = findingsIn(space);
    let awaited = { updatedAt: 0, lists: new Set<number>(), resolve: (): void => {} };
    const openList = (at: number): Promise<void> =>
      new Promise((resolve) => {
        const listener: Parameters<typeof findings.subscribe>[0] = (shown, isComplete) => {
          if (isComplete) resolve();
          if (shown.some(({ updatedAt }) => updatedAt === awaited.updatedAt)) awaited.lists.add(at);
          if (awaited.lists.size === count) awaited.resolve();
        };
        findings.subscribe(listener, listShowing(finding, at));
      });
    await Promise.all(Array.from({ length: count }, (_, at) => openList(at)));
    editAndShow = (at) => {
      // Later than the whole year, and than each earlier edit.
      const updatedAt = 2 * Date.now() + at;
      const shown = new Promise<void>((resolve) => {
        awaited = { updatedAt, lists: new Set(), resolve };
      });
      return Promise.all([shown, findings.update(finding.id, { updatedAt })]);
    };
  },
  /** @returns the mean time until all lists of `openLists` show an edit */
  edit: (count: number) => meanTimeOf(count, editAndShow),
  expectTitle(space: string, id: string, title: string) {
    arrival = new Promise((resolve) => {
      findingsIn(space).subscribe(([shown]) => shown?.title === title && resolve(now()), { id });
    });
  },
  /** @returns when the expected title reached the listener */
  arrival: () => arrival,
  destroy: () => local.destroy({ force: true }),
  close: () => local.close(),
};
