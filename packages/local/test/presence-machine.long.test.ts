/** The timing of presence: several machines, and a server that is a map. */
import { nodeId, VersionVector } from "@vclock/clock";
import type { Version } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import { encodeValue } from "../src/foundation/index.js";
import type { Read } from "../src/presence/follower.js";
import { type Effects, type Input, PresenceMachine } from "../src/presence/machine.js";
import { HEARTBEAT_MS, STALE_MS, WAIT_MS } from "../src/presence/timing.js";

const NODE = nodeId("s1");
const STEP_MS = 50;
const OFFLINE = { code: "VC_NO_SERVER", message: "offline" };

class World {
  nowMs = 0;
  /** How far the stamps are ahead of the time in replies; `undefined`: there are no stamps. */
  stampLeadMs: number | undefined = 0;
  counter = 1;
  readonly keys = new Map<string, Version>();
  readonly tabs: Tab[] = [];
  #seed: number;

  constructor(seed = 1) {
    this.#seed = seed;
  }

  readonly random = (): number => {
    this.#seed = (this.#seed * 48_271) % 2_147_483_647;
    return (this.#seed % 1_000) / 1_000;
  };

  open(user: string, state?: string): Tab {
    const tab = new Tab(this, user);
    this.tabs.push(tab);
    tab.set(state);
    return tab;
  }

  run(ms: number, each?: () => void): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      this.nowMs += STEP_MS;
      each?.();
      for (const tab of this.tabs) tab.advance();
    }
  }
}

class Tab {
  mode: "online" | "offline" | "suspended" | "holding" = "online";
  wallOffsetMs = 0;
  reads = 0;
  writes = 0;
  effects!: Effects;
  readonly #machine: PresenceMachine;
  #suspendedMs = 0;
  #read: (Read & { readonly untilMs: number }) | undefined;
  #write: Effects["write"];

  constructor(
    readonly world: World,
    readonly user: string,
  ) {
    this.#machine = new PresenceMachine(`tab${world.tabs.length}`, world.random);
  }

  get seen(): string[] {
    return this.effects.online.flatMap(({ states }) => states.map(([, , json]) => json)).sort();
  }

  set(state: string | undefined): void {
    this.input({ type: "set", user: this.user, states: state ? [[1, "", state]] : [] });
  }

