/**
 * Ann owns a space, and Carl is an admin. Either may remove Bob, who keeps a valid invitation and
 * tries everything at every server. The same seed gives the same run.
 *
 * @see SPEC.md P-16
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { weakestRole } from "@vclock/protocol/internal";
import { Random } from "@vclock/simulation";
import { classifyPrefix } from "../../../src/device/prefixes.js";
import { Cluster } from "../cluster.js";
import { fail } from "../history.js";
import { Sites } from "../sites.js";
import { World } from "../world.js";
import {
  ANN,
  BACKEND,
  BOB,
  BOBS_KEY,
  CARL,
  LINK_HASH,
  SPACE,
  SpaceEdge,
  type SpaceHooks,
} from "./edge.js";
import { Client, encodeText, OTHER_SPACE, Person } from "./people.js";

const STEPS = 70;
/** A device asks again about a space within ten minutes. */
const HEALED_MS = 700_000;

export interface SpaceCanary extends SpaceHooks {
  /** Replaces a part of the device. @returns undoes that */
  readonly patch?: () => () => void;
}

interface Cast {
  readonly world: World;
  readonly edge: SpaceEdge;
  readonly clients: readonly [ann: Client, carl: Client, bob: Client];
  readonly people: readonly [ann: Person, carl: Person, bob: Person];
  /** Whether the servers are restored from backups. Only devices notice that in time. */
  readonly hasRestores: boolean;
}

/** @returns how often rare things happened. @throws Violation */
export async function simulateSpaces(
  seed: number,
  canary: SpaceCanary = {},
): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  const servers = random.chance(0.3) ? new Sites(random) : new Cluster(random, false);
  const world = new World(random, servers, {});
  const edge = new SpaceEdge(world, canary);
  const cast = {
    world,
    edge,
    clients: [ANN, CARL, BOB].map((user) => new Client(world, edge, user)),
    people: [ANN, CARL, BOB].map((user) => new Person(world, edge, user)),
    hasRestores: servers instanceof Cluster && random.chance(0.25),
  } as unknown as Cast;
  edge.keepsRemovals = servers.isOne && !cast.hasRestores;
  world.history.count(servers instanceof Sites ? "sites" : "cluster");
  world.look = () => cast.people.forEach(({ link }) => link.check());
  const undo = canary.patch?.();
  try {
    await begin(cast);
    world.isRough = true;
    for (let step = 0; step < STEPS; step++) {
      await disturb(cast, step);
      await world.run(random.pick([0, 0, 5, 20, 100, 500, cast.hasRestores ? 3_000 : 20]));
    }
    await finish(cast);
    return world.history.counts;
  } finally {
    undo?.();
    for (const { engine } of cast.people) await engine.close();
  }
}

async function begin({ world, clients: [ann], people }: Cast): Promise<void> {
  const { random, servers } = world;
  const role = random.pick(["reader", "writer", "admin"]);
  const keys = [
    [`${SPACE}members/${CARL}`, "admin"],
    [`${SPACE}invitations/${LINK_HASH}`, role],
    [`${OTHER_SPACE}members/${BOB}`, "writer"],
    ...(random.chance(0.7) ? [[BOBS_KEY, role]] : []),
  ];
  for (const [key, text = ""] of keys) {
    const replies: string[] = [];
    while (!replies.includes("writeReply")) {
      ann.ask({ type: "update", key, value: encodeText(text) }, ({ type }) => replies.push(type));
      await world.run(1_000);
    }
  }
  servers.backUp();
  for (const { engine } of people) await engine.open();
  await world.run(500);
}

async function disturb(cast: Cast, step: number): Promise<void> {
  const { world, edge, clients, people, hasRestores } = cast;
  const { random, servers, history } = world;
  const [client, person] = [random.pick(clients.slice(0, 2)), random.pick(people.slice(0, 2))];
  const { link } = random.pick(people);
  const role = random.pick(["reader", "writer", "admin"] as const);
  const removes = step > 10 ? 3 : 0;
  const withClients = hasRestores ? 0 : 1;
  // A later decision replaces a lost removal, even if its admin did not know of that.
  const mayOverrule = hasRestores && people.some(({ hasRemoved }) => hasRemoved);
  const demotion = { type: "update", key: `${SPACE}members/${CARL}`, value: encodeText("writer") };
  const choices: [weight: number, act: () => unknown][] = [
    [hasRestores ? removes : 0, () => loseRemoval(cast, person)],
    [30, () => pry(clients[2])],
    [10 * withClients, () => client.write()],
    [4 * withClients, () => new Client(world, edge, BACKEND).write()],
    [6 * withClients, () => client.setRole(random.chance(0.5) ? role : undefined)],
    [removes * withClients, () => race(client, clients[2])],
    [12, () => person.write()],
    [2, () => person.delete()],
    [3, () => mayOverrule || person.setRole(role)],
    [removes, () => person.setRole("none")],
    [1, () => clients[0].ask({ ...demotion, session: undefined })],
    [1, () => edge.full.delete(person.user) || edge.full.add(person.user)],
    [2, () => link.disconnect()],
    [3, () => (link.state = link.state === "up" ? "down" : "up")],
    [4, () => servers.isolate(random.pick(servers.names))],
    [2, () => servers.fail()],
    [4, () => servers.repair()],
    [hasRestores ? 2 : 0, () => servers.goBack("restore") && history.count("restore")],
  ];
  let dice = random.below(choices.reduce((sum, [weight]) => sum + weight, 0));
  await choices.find(([weight]) => (dice -= weight) < 0)?.[1]();
}

