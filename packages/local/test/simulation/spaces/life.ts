/**
 * Bob has created a space, and Ann is an admin. He steps down, leaves and returns by a link, while
 * she demotes him, removes him, or deletes the space. The same seed gives the same run.
 *
 * @see SPEC.md A-5, A-10
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  CONTENTS,
  DELETED,
  isWeaker,
  type Role,
  STEPPED_DOWN,
  weakestRole,
} from "@vclock/protocol/internal";
import { Random } from "@vclock/simulation";
import { Cluster } from "../cluster.js";
import { fail } from "../history.js";
import { Sites } from "../sites.js";
import { World } from "../world.js";
import { ANN, BACKEND, BOB, LINK_HASH, SECRET, SpaceEdge, type SpaceHooks } from "./edge.js";
import { Client, encodeText } from "./people.js";

const STEPS = 80;
const OWN_SPACES = `spaces/{${BOB}/`;
const SPACE = `${OWN_SPACES}a}/`;
const ANNS_KEY = `${SPACE}members/${ANN}`;
const BOBS_KEY = `${SPACE}members/${BOB}`;

const update = (key: string, text: string) => ({ type: "update", key, value: encodeText(text) });
const JOINING = update(`${SPACE}join`, "link");

class Life {
  readonly #world: World;
  readonly #ann: Client;
  readonly #bob: Client;
  readonly #backend: Client;
  /** The weakest role that Ann has tried to give Bob. She never raises it. */
  #tried: Role = "admin";
  /** The weakest of those that a server has taken. */
  #ceiling: Role = "admin";
  #hasTriedLock = false;
  /** Whether Ann's session has a removal or the lock. */
  #isShutOut = false;
  /** The keys that were confirmed at `quorum`, and those of them that an emptying must remove. */
  readonly #confirmed: string[] = [];
  #emptied: readonly string[] = [];
  #writers = 0;

  constructor(world: World, edge: SpaceEdge) {
    this.#world = world;
    this.#ann = new Client(world, edge, ANN);
    this.#bob = new Client(world, edge, BOB);
    this.#backend = new Client(world, edge, BACKEND);
  }

  async begin(): Promise<void> {
    await this.#insist(this.#backend, update(ANNS_KEY, "admin"));
    await this.#insist(this.#backend, update(`${SPACE}invitations/${LINK_HASH}`, "admin"));
  }

  act(step: number): void {
    const { random, servers } = this.#world;
    const late = step > STEPS / 3 ? 1 : 0;
    const choices: [weight: number, act: () => unknown][] = [
      [6, () => this.#ask(this.#bob, update(SPACE + STEPPED_DOWN, ANN), "Bob steps down")],
      [8, () => this.#leave()],
      [12, () => this.#ask(this.#bob, JOINING, "Bob joins")],
      [2, () => this.#ask(this.#bob, update(BOBS_KEY, "admin"))],
      [20, () => this.#pry()],
      [12, () => this.#write(step)],
      [3 * late, () => this.#lower("reader")],
      [2 * late, () => this.#lower("none")],
      [0.5 * late, () => this.#delete()],
      [3, () => servers.isolate(random.pick(servers.names))],
      [2, () => servers.fail()],
      [6, () => servers.repair()],
    ];
    let dice = random.fraction() * choices.reduce((sum, [weight]) => sum + weight, 0);
    choices.find(([weight]) => (dice -= weight) < 0)?.[1]();
  }

  /**
   * After healing, a link gives Bob exactly what Ann has left him, and an emptied space is empty.
   */
  async finish(): Promise<void> {
    const { history } = this.#world;
    this.#bob.ask({ ...JOINING, consistency: "quorum" });
    await this.#world.run(6_000);
    const role = weakestRole((await this.#backend.read(BOBS_KEY)).versions);
    history.count(`Bob ends as ${role}`);
    if (role !== undefined && isWeaker(this.#ceiling, role) && this.#emptied.length === 0)
      fail("raised", `Ann set ${this.#ceiling}, and Bob is ${role}`);
    if (role !== undefined && isWeaker(role, this.#tried) && !this.#hasTriedLock)
      fail("lowered", `Ann tried no less than ${this.#tried}, and Bob is ${role}`);
    for (const key of this.#emptied)
      if ((await this.#backend.read(key)).versions.length > 0) fail("left over", key);
    for (let round = 0; round < 10; round++) this.#pry();
    await this.#world.run(1_000);
  }

  /** Any client can call its request a retry. */
  #leave(): void {
    const isRepeat = this.#world.random.chance(0.3);
    const writer = { id: `w${this.#writers++}`, number: 1, isRepeat };
    this.#ask(this.#bob, { ...update(BOBS_KEY, "none"), writer }, "Bob leaves");
  }

  #lower(role: Role): void {
    if (isWeaker(this.#tried, role)) return;
    this.#tried = role;
    // With an empty context, a demotion that is overtaken by the removal does not undo it.
    const request = { ...update(BOBS_KEY, role), context: CausalContext.empty };
    this.#ask(this.#ann, request, `Ann sets ${role}`, () => {
      if (isWeaker(role, this.#ceiling)) this.#ceiling = role;
      this.#isShutOut ||= role === "none";
    });
  }

  #write(step: number): void {
    const { random } = this.#world;
    const text = this.#isShutOut ? SECRET : "open";
    const key = `${random.pick([SPACE, `${SPACE.slice(0, -1)}+files/`])}${text} ${step}`;
    const consistency = random.pick(["one", "quorum"]);
    this.#ask(this.#ann, { ...update(key, text), consistency }, undefined, () => {
      if (consistency === "quorum") this.#confirmed.push(key);
    });
  }

  #delete(): void {
    this.#hasTriedLock = true;
    this.#ask(this.#ann, update(SPACE + DELETED, ANN), "Ann locks", () => {
      const before = [...this.#confirmed];
      const request = { type: "delete", key: SPACE + CONTENTS, consistency: "quorum" };
      this.#ask(this.#ann, request, "Ann empties", () => (this.#emptied = [ANNS_KEY, ...before]));
    });
  }

  #pry(): void {
    const { random } = this.#world;
    const prefix = random.pick([SPACE, OWN_SPACES]);
    const page = { after: undefined, limit: random.pick([1, 100]) };
    const watch = { since: VersionVector.empty, limit: 100, waitMs: 5_000, timeoutMs: 7_000 };
    this.#bob.ask(
      random.pick([
        { type: "read", key: prefix, page },
        { type: "keys", prefix, ...page, conflictsOnly: false },
        { type: "changes", prefix, ...watch },
      ]),
    );
  }

  #ask(client: Client, request: object, event?: string, done?: () => unknown): void {
    const consistency = this.#world.random.pick(["one", "one", "quorum"]);
    client.ask({ consistency, ...request }, ({ type }) => {
      if (type !== "writeReply") return;
      if (event !== undefined) this.#world.history.count(event);
      done?.();
    });
  }

  async #insist(client: Client, request: object): Promise<void> {
    const replies = new Set<string>();
    while (!replies.has("writeReply")) {
      client.ask(request, ({ type }) => replies.add(type));
      await this.#world.run(1_000);
    }
  }
}

/** @returns how often rare things happened. @throws Violation */
export async function simulateLife(
  seed: number,
  canary: SpaceHooks = {},
): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  const servers = random.chance(0.3) ? new Sites(random) : new Cluster(random, false);
  const world = new World(random, servers, {});
  const life = new Life(world, new SpaceEdge(world, canary));
  await life.begin();
  world.isRough = true;
  for (let step = 0; step < STEPS; step++) {
    life.act(step);
    await world.run(random.pick([0, 0, 5, 20, 100, 500]));
  }
  world.isRough = false;
  for (let round = 0; round < 2; round++) {
    servers.repair();
    await world.run(15_000);
  }
  await life.finish();
  return world.history.counts;
}
