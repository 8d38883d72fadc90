/**
 * SPEC.md R-15: servers die, also during increments, and come back much later. Clients repeat their
 * increments elsewhere, and each counts once.
 */
import { expect, it } from "vitest";
import { additionOf, numbers } from "../../test/support/changes.js";
import { Cluster } from "../../test/support/cluster.js";
import { picker } from "../../test/support/picker.js";

const SEED = Number(process.env["VC_COUNTERS_SEED"] ?? 1);
const RUNS = Number(
  process.env["VC_COUNTERS_RUNS"] ?? (process.env["FULL"] === undefined ? 4 : 500),
);

class Run {
  readonly #pick: (count: number) => number;
  readonly #cluster: Cluster;
  readonly #newest: number;
  /**
   * Whether servers also lose each other. Both sides may then get the same increment at any time,
   * so they must forget none.
   */
  readonly #isDivided: boolean;
  /** How many messages are on their way all the time. */
  readonly #lag: number;
  readonly #ids: string[] = [];

  constructor(seed: number) {
    this.#pick = picker(seed);
    this.#newest = this.#oneOf([12, 20]);
    this.#isDivided = this.#pick(3) === 0;
    this.#lag = this.#isDivided ? 0 : (this.#pick(3) * this.#newest) / 4;
    this.#cluster = new Cluster(this.#oneOf([2, 3, 3]), {
      newAdditionsMax: this.#newest,
      awayAdditionsMax: this.#isDivided ? 1_000 : 2 * this.#newest,
    });
  }

  /** Also after the next increments, with which servers take out what several have. */
  check(): void {
    const { world } = this.#cluster;
    for (let i = 0; i < 300; i++) this.#act();
    for (let i = 0; i < 2 * this.#newest; i++) {
      world.heal();
      if (i % this.#newest === 0)
        for (const name of world.names)
          expect(numbers(this.#cluster, name, "n"), name).toEqual([this.#ids.length]);
      this.#add();
    }
  }

  #act(): void {
    const { world } = this.#cluster;
    const chance = this.#pick(100);
    const server = this.#oneOf(world.names);
    if (chance < 4 && this.#running.length > 1) world.crash(server);
    else if (chance < 6 && !world.isRunning(server)) {
      world.start(server);
      this.#meet();
    } else if (chance < 8 && this.#isDivided) this.#cluster.isolate(server);
    else if (chance < 40) {
      if (!this.#isDivided || chance < 10) world.connectAll();
      this.#exchange();
      world.pass(60);
      this.#exchange();
    } else this.#add();
  }

  /**
   * Before a server that is back can die again, it has everything, and the others know that. Else
   * increments can count twice.
   */
  #meet(): void {
    if (this.#isDivided) return;
    const { world } = this.#cluster;
    world.connectAll();
    for (let i = 0; i < 3; i++) {
      world.settle();
      world.pass(world.tuning.heartbeatMs);
    }
    world.settle();
  }

  #exchange(): void {
    const { world } = this.#cluster;
    if (this.#lag === 0) world.settle();
    while (world.flights.length > this.#lag) {
      const flight = world.flights.shift();
      if (flight !== undefined) world.deliver(flight);
      for (const name of world.names) world.commit(name);
    }
  }

  get #running(): string[] {
    const { world } = this.#cluster;
    return world.names.filter((name) => world.isRunning(name));
  }

  /** Makes a new increment, or repeats one of the last. */
  #add(): void {
    const isNew = this.#ids.length === 0 || this.#pick(3) > 0;
    if (isNew) this.#ids.push(`addition ${this.#ids.length}`);
    const id = isNew ? this.#ids.at(-1) : this.#oneOf(this.#ids.slice(-this.#newest / 4));
    while (!this.#isAdded(this.#oneOf(this.#running), additionOf("n", 1, id ? { id } : {})));
  }

  #isAdded(server: string, addition: ReturnType<typeof additionOf>): boolean {
    const { world } = this.#cluster;
    const dies = this.#pick(12) === 0 && this.#running.length > 1;
    if (this.#lag > 0) this.#exchange();
    const ends = world.ends.length;
    const client = world.request(server, addition);
    for (;;) {
      // It may be on this server's disk, and nowhere else.
      world.commit(server);
      if (dies && this.#pick(2) === 0) {
        world.crash(server);
        return false;
      }
      // It goes on under a new id, without its connections.
      if (world.ends.length > ends) this.#meet();
      const reply = world.answer(client);
      if (reply !== undefined) return reply.type === "writeReply";
      this.#exchange();
      world.pass(25);
    }
  }

  #oneOf<T>(items: readonly T[]): T {
    return items[this.#pick(items.length)] as T;
  }
}

it(`${RUNS} schedules from seed ${SEED}`, { timeout: 1_200_000 }, () => {
  for (let seed = SEED; seed < SEED + RUNS; seed++) {
    try {
      new Run(seed).check();
    } catch (error) {
      throw new Error(`VC_COUNTERS_SEED=${seed}: ${(error as Error).message}`, { cause: error });
    }
  }
});
