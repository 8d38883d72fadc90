/**
 * Queries across spaces.
 *
 * @vitest-environment jsdom
 */
import { createElement as h, StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { foundationOf } from "../../src/foundation/index.js";
import { useRecordList, useRecords } from "../../src/react.js";
import { acrossSpaces, collection, type SpaceList, transact } from "../../src/records.js";
import { startIssuer } from "../support/issuer.js";
import { share } from "../support/people.js";
import { Todo, todosOf } from "../support/records.js";
import { all, eventually, open, startWorld } from "../support/world.js";

const options = { schema: Todo };
const titlesOf = (records: readonly { title: string }[] = []) => records.map(({ title }) => title);

/** What the last call of a listener has got. */
function follow(
  todos: ReturnType<typeof acrossTodos>,
  query: Parameters<typeof todos.subscribe>[1],
) {
  const calls: Parameters<Parameters<typeof todos.subscribe>[0]>[] = [];
  onTestFinished(todos.subscribe((...args) => calls.push(args), query));
  const until = async (titles: string[], leftOut: object[] = []) => {
    const now = () => [titlesOf(calls.at(-1)?.[0]), calls.at(-1)?.[2]];
    await eventually(() => expect(now()).toEqual([titles, leftOut]));
    return calls[calls.length - 1];
  };
  return { calls, until };
}

function acrossTodos({
  local,
  spaces,
}: {
  local: Awaited<ReturnType<typeof open>>;
  spaces: SpaceList;
}) {
  return acrossSpaces(local, spaces, "todos/", options);
}

/** Two spaces with a todo each, in a list that the test changes. */
async function twoSpaces() {
  const local = await open({ servers: [`127.0.0.1:${(await startWorld()).port}`] });
  await local.synced();
  const listeners = new Set<() => void>();
  const spaces: SpaceList = {
    all: ["a/1/", "a/2/"].map((prefix) => ({ prefix, state: "current" })),
    off: [],
    subscribe: (listener) => (listeners.add(listener), () => void listeners.delete(listener)),
  };
  const change = (fields: Partial<SpaceList>): void => {
    Object.assign(spaces, fields);
    for (const listener of listeners) listener();
  };
  const [one, two] = spaces.all.map(({ prefix }) => collection(local, `${prefix}todos/`, options));
  await one.insert({ id: "x", title: "one" });
  await two.insert({ id: "x", title: "two" });
  await local.synced();
  return { local, spaces, change, listeners, one, two };
}

test("a query follows the user's spaces, and its records can be edited", async () => {
  const issuer = await startIssuer();
  const { port } = await startWorld({ accessFile: issuer.accessFile });
  const { ann, bob, space } = await share(issuer, [port]);
  const shared = collection(ann.local, `${space.prefix}todos/`, options);
  await shared.insertMany([{ title: "Zoe" }, { title: "Bo", done: true }, { title: "Anna" }]);
  const todos = acrossTodos(bob);
  const view = follow(todos, {
    where: ({ done }) => !done,
    orderBy: "title",
    locale: "fr",
    limit: 2,
  });
  await view.until(["Anna", "Zoe"]);

  const own = await bob.spaces.create();
  await collection(bob.local, `${own.prefix}todos/`, options).insert({ title: "Émile" });
  const [[anna, emile]] = await view.until(["Anna", "Émile"]);
  expect([anna.$space, emile.$space]).toEqual([space.prefix, own.prefix]);

  await todos.collectionOf(anna).update(anna, { ...anna, done: true });
  await view.until(["Émile", "Zoe"]);
  await eventually(async () => expect(await shared.get(anna.id)).toMatchObject({ done: true }));

  await ann.now(space).remove("app:bob");
  await view.until(["Émile"], [{ prefix: space.prefix, state: "denied" }]);
  await bob.now(space).leave();
  await view.until(["Émile"]);
});

test("it names the spaces that are off or not current, and shows none of their records", async () => {
  const device = await twoSpaces();
  const view = follow(acrossTodos(device), {});
  expect((await view.until(["one", "two"]))[1]).toBe(true);
  const loading = { prefix: "a/1/", state: "loading" } as const;
  device.change({ all: [loading, device.spaces.all[1]], off: [{ prefix: "a/3/" }] });
  const off = { prefix: "a/3/", state: "off" };
  expect((await view.until(["two"], [loading, off]))[1]).toBe(false);
  device.change({ all: [{ prefix: "a/1/", state: "current" }] });
  expect((await view.until(["one"], [off]))[1]).toBe(true);
});

test("where and orderBy see the space, and a transaction over two shows at once", async () => {
  const device = await twoSpaces();
  const todos = acrossTodos(device);
  await follow(todos, { where: ({ $space }) => $space === "a/2/" }).until(["two"]);
  const view = follow(todos, { orderBy: "$space", reverse: true });
  const [records] = await view.until(["two", "one"]);
  await transact((tx) => {
    for (const each of records) tx.update(todos.collectionOf(each), each, { title: "both" });
  });
  await view.until(["both", "both"]);
  const results = new Set(view.calls.map(([each]) => titlesOf(each).join()));
  expect([...results]).toEqual(["two,one", "both,both"]);
  expect((await all(device.one.list()))[0]).not.toHaveProperty("$space");
});

test("a read of one collection makes its space download first, but a query across does not", async () => {
  const device = await twoSpaces();
  const prefer = vi.spyOn(foundationOf(device.local), "prefer");
  await follow(acrossTodos(device), {}).until(["one", "two"]);
  expect(prefer).not.toHaveBeenCalled();
  await device.one.get("x");
  await all(device.two.list());
  device.one.subscribe(() => {})();
  expect(prefer.mock.calls.flat()).toEqual(["a/1/todos/", "a/2/todos/", "a/1/todos/"]);
});

test("wrong arguments are refused at once", async () => {
  const device = await twoSpaces();
  const todos = acrossTodos(device);
  expect(() => acrossTodos({ ...device, spaces: device.spaces.all as never })).toThrow(
    /openSpaces/,
  );
  expect(() => todos.subscribe(() => {}, { after: "x" } as object)).toThrow(/across spaces/);
  expect(() => todos.subscribe(() => {}, { limit: -1 })).toThrow(/limit/);
  expect(() => todos.collectionOf({ id: "x" } as never)).toThrow(/\$space/);
});

function render<Result>(use: (text: string) => Result) {
  const root = createRoot(document.createElement("div"));
  onTestFinished(() => root.unmount());
  const view = {
    now: undefined as Result | undefined,
    unmount: () => root.unmount(),
    show: (text: string) => root.render(h(StrictMode, null, h(Probe, { text }))),
  };
  const Probe = ({ text }: { text: string }) => void (view.now = use(text));
  return view;
}

test("useRecordList takes it, even if each render makes it again", async () => {
  const device = await twoSpaces();
  const hook = render((text) =>
    useRecordList(acrossTodos(device), { where: ({ title }) => title.includes(text) }, [text]),
  );
  hook.show("o");
  const records = [{ $space: "a/1/" }, { $space: "a/2/" }];
  await eventually(() =>
    expect(hook.now).toMatchObject({ records, isComplete: true, leftOut: [] }),
  );
  hook.show("tw");
  device.change({ off: [{ prefix: "a/3/" }] });
  const leftOut = [{ prefix: "a/3/", state: "off" }];
  await eventually(() => expect(hook.now).toMatchObject({ records: [records[1]], leftOut }));
  hook.unmount();
  expect(device.listeners.size).toBe(0);
});

test("useRecords follows startAfter and locale, which need no dependencies", async () => {
  const todos = todosOf(await open());
  await todos.insertMany(["z", "ä", "a"].map((title) => ({ title })));
  const hook = render((text) => {
    const [title, locale] = text.split(" ");
    const startAfter = { id: "~", title };
    return titlesOf(useRecords(todos, { orderBy: "title", startAfter, locale }));
  });
  for (const [text, titles] of Object.entries({ "a de": "äz", "a sv": "zä", "z sv": "ä" })) {
    hook.show(text);
    await eventually(() => expect(hook.now?.join("")).toBe(titles));
  }
});
