/** What the benchmark `records` does with vclock. Times are in milliseconds. */
import { type Local, openLocal } from "@vclock/local";
import { collection, type LocalCollection, type StoredRecord } from "@vclock/local/records";
import { idOf, SCHEMA, type Todo } from "../src/browser/todos.js";
import type { Seat } from "../src/network/board-server.js";
import { expectCount, meanTimeOf, timeOf } from "./measuring.js";

let local: Local;
let todos: LocalCollection<Todo>;
let shown: readonly StoredRecord<Todo>[] = [];

async function open(name: string, prefix: string, token?: string): Promise<void> {
  local = await openLocal({ name, servers: `ws://${location.host}`, token, prefixes: [prefix] });
  todos = collection(local, prefix, { schema: SCHEMA });
}

export const device: object = {
  firstSync: (name: string, prefix: string) =>
    timeOf(() => open(name, prefix).then(() => local.synced())),
  open: (name: string, prefix: string, limit: number) =>
    timeOf(async () => {
      await open(name, prefix);
      expectCount(await Array.fromAsync(todos.list({ limit })), limit);
    }),
  synced: () => local.synced(),
  /** Edits records that are spread evenly over all `records`. */
  edit: (count: number, records: number) =>
    meanTimeOf(count, (at) =>
      todos.update(idOf(Math.floor((at * records) / count)), { order: Math.random() }),
    ),
  /** Subscribes to many keys at once, as the rows of a list do. @returns the time for each */
  async subscribe(count: number, records: number) {
    const firstCall = async (at: number): Promise<void> => {
      const key = `${todos.prefix}{${idOf(Math.floor((at * records) / count))}}/title`;
      expectCount(await new Promise((resolve) => local.subscribe(key, resolve)), 1);
    };
    const all = () => Promise.all(Array.from({ length: count }, (_, at) => firstCall(at)));
    return (await timeOf(all)) / count;
  },
  /** Subscribes to all cards of a board, and keeps them. */
  async showCards(name: string, { space, token }: Seat, count: number) {
    await open(name, space, token);
    todos = collection(local, `${space}cards/`, { schema: SCHEMA });
    await new Promise<void>((resolve) =>
      todos.subscribe((records) => {
        shown = records;
        if (records.length === count) resolve();
      }),
    );
    await local.synced();
  },
  /** Edits every `step`th record of the subscription. */
  async editShown(step: number) {
    const edited = shown.filter((_, at) => at % step === 0);
    await Promise.all(edited.map((record) => todos.update(record, { order: Math.random() })));
    await local.synced();
  },
  close: () => local.close(),
};
