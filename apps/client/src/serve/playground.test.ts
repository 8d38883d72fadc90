import { afterEach, describe, expect, it } from "vitest";

import type { ServeFlags, ServerPlan } from "./plan.js";
import { checkPlayground, Playground } from "./playground.js";
import type { Supervisor } from "./supervise.js";

const cleanUp: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const clean of cleanUp.splice(0)) await clean();
});

function planOf(name: string, index: number, port: number): ServerPlan {
  const members = ["s1", "s2", "s3"].map((name, i) => ({
    name,
    host: "localhost",
    port: 9_000 + i,
  }));
  return {
    name,
    index,
    listen: { host: "127.0.0.1", port },
    admin: { host: "127.0.0.1", port: 1 },
    dataDir: null,
    options: { name, members, dataDir: null },
  };
}

describe("a playground", () => {
  const plans = ["s1", "s2", "s3"].map((name, i) => planOf(name, i, 9_000 + i));

  async function open(): Promise<Playground> {
    const playground = await Playground.open(plans);
    cleanUp.push(() => playground.close());
    return playground;
  }

  const servers = {
    states: () => [],
    async pause(name: string) {
      throw new Error(`${name} is not running`);
    },
  } as unknown as Supervisor;

  it("lets each server dial the others through links", async () => {
    const { plans: wired } = await open();
    const ports = wired.map(({ options }) => options.members.map(({ port }) => port));
    const isLink = ports.map((row) => row.map((port, i) => port !== 9_000 + i));
    expect(isLink).toEqual([
      [false, true, true],
      [true, false, true],
      [true, true, false],
    ]);
    expect(wired.every(({ options }) => options.playground === true)).toBe(true);
  });

  it("cuts and heals by name, whichever comes first, and says how things are", async () => {
    const playground = await open();
    const request = { type: "playground", id: 7 } as const;
    const cut = { ...request, action: "cut", servers: ["s3", "s1"] } as const;
    expect(await playground.answer(cut, servers)).toEqual({
      ...request,
      state: { cuts: [["s1", "s3"]], servers: [] },
    });
    const heal = { ...request, action: "heal", servers: ["s1", "s3"] } as const;
    expect(await playground.answer(heal, servers)).toMatchObject({ state: { cuts: [] } });
  });

  it.each([
    ["cut", ["s1", "s1"], "there is no connection between s1 and s1"],
    ["cut", ["s1"], "there is no connection between s1 and "],
    ["pause", ["s9"], "s9 is not running"],
  ] as const)("cannot %s %j", async (action, names, error) => {
    const playground = await open();
    const request = { type: "playground", id: 1, action, servers: names } as const;
    expect(await playground.answer(request, servers)).toMatchObject({ id: 1, error });
  });

  it("needs all servers, and a page", () => {
    const flags = { memory: true, "log-level": "info" } satisfies ServeFlags;
    expect(() => checkPlayground(flags, plans)).not.toThrow();
    expect(() => checkPlayground({ ...flags, only: ["s1"] }, plans)).toThrow("--only");
    const [plan] = plans;
    if (plan === undefined) throw new Error("none");
    expect(() => checkPlayground(flags, [{ ...plan, admin: null }])).toThrow("HTTP ports");
  });
});
