/**
 * Closes a copy at many moments of each operation of `Local`, files and spaces. No call hangs, an
 * error has a code, and a change that has resolved is there after the next opening. Vitest fails
 * the run for an unhandled rejection.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate as nextTask, setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { type FileRef, type Files, openFiles } from "../src/files.js";
import { type DeviceStorage, type Local, memoryStorage } from "../src/index.js";
import { diskStorage } from "../src/node.js";
import { openSpaces, type Space, type Spaces } from "../src/spaces.js";
import { startIssuer } from "./support/issuer.js";
import { all, open as openCopy, startWorld, temporaryFolder } from "./support/world.js";

const IS_FULL = process.env["FULL"] !== undefined;
const OWN = "users/ann/app/";
const FILES = "users/ann/app+files/";
const KEY = `${OWN}key`;
const LIST = { list: `${OWN}spaces/` };
/** A call that is still open this long after `close` has resolved counts as hanging. */
const HANG_MS = 5_000;

interface App {
  readonly local: Local;
  readonly files: Files;
  readonly spaces: Spaces;
}

/** What the app has before the operation. */
interface Scene extends App {
  readonly file: FileRef;
  readonly remoteFile: FileRef;
  /** Ann owns it, and Bob is a member. */
  readonly space: Space;
  /** Of Bob's space. */
  readonly link: string;
  /** Of a pending change, if the device is offline. */
  readonly id: number;
}

/** The check runs on the reopened copy if the operation has resolved. */
type Case = readonly [run: (scene: Scene) => unknown, check?: (app: App, result: any) => unknown];

const hasValue = (value: unknown) => async (app: App) =>
  expect(await app.local.get(KEY)).toBe(value);
const roleOfBob = ({ spaces }: App, { prefix }: Space) =>
  spaces.all.find((each) => each.prefix === prefix)?.members.get("app:bob");
const isListed = ({ spaces }: App, { prefix }: Space) =>
  spaces.all.some((each) => each.prefix === prefix);

const CASES: Record<string, Case> = {
  read: [({ local }) => local.get(KEY)],
  entries: [({ local }) => all(local.entries(OWN))],
  subscribe: [({ local }) => local.subscribe(OWN, () => {})],
  update: [({ local }) => local.update(KEY, 7), hasValue(7)],
  delete: [({ local }) => local.delete(KEY), hasValue(undefined)],
  counter: [({ local }) => local.counter(KEY).add(2), hasValue(3)],
  "set.add": [
    ({ local }) => local.set(`${OWN}set`).add("x"),
    async ({ local }) => expect(await local.set(`${OWN}set`).has("x")).toBe(true),
  ],
  "map.delete": [({ local }) => local.map(`${OWN}map`).delete("x")],
  lists: [({ local }) => Promise.all([local.pending(), local.rejected(), local.lost()])],
  resend: [({ local }) => local.resend()],
  discard: [({ local, id }) => local.discard(id)],
  follow: [
    ({ local }) => local.follow("users/ann/more/"),
    ({ local }) => expect(local.prefixes.has("users/ann/more/")).toBe(true),
  ],
  unfollow: [({ local, space }) => local.unfollow(space.prefix)],
  synced: [({ local }) => local.synced()],
  close: [({ local }) => local.close()],
  destroy: [({ local }) => local.destroy({ force: true }), hasValue(undefined)],
  "files.save": [
    ({ files }) => files.save(FILES, new Blob(["new"])),
    async ({ files }, file) => expect((await files.get(file)).type).toBe("ready"),
  ],
  "files.get": [({ files, remoteFile }) => files.get(remoteFile)],
  "files.watch": [({ files, remoteFile }) => files.watch(remoteFile, () => {})],
  "files.delete": [
    ({ files, file }) => files.delete(file).then(() => file),
    async ({ files }, file) => expect((await files.get(file)).type).not.toBe("ready"),
  ],
  "files.retry": [({ files, file }) => files.retry(file)],
  "files.discard": [({ files, file }) => files.discard(file)],
  "files.synced": [
    ({ files }) => Promise.all([files.save(FILES, new Blob(["x"])), files.synced()]),
  ],
  openSpaces: [({ local }) => openSpaces(local, LIST)],
  "spaces.create": [
    ({ spaces }) => spaces.create(),
    (app, space) => expect(isListed(app, space)).toBe(true),
  ],
  "spaces.join": [
    ({ spaces, link }) => spaces.join(link),
    (app, space) => expect(isListed(app, space)).toBe(true),
  ],
  "space.invite": [
    ({ space }) => space.invite({ role: "reader", url: "https://app.example/" }),
    async ({ spaces }) => expect(await spaces.all[0]?.invitations()).toHaveLength(1),
  ],
  "space.remove": [
    ({ space }) => space.remove("app:bob").then(() => space),
    (app, space) => expect(roleOfBob(app, space)).toBeUndefined(),
  ],
  "space.delete": [
    ({ space }) => space.delete().then(() => space),
    (app, space) => expect(isListed(app, space)).toBe(false),
  ],
};

