/**
 * Runs `KeepPlan` from seeds: first with faults, and then healed, when every file that fits must be
 * on the device. Downloads end in any order, listings arrive late, and files vanish.
 *
 * @see SPEC.md D-16
 */
import fc from "fast-check";
import { expect, it } from "vitest";
import type { FileRef } from "../../../src/files.js";
import { KeepPlan, type KeepResult } from "../../../src/files/keep-plan.js";
import { CHUNK_BYTES, roomOf } from "../../../src/files/layout.js";

const SIZES = [1, 20_000, 100_000, 200_000, CHUNK_BYTES, 300_000, 400_000, 900_000];
const FILES = SIZES.map((size, at): FileRef => ({ key: `${at}`, size, type: "", hash: "" }));
/** These never arrive, and must hold up no other. */
const HOPELESS: Readonly<Record<string, KeepResult>> = {
  1: { type: "deleted" },
  5: { type: "missing", error: { code: "VC_TIMEOUT", message: "" } },
  6: { type: "failed", error: { code: "VC_INVALID_VALUE", message: "" } },
};
const FAULTS: readonly KeepResult[] = [
  { type: "missing", error: undefined },
  { type: "missing", error: { code: "VC_NO_SERVER", message: "" } },
];

const sum = (files: readonly FileRef[]): number => files.reduce((all, f) => all + roomOf(f), 0);

class World {
  readonly plan = new KeepPlan();
  readonly disk = new Set<string>();
  readonly running: string[] = [];
  wanted: FileRef[] = [];
  nowMs = 0;
  #wasFull = false;
  #listing: string[] = [];

  constructor(readonly bytesMax: number) {}

  /** Each takes a random number. */
  readonly actions: readonly ((pick: number) => void)[] = [
    (pick) => this.want(FILES.filter((_, at) => pick & (1 << at))),
    (pick) => this.end(pick),
    (pick) => this.end(pick),
    (pick) => this.end(pick, FAULTS[pick % FAULTS.length]),
    (pick) => void this.disk.delete(`${pick % FILES.length}`),
    // The user opens a file, which the cache then has.
    (pick) => void this.disk.add(`${pick % FILES.length}`),
    (pick) => void (this.nowMs += pick * 100),
    () => void (this.#listing = [...this.disk]),
    () => this.plan.listed(this.#listing),
    () => this.trim(),
    () => this.plan.retry(),
    () => {
      this.plan.retryAll();
      this.#wasFull = false;
    },
    (pick) => {
      this.plan.makeRoom(pick * 1_000);
      this.#wasFull = true;
    },
  ];

  want(files: FileRef[]): void {
    const relied = files.filter(({ key }) => this.plan.stateOf(key) === "stored");
    this.wanted = files;
    this.plan.want(new Map(files.map((file) => [file.key, file])), this.bytesMax);
    for (const { key } of relied) expect(this.plan.stateOf(key)).toBe("stored");
  }

  end(pick: number, fault?: KeepResult): void {
    const [name] = this.running.splice(pick % this.running.length, 1);
    if (name === undefined) return;
    const result = fault ?? HOPELESS[name] ?? { type: "ready" };
    if (result.type === "ready") this.disk.add(name);
    this.plan.ended(name, result, this.nowMs);
  }

  /** As with a cache that has no room. */
  trim(): void {
    const relied = [...this.disk].filter((name) => this.plan.stateOf(name) === "stored");
    this.plan.listed(this.disk);
    for (const name of this.disk) if (!this.plan.spares(name)) this.disk.delete(name);
    expect(relied.filter((name) => !this.disk.has(name))).toEqual([]);
    this.plan.listed(this.disk);
    for (const { key } of this.wanted)
      expect(this.plan.stateOf(key) === "stored").toBe(this.disk.has(key));
  }

  advance(): void {
    const { plan, running } = this;
    running.push(...plan.start(this.nowMs).map(([name]) => name));
    expect(new Set(running).size).toBe(running.length);
    expect(running.length).toBeLessThanOrEqual(4);
    expect(running.filter((name) => SIZES[Number(name)]! > CHUNK_BYTES).length).toBeLessThan(2);
    // Otherwise the timer would fire without a pause.
    expect(plan.wakeAtMs).toBeGreaterThan(this.nowMs);
    expect(sum(FILES.filter(({ key }) => plan.spares(key)))).toBeLessThanOrEqual(this.bytesMax);
  }

  /** Only the timers and the ends of downloads drive it now, unless the device was full. */
  heal(): void {
    if (this.#wasFull) this.plan.retryAll();
    for (let step = 0; step < 100; step++) {
      if (step % 20 === 0) this.trim();
      this.advance();
      if (this.running.length > 0) this.end(0);
      else if (this.plan.wakeAtMs < Infinity) this.nowMs = this.plan.wakeAtMs;
    }
    this.trim();
    const spared = sum(FILES.filter(({ key }) => this.plan.spares(key)));
    for (const file of this.wanted.filter(({ key }) => !HOPELESS[key] && !this.disk.has(key))) {
      expect(this.plan.stateOf(file.key)).toMatchObject({ reason: "no-room" });
      expect(spared + roomOf(file)).toBeGreaterThan(this.bytesMax);
    }
  }
}

it("stores every file that fits, within the limit, and reports the others", () => {
  const steps = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 80, size: "max" });
  const run = (bytesMax: number, chosen: [number, number][]): void => {
    const world = new World(bytesMax);
    for (const [action, pick] of chosen) {
      world.actions[action % world.actions.length]?.(pick);
      world.advance();
    }
    world.heal();
    // By now, a file that keeps failing has the longest pause, and so is due together with others.
    world.disk.clear();
    world.heal();
  };
  const numRuns = process.env["FULL"] ? 2_000 : 200;
  fc.assert(fc.property(fc.constantFrom(300_000, 1_000_000, 5_000_000), steps, run), { numRuns });
});
