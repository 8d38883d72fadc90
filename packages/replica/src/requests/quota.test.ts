/** SPEC.md R-22: what a user stores is counted, and limited. */
import { CausalContext } from "@vclock/clock";
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import { ceilingValue } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import { additionOf, groupOf, updateOf, writerOf } from "../../test/support/changes.js";
import { Sites } from "../../test/support/sites.js";
import { World } from "../../test/support/world.js";
import type { ReplicaConfig } from "../config.js";
import { inspect } from "../inspect.js";

const QUOTA = { type: "errorReply", code: "store-full", detail: "quota", applied: "no" };
const DONE = { type: "writeReply" };
const COUNTING = { stamps: true, countsUsage: true };

/**
 * A value that is charged this much under a key of one letter, with the stamp of `ann` or `bob`.
 */
const sized = (bytes: number): string => "x".repeat(bytes - 1 - 10 - 64);

function deleteOf(key: string, id?: string): ClientRequest {
  const { value: _, ...request } = updateOf(key, "");
  return { ...request, type: "delete", writer: id === undefined ? undefined : writerOf({ id }) };
}

interface Store {
  /** Sends requests in one step. */
  readonly send: (
    user: string,
    quota: number | undefined,
    ...all: ClientRequest[]
  ) => ClientReply[];
  readonly usage: () => Record<string, number>;
  readonly pass: (ms: number) => void;
}

let lastClient = 1_000;

function storeOf(
  system: World | Sites,
  step: (inputs: { type: "request"; client: number; request: ClientRequest }[]) => void,
  usage: () => ReadonlyMap<string, number> | undefined,
): Store {
  const pass = (ms: number): void => {
    system.pass(ms);
    system.settle();
  };
  const send: Store["send"] = (user, storageBytes, ...all) => {
    const inputs = all.map((request) => {
      return { type: "request", client: ++lastClient, request, user, storageBytes } as const;
    });
    step(inputs);
    do pass(1);
    while (inputs.some(({ client }) => system.answer(client) === undefined));
    return inputs.map(({ client }) => system.answer(client) as ClientReply);
  };
  return { send, pass, usage: () => Object.fromEntries(usage() ?? []) };
}

function inCluster(more: Partial<ReplicaConfig> = {}, count = 1): Store & { world: World } {
  const world = new World(count);
  world.capabilities = ["details", "full", "receipts", "stamps"];
  for (const name of world.names) world.start(name, world.names, { ...COUNTING, ...more });
  world.heal(3);
  const usage = () => world.replica("s1").usage;
  return { world, ...storeOf(world, (inputs) => world.step("s1", inputs), usage) };
}

function inSite(): Store {
  const sites = new Sites({ eu: ["e1"] });
  sites.crash("e1");
  sites.start("e1", { countsUsage: true });
  sites.step("e1", { type: "stamps", isOn: true });
  sites.settle();
  const usage = () => sites.worker("e1").replica?.usage;
  return storeOf(sites, (inputs) => sites.step("e1", ...inputs), usage);
}