async function ticks(count: number): Promise<void> {
  for (let at = 0; at < count; at++) await Promise.resolve();
}

async function tasks(count: number): Promise<void> {
  for (let at = 0; at < count; at++) await nextTask();
}

/** How long the operation runs before the end begins. Without one, the end begins first. */
const MOMENTS: readonly ((() => Promise<void> | void) | undefined)[] = [
  undefined,
  () => {},
  ...(IS_FULL ? [1, 2, 4, 8, 12, 20] : [4]).map((count) => () => ticks(count)),
  ...(IS_FULL ? [1, 2, 3, 4, 6, 8, 15, 30] : [2, 8]).map((count) => () => tasks(count)),
];

/** Like a disk, it takes a while to write. */
function slowStorage(): DeviceStorage {
  const storage = memoryStorage();
  const append = storage.append.bind(storage);
  storage.append = (...given) => nextTask().then(() => append(...given));
  return storage;
}

async function start() {
  const { accessFile, token } = await startIssuer();
  const world = await startWorld({ accessFile });
  const open = async (sub: string, storage: DeviceStorage, online: boolean, own = OWN) => {
    const device = await world.device({ token: token(sub), prefixes: [own], storage }, { online });
    const spaces = await openSpaces(device.local, { list: `${own}spaces/` });
    return { ...device, files: openFiles(device.local), spaces };
  };
  const bob = await open("bob", memoryStorage(), true, "users/bob/");
  const link = await (
    await bob.spaces.create()
  ).invite({ role: "reader", url: "https://app.example/" });
  await bob.sync();
  const other = await open("ann", memoryStorage(), true, "users/ann/other/");
  const remoteFile = await other.files.save(FILES, new Blob([new Uint8Array(300_000)]));
  await other.files.synced();
  const prepare = async (storage: DeviceStorage, online: boolean): Promise<Scene> => {
    const app = await open("ann", storage, true);
    await app.local.synced();
    for await (const { key } of app.local.entries(OWN)) await app.local.delete(key);
    for (const { prefix } of app.spaces.all) await app.local.update(LIST.list + prefix, false);
    const space = await app.spaces.create();
    await space.setRole("app:bob", "reader");
    await app.local.synced();
    if (!online) await app.goOffline();
    const file = await app.files.save(FILES, new Blob(["old"]));
    await app.local.update(KEY, 1);
    await app.local.update(`${OWN}other`, 1);
    const id = (await app.local.pending()).at(-1)?.id ?? 0;
    return { ...app, file, remoteFile, space, link, id };
  };
  return { prepare, reopen: (storage: DeviceStorage) => open("ann", storage, false) };
}

async function settled(call: () => unknown): Promise<PromiseSettledResult<unknown>> {
  return (await Promise.allSettled([(async () => call())()]))[0];
}

async function within<T>(promise: Promise<T>, what: string): Promise<T> {
  const ended = new AbortController();
  const late = sleep(HANG_MS, undefined, ended).then(() => expect.fail(`${what} hangs`));
  return Promise.race([promise, late]).finally(() => ended.abort());
}