/** The servers lose a removal, while its device writes offline. */
async function loseRemoval({ world }: Cast, person: Person): Promise<void> {
  await person.setRole("none");
  await world.run(3_000, () => person.engine.state.pendingCount === 0);
  person.link.state = "down";
  await person.write();
  world.servers.goBack("restore");
}

/** A client removes Bob, while he writes his own role at every server. */
function race(client: Client, bob: Client): void {
  for (const server of bob.world.servers.names)
    bob.ask({ type: "update", key: BOBS_KEY, value: encodeText("admin") }, undefined, server);
  client.setRole("none");
}

/** Bob makes some request that could show him a secret, or bring him back. */
function pry(bob: Client): void {
  const { random } = bob.world;
  const watch = { type: "changes", prefix: SPACE, limit: 100, waitMs: 5_000, timeoutMs: 7_000 };
  const page = { after: undefined, limit: 100 };
  bob.ask(
    random.pick([
      { type: "read", key: `${SPACE}k` },
      { type: "read", key: SPACE, page },
      { type: "keys", prefix: SPACE, ...page, conflictsOnly: false },
      { ...watch, since: VersionVector.empty },
      { ...watch, since: VersionVector.empty, prefix: `${SPACE}s` },
      { type: "update", key: `${SPACE}k`, value: encodeText("open"), context: CausalContext.empty },
      { type: "update", key: `${SPACE}join`, value: encodeText("link") },
      { type: "update", key: BOBS_KEY, value: encodeText("admin") },
    ]),
  );
}

/** After healing, nothing is pending or lost, and Bob's device shows what he may see. */
async function finish({ world, edge, clients, people, hasRestores }: Cast): Promise<void> {
  const [ann, carl, bob] = people;
  const reader = new Client(world, edge, ANN);
  world.isRough = false;
  world.servers.repair();
  edge.full.clear();
  for (const { link } of people) link.state = "up";
  await world.run(15_000);
  // A server that has taken a new id meanwhile connects to its peers again.
  world.servers.repair();
  const isDrained = ({ engine }: Person): boolean =>
    engine.state.pendingCount === 0 && engine.monitor.status.online;
  const drain = (): Promise<boolean> => world.run(HEALED_MS, () => people.every(isDrained));
  // If only Carl knows of a lost removal, and he was demoted, he waits for an admin.
  if (!(await drain()) && carl.engine.monitor.status.error?.detail === "lost-removal")
    await ann.setRole("none");
  if (!(await drain())) fail("progress", "an outbox is stuck");
  await world.run(6_000);
  const role = weakestRole((await reader.read(BOBS_KEY)).versions);
  world.history.count(`Bob ends as ${role}`);
  const isRight = (): boolean => {
    const { meta, rows } = bob.engine.state;
    const hasData = [...rows].some(
      ([key, row]) => key.startsWith(SPACE) && row.versions.length > 0,
    );
    const state = (role ?? "none") === "none" ? "denied" : "current";
    return (
      classifyPrefix(meta, OTHER_SPACE) === "current" &&
      classifyPrefix(meta, SPACE) === state &&
      !(role === "none" && hasData)
    );
  };
  if (!(await world.run(HEALED_MS, isRight)))
    fail("progress", `Bob's device is not that of ${role}`);
  for (let round = 0; round < 10; round++) pry(clients[2]);
  for (const { engine, written } of hasRestores ? [] : people) {
    for (const key of written) {
      if (engine.state.row(key).rejected.length > 0) world.history.count("rejected");
      else if ((await reader.read(key)).versions.length === 0) fail("lost", key);
    }
  }
  await world.run(1_000);
}