describe.each([
  ["a cluster", () => inCluster()],
  ["a site", inSite],
])("in %s", (_, start) => {
  it("a user can fill the quota exactly, and others are not affected", () => {
    const { send, usage } = start();
    const writes = [
      updateOf("a", sized(600)),
      updateOf("b", sized(401)),
      updateOf("c", sized(400)),
    ];
    expect(writes.flatMap((each) => send("ann", 1_000, each))).toMatchObject([DONE, QUOTA, DONE]);
    expect(send("bob", 1_000, updateOf("a", sized(900)))).toMatchObject([DONE]);
    expect(usage()).toEqual({ ann: 400, bob: 900 });
  });

  it("writes that arrive together do not get past it", () => {
    const { send, usage } = start();
    send("ann", 1_000, ...Array.from("abcdefgh", (key) => updateOf(key, sized(300))));
    expect(usage()).toEqual({ ann: 900 });
    const moves = Array.from("xyz", (key) =>
      groupOf({ [`{t}${key}`]: sized(97), "{t}": undefined }),
    );
    send("ann", 1_000, updateOf("{t}", sized(98)));
    expect(send("ann", 1_000, ...moves)).toMatchObject([DONE, QUOTA, QUOTA]);
  });

  it("no kind of write escapes", () => {
    const { send, usage } = start();
    send("ann", 500, updateOf("a", sized(500)));
    const kinds = [
      additionOf("n", 1),
      updateOf("t", "", { ttlMs: 1_000 }),
      updateOf("a", "sibling", { context: CausalContext.empty }),
      updateOf("a", sized(500), { ttlMs: 1_000 }),
      groupOf({ "{g}1": "", "{g}2": "" }),
    ];
    for (const request of kinds) expect(send("ann", 500, request)).toMatchObject([QUOTA]);
    expect(usage()).toEqual({ ann: 500 });
  });

  it("a refused write leaves no receipt, and a receipt is charged until it expires", () => {
    const { send, usage, pass } = start();
    const push = updateOf("a", sized(500), { writer: writerOf() });
    expect(send("ann", 550, push)).toMatchObject([QUOTA]);
    expect(usage()).toEqual({});
    expect(send("ann", 1_000, push)).toMatchObject([DONE]);
    expect(usage()["ann"]).toBeGreaterThan(600);
    expect(send("ann", 1, push)).toMatchObject([DONE]);
    pass(86_400_000);
    for (let second = 0; second < 60; second++) pass(1_000);
    expect(usage()).toEqual({ ann: 500 });
  });

  it("far above the quota, deletes and smaller values work, even with a receipt", () => {
    const { send } = start();
    send("ann", undefined, updateOf("big", sized(400_000)), updateOf("{t}", sized(100)));
    send("ann", undefined, updateOf("b", sized(500)));
    const smaller = updateOf("b", sized(499), { writer: writerOf() });
    expect(send("ann", 100, smaller)).toMatchObject([DONE]);
    expect(send("ann", 100, groupOf({ "{t}2": "", "{t}": undefined }))).toMatchObject([QUOTA]);
    expect(send("ann", 100, deleteOf("{t}", "new device"))).toMatchObject([DONE]);
  });

  it("far above the quota, a member can still note their ceiling, which leaving needs", () => {
    const { send } = start();
    const keyIn = (id: string): string => `spaces/{app:bob/${id}}/members/app:ann`;
    send("app:ann", undefined, updateOf("big", sized(400_000)));
    send("app:bob", undefined, updateOf(keyIn("a"), "writer"));
    const value = ceilingValue("writer");
    const notes = ["a", "b"].map((id) => updateOf(`${keyIn(id)}/ceiling`, "", { value }));
    expect(send("app:ann", 100, ...notes)).toMatchObject([DONE, QUOTA]);
    const large = updateOf(`${keyIn("a")}/ceiling`, sized(1_000));
    const sibling = { ...notes[0]!, context: CausalContext.empty };
    for (const other of [large, sibling])
      expect(send("app:ann", 100, other)).toMatchObject([QUOTA]);
  });

  it("deletes with ever new ids end at the reserve, unless they free room", () => {
    const { send, usage } = start();
    send("ann", 50_000, updateOf("a", sized(50_000)));
    const idOf = (at: number): string => String(at).padEnd(10_000, "x");
    const replies = send(
      "ann",
      50_000,
      ...Array.from({ length: 30 }, (_, at) => deleteOf("none", idOf(at))),
    );
    expect([replies[0], replies.at(-1)]).toMatchObject([DONE, QUOTA]);
    expect(usage()["ann"]).toBeLessThanOrEqual(50_000 + 256 * 1_024);
    expect(send("ann", 100, deleteOf("a", idOf(-1)))).toMatchObject([DONE]);
  });
});

describe("the sums", () => {
  function restart(world: World, more: Partial<ReplicaConfig>): void {
    world.crash("s1");
    world.start("s1", world.names, { ...COUNTING, ...more });
    world.heal(3);
  }

  it("are counted again after a server that does not count has written", () => {
    const { world, send, usage } = inCluster();
    send("ann", undefined, updateOf("a", sized(100)));
    restart(world, { countsUsage: false });
    send("bob", undefined, updateOf("a", sized(200)));
    expect(inspect(world.disk("s1"))?.usage).toBeUndefined();
    restart(world, {});
    expect(usage()).toEqual({ bob: 200 });
    expect(inspect(world.disk("s1"))?.usage).toEqual(new Map([["bob", 200]]));
  });

  it("are counted again after a value was damaged", () => {
    const { world, send, usage } = inCluster();
    send("ann", undefined, updateOf("a", sized(100)));
    world.disk("s1").damage("a");
    restart(world, {});
    send("ann", undefined, updateOf("a", sized(200)));
    restart(world, {});
    expect(usage()).toEqual({ ann: 200 });
  });

  it("need stamps, so a server that is held below them refuses to store more", () => {
    const { send } = inCluster({ holdFormat: 3 });
    const message = expect.stringContaining("format 4") as string;
    const replies = send("ann", 1_000, updateOf("a", ""), deleteOf("a"));
    expect(replies).toMatchObject([{ ...QUOTA, message }, DONE]);
  });
});

it("a server that is catching up forwards the quota with the request", () => {
  const { world, send } = inCluster({}, 3);
  world.loseDisk("s1");
  world.start("s1", world.names, COUNTING);
  world.connect("s1", "s2");
  world.settle();
  expect(send("ann", 100, updateOf("a", sized(101)))).toMatchObject([{ ...QUOTA, server: "s2" }]);
});