  input(input: Input): void {
    const { nowMs } = this.world;
    const now = { nowMs: nowMs - this.#suspendedMs, wallMs: nowMs + this.wallOffsetMs };
    this.effects = this.#machine.step(now, input);
    const { cancels, read, write } = this.effects;
    if (cancels.includes("read") && this.#read) {
      this.#read = undefined;
      return this.input({ type: "readCancelled" });
    }
    if (write?.announcement.states.length === 0) this.#write = undefined;
    expect([read && this.#read, write && this.#write]).toEqual([undefined, undefined]);
    if (read) this.#read = { ...read, untilMs: nowMs + (read.isListing ? 0 : WAIT_MS) };
    this.#write ??= write;
    this.reads += read ? 1 : 0;
    this.writes += write ? 1 : 0;
  }

  advance(): void {
    if (this.mode === "suspended") return void (this.#suspendedMs += STEP_MS);
    this.#answerWrite();
    this.#answerRead();
    if (this.effects.wakeAtMs <= this.world.nowMs - this.#suspendedMs) this.input({ type: "tick" });
  }

  #answerWrite(): void {
    const { world } = this;
    const write = this.#write;
    this.#write = undefined;
    if (write === undefined) return;
    if (this.mode === "offline") return this.input({ type: "writeFailed", failure: OFFLINE });
    if (this.mode === "holding") return this.input({ type: "held" });
    world.keys.set(`p/${write.user}/${write.slot}`, {
      dot: { node: NODE, counter: ++world.counter },
      value: encodeValue(write.announcement),
      ...(world.stampLeadMs !== undefined && { writtenAtMs: world.nowMs + world.stampLeadMs }),
    });
    this.input({ type: "written" });
  }

  #answerRead(): void {
    const { keys, counter, nowMs } = this.world;
    const read = this.#read;
    if (read === undefined) return;
    const changed = [...keys].filter(([, { dot }]) => !read.since.covers(dot));
    if (this.mode !== "offline" && changed.length === 0 && nowMs < read.untilMs) return;
    this.#read = undefined;
    if (this.mode === "offline") return this.input({ type: "readFailed", failure: OFFLINE });
    const clock = VersionVector.of({ [NODE]: counter });
    const changes = changed.map(([key, version]) => ({ key, versions: [version] }));
    const timeMs = read.isListing ? nowMs : undefined;
    this.input({ type: "read", reply: { changes, next: clock, clock, timeMs } });
  }
}

describe("the presence machine", () => {
  it("writes and reads four times per second at most, and sends the last state", () => {
    const world = new World();
    const [ann, bob] = [world.open("ann"), world.open("bob")];
    world.run(10_000, () => [ann, bob].forEach((tab) => tab.set(`${world.nowMs}`)));
    expect(Math.max(ann.writes, ann.reads)).toBeLessThanOrEqual(41);
    expect(ann.writes).toBeGreaterThan(35);
    world.run(1_000);
    expect(bob.seen).toEqual(["10000"]);
  });

  it("slows down while many tabs are active, but not for many at rest", () => {
    const world = new World();
    const tabs = Array.from({ length: 25 }, (_, at) => world.open(`user${at}`, "here"));
    const writesOfFirst = (moving: readonly Tab[]): number => {
      const move = (): void => moving.forEach((tab) => tab.set(`${world.nowMs}`));
      world.run(4_000, move);
      const { writes } = tabs[0];
      world.run(2_000, move);
      return tabs[0].writes - writes;
    };
    expect([writesOfFirst(tabs), writesOfFirst(tabs.slice(0, 2))]).toEqual([4, 8]);
  });

  it.each([0, undefined, 3_600_000, -3_600_000])(
    "keeps a quiet tab, and drops a silent one, with stamps ahead by %s",
    (stampLeadMs) => {
      const world = new World();
      world.stampLeadMs = stampLeadMs;
      const [ann, bob] = [world.open("ann", "a"), world.open("bob", "b")];
      bob.wallOffsetMs = 86_400_000;
      world.run(HEARTBEAT_MS + 1_000);
      world.run(10 * HEARTBEAT_MS, () => expect([ann.seen, bob.seen]).toEqual([["b"], ["a"]]));
      expect(ann.writes).toBeLessThan(15);
      ann.mode = "offline";
      world.run(STALE_MS + 1_000);
      const late = world.open("cy");
      world.run(1_000);
      expect([bob.seen, late.seen.includes("a")]).toEqual([[], false]);
    },
  );

  it.each([0, undefined])("shows a newcomer who is there at once (stamps: %s)", (stampLeadMs) => {
    const world = new World();
    world.stampLeadMs = stampLeadMs;
    world.open("ann", "a");
    world.run(5_000);
    const bob = world.open("bob", "b");
    world.run(1_000);
    expect(bob.seen).toEqual(["a"]);
  });

  it("does not take what was written during a suspend for new", () => {
    const world = new World();
    const ann = world.open("ann", "a");
    world.run(1_000);
    ann.mode = "suspended";
    const [bob, cy] = [world.open("bob", "b"), world.open("cy", "c")];
    world.run(1_000);
    bob.mode = "offline";
    world.run(2 * STALE_MS);
    ann.mode = "online";
    world.run(1_000, () => expect(ann.seen).not.toContain("b"));
    expect([ann.seen, cy.seen]).toEqual([["c"], ["a"]]);
  });

  it("backs off while offline, and returns at once when told to", () => {
    const world = new World();
    const [ann, bob] = [world.open("ann", "a"), world.open("bob", "b")];
    world.run(1_000);
    ann.mode = "offline";
    world.run(100_000, () => ann.set(`${world.nowMs}`));
    expect([ann.seen, ann.effects.error]).toEqual([[], OFFLINE]);
    expect(ann.reads + ann.writes).toBeLessThan(20);
    ann.mode = "online";
    ann.input({ type: "retry" });
    world.run(1_000);
    expect([ann.seen, bob.seen, ann.effects.error]).toEqual([["b"], ["101000"], undefined]);
  });

  it("lists again on a new connection, without a flicker", () => {
    const world = new World();
    const [ann, bob] = [world.open("ann", "a"), world.open("bob", "b")];
    world.run(2_000);
    // The servers are restored, and issue the same dots again.
    world.keys.clear();
    world.counter = 1;
    bob.set("restored");
    ann.input({ type: "reconnected" });
    world.run(1_000, () => expect(ann.seen).toHaveLength(1));
    expect(ann.seen).toEqual(["restored"]);
  });

  it("sends a held state later, and leaves once", () => {
    const world = new World();
    const [ann, bob] = [world.open("ann", "a"), world.open("bob")];
    ann.mode = "holding";
    world.run(2_000);
    expect(bob.seen).toEqual([]);
    ann.mode = "online";
    world.run(1_000);
    expect([bob.seen, ann.effects.hasLeft]).toEqual([["a"], false]);
    const { writes } = ann;
    ann.set(undefined);
    world.run(2 * HEARTBEAT_MS);
    expect([bob.seen, ann.effects.hasLeft, ann.writes, bob.writes]).toEqual([
      [],
      true,
      writes + 1,
      0,
    ]);
  });

  it("leaves without waiting for the write in flight", () => {
    const world = new World();
    const ann = world.open("ann", "a");
    world.run(2_000);
    ann.set("moved");
    expect(ann.effects.write?.announcement.states).toHaveLength(1);
    ann.set(undefined);
    expect([ann.effects.write?.announcement.states, ann.effects.hasLeft]).toEqual([[], false]);
  });

  it("settles when ten tabs of a user start at once, with eight in the slots", () => {
    for (let seed = 1; seed <= 30; seed++) {
      const world = new World(seed);
      const ann = world.open("ann");
      const tabs = Array.from({ length: 10 }, (_, at) => world.open("bob", `${at}`));
      world.run(STALE_MS + HEARTBEAT_MS);
      const { counter } = world;
      world.run(HEARTBEAT_MS);
      const waiting = tabs.filter(({ effects }) => effects.error !== undefined);
      expect([ann.seen.length, waiting.length, world.counter - counter], `seed ${seed}`).toEqual([
        8, 2, 8,
      ]);
    }
  });
});