const ENDS = {
  close: ({ local }: App) => local.close(),
  destroy: ({ local }: App) => local.destroy({ force: true }),
  "spaces.close": ({ local, spaces }: App, running: Promise<unknown> | undefined) => {
    spaces.close();
    return Promise.race([running, tasks(100)]).then(() => local.close());
  },
};

describe.each([
  ["close", true],
  ["close", false],
  ["destroy", true],
  ["spaces.close", true],
] as const)("%s (online: %s)", (end, online) => {
  const cases = Object.entries(CASES).filter(
    ([name]) => end !== "spaces.close" || /space/i.test(name),
  );

  it.each(cases)("during %s", async (name, [run, check]) => {
    const { prepare, reopen } = await start();
    for (const [at, wait] of MOMENTS.entries()) {
      const storage = slowStorage();
      const scene = await prepare(storage, online);
      let running = wait && settled(() => run(scene));
      const waiting = wait?.();
      if (waiting) await waiting;
      const ending = settled(() => ENDS[end](scene, running));
      running ??= settled(() => run(scene));
      const ended = await within(ending, `${end} at moment ${at}`);
      const result = await within(running, `${name} at moment ${at}`);
      const mayFail = end === "destroy" && (name === "close" || name === "destroy");
      if (!mayFail) expect(ended).toMatchObject({ status: "fulfilled" });
      if (result.status === "rejected") {
        const expected = result.reason.detail === "maybe-applied" ? "VC_BAD_REQUEST" : "VC_CLOSED";
        expect(result.reason, `moment ${at}`).toMatchObject({ code: expected });
      }
      const app = await reopen(storage);
      if (end === "destroy" && ended.status === "fulfilled") {
        expect(await all(app.local.entries(OWN))).toEqual([]);
        expect((storage as { files?: object }).files, `moment ${at}`).toHaveProperty("size", 0);
      } else if (result.status === "fulfilled") await check?.(app, result.value);
      await app.local.close();
    }
  });
});

it("closes while the token function never returns", async () => {
  const local = await openCopy({ token: () => new Promise(() => {}) });
  const files = openFiles(local);
  const file = await files.save(FILES, new Blob(["x"]));
  const waits = [local.synced(), files.synced(), files.get({ ...file, hash: "0".repeat(64) })];
  const results = Promise.allSettled([...waits, files.save(FILES, new Blob(["y"]))]);
  await tasks(5);
  await within(local.close(), "close");
  expect(await within(results, "a call")).toMatchObject([
    { reason: { code: "VC_CLOSED" } },
    { reason: { code: "VC_CLOSED" } },
    {},
    { status: "fulfilled" },
  ]);
});

it.each(["close", "destroy"] as const)("%s on a disk, while files are saved", async (end) => {
  for (const count of [0, 1, 3, 10, 30]) {
    const folder = await temporaryFolder();
    const local = await openCopy({ storage: diskStorage(folder) });
    const files = openFiles(local);
    const save = () => settled(() => files.save(FILES, new Blob([new Uint8Array(300_000)])));
    const saves = [save(), save()];
    await tasks(count);
    const ending = ENDS[end]({ local } as App);
    saves.push(save(), tasks(count).then(save), ending.then(save));
    const results = await within(Promise.all(saves), "save");
    const saved = results.flatMap((each) => (each.status === "fulfilled" ? [each.value] : []));
    for (const each of results)
      if (each.status === "rejected") expect(each.reason).toMatchObject({ code: "VC_CLOSED" });
    const left = await readdir(join(folder, "files")).catch(() => []);
    const reopened = openFiles(await openCopy({ storage: diskStorage(folder) }));
    expect(reopened.pending.map(({ file }) => file)).toEqual(end === "close" ? saved : []);
    for (const { file } of reopened.pending) expect((await reopened.get(file)).type).toBe("ready");
    if (end === "destroy") expect(left).toEqual([]);
  }
});
