/** What the benchmark `network` does with vclock. Times are in milliseconds. */
import { type Local, type LocalOptions, openLocal } from "@vclock/local";
import { type FileRef, openFiles } from "@vclock/local/files";
import { collection, type LocalCollection } from "@vclock/local/records";
import { syncDoc } from "@vclock/local/yjs";
import { Doc } from "yjs";
import { anySchema } from "../src/browser/todos.js";
import type { Seat } from "../src/network/board-server.js";
import type { Card } from "../src/network/cards.js";
import { expectCount, timeOf } from "./measuring.js";
import { read, type } from "./typing.js";

/** `getRandomValues` fills no more at once. */
const RANDOM_BYTES_MAX = 65_536;

const doc = new Doc();
let local: Local;
let space: string;
let cards: LocalCollection<Card>;
let saved: FileRef[];

async function open(name: string, seat: Pick<LocalOptions, "token"> & Pick<Seat, "space">) {
  const servers = `ws://${location.host}`;
  space = seat.space;
  local = await openLocal({ name, servers, token: seat.token, prefixes: [space] });
  cards = collection(local, `${space}cards/`, { schema: anySchema<Card>() });
}

/** The time until the server has what `work` has changed. */
function timeToSync(work: () => Promise<unknown>): Promise<number> {
  return timeOf(() => work().then(() => local.synced()));
}

function randomBytes(length: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(length);
  for (let at = 0; at < length; at += RANDOM_BYTES_MAX)
    crypto.getRandomValues(bytes.subarray(at, at + RANDOM_BYTES_MAX));
  return bytes;
}

export const device: object = {
  open: (name: string, seat: Seat) => timeToSync(() => open(name, seat)),
  firstSync: (name: string, seat: Seat, count: number) =>
    timeOf(async () => {
      await open(name, seat);
      await local.synced();
      expectCount(await Array.fromAsync(cards.list()), count);
    }),
  reopen: (name: string, seat: Seat, id: string) =>
    timeToSync(async () => {
      await open(name, seat);
      await cards.update(id, { order: Math.random() });
    }),
  async editOffline(name: string, seat: Seat, count: number) {
    // A device that waits for its token does not connect.
    await open(name, { ...seat, token: () => new Promise(() => {}) });
    for (let at = 0; at < count; at++) {
      await local.update(`${space}values/${at}`, at);
      await local.counter(`${space}counters/${at}`).add();
    }
    await local.close();
  },
  writeValues(count: number, bytes: number) {
    const write = (at: number) => local.update(`${space}values/${at}`, randomBytes(bytes));
    return timeToSync(() => Promise.all(Array.from({ length: count }, (_, at) => write(at))));
  },
  insert: (all: readonly Card[]) =>
    timeToSync(() => Promise.all(all.map((card) => cards.insert(card)))),
  upload(count: number, bytes: number) {
    const files = openFiles(local);
    const prefix = space.replace(/\/$/, "+files/");
    const blobs = Array.from({ length: count }, () => new Blob([randomBytes(bytes)]));
    return timeOf(async () => {
      saved = await Promise.all(blobs.map((blob) => files.save(prefix, blob)));
      await files.synced();
      expectCount(files.pending, 0);
    });
  },
  saved: () => saved,
  download: (refs: readonly FileRef[]) =>
    timeOf(async () => {
      const files = openFiles(local);
      const states = await Promise.all(refs.map((ref) => files.get(ref)));
      const ready = states.filter((state) => state.type === "ready");
      expectCount(ready, refs.length);
    }),
  async openText(name: string, seat: Seat) {
    await open(name, seat);
    await syncDoc(local, `${space}note/`, doc).loaded;
    await local.synced();
  },
  type: (count: number) => type(doc, count),
  read: (count: number) => read(doc, count),
  close: () => local.close(),
};
