/** Runs devices against a simulated cluster. The same seed gives the same run. */
import type { Version } from "@vclock/protocol";
import { Random } from "@vclock/simulation";
import { heal, healOnce, settle } from "@vclock/simulation/internal";
import { firstMeta, hasKey } from "../../src/device/state.js";
import { memoryStorage } from "../../src/storage/storage.js";
import type { Canary } from "./canaries.js";
import { COUNTER, fail, History, type View } from "./history.js";
import { type Attempts, type Job, Link } from "./link.js";
import { Servers } from "./servers.js";
import { type Device, KEYS, SHORT_TTL_MS, Tab, type World } from "./tab.js";

const STEPS = 200;
const JOBS: readonly Job[] = ["push", "pull"];
/** In each, every device can finish a push and a pull. */
const DRAINING_ROUNDS_MAX = 150;

/** @returns how often rare things happened. @throws Violation */
export async function simulateDevices(
  seed: number,
  canary: Canary = {},
): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  const world = { random, canary, servers: new Servers(random), history: new History() };
  const links = await openDevices(world);
  await disturb(world, links);
  await finish(world, links);
  return world.history.counts;
}

async function openDevices(world: World): Promise<Link[]> {
  const { random, history } = world;
  const attempts: Attempts = new Map();
  const links: Link[] = [];
  for (let number = 2 + random.below(2); number > 0; number--) {
    const prefixes = random.pick([["a/"], ["a/", "b/"], ["a/", "b/"]]);
    const device: Device = {
      number,
      prefixes,
      storage: memoryStorage(),
      known: new Set(),
      bySerial: new Map(),
      incrementsIn: (amount) =>
        history.increments.filter((_, at) => Math.floor(amount / 4 ** at) % 4),
    };
    const tabs = Array.from({ length: random.pick([1, 1, 2]) }, () => new Tab(world, device));
    await tabs[0]?.run((draft) => draft.setMeta({ ...firstMeta(`d${number}`), prefixes }));
    for (const tab of tabs) await tab.refresh();
    links.push(...tabs.map((tab) => new Link(world, tab, attempts)));
  }
  return links;
}

async function disturb(world: World, links: readonly Link[]): Promise<void> {
  const { random, servers } = world;
  const [faults, losses] = [random.pick([1, 3, 6]), random.pick([0.03, 0.1, 0.2])];
  const frozenUntil = new Map<Link, number>();
  const sync = async (link: Link): Promise<void> => {
    const job = random.pick(JOBS);
    for (let steps = 1 + random.below(4); steps > 0; steps--) {
      const waits = await link.advance(job);
      if (random.chance(waits ? 0.3 : losses)) link.giveUp(job);
      if (random.chance(0.7)) servers.work();
    }
  };
  for (let step = 0; step < STEPS; step++) {
    const link = random.pick(links);
    if ((frozenUntil.get(link) ?? 0) > step) continue;
    const choices: [weight: number, act: () => unknown][] = [
      [55, () => sync(link)],
      [12, () => link.tab.edit()],
      [5, () => link.tab.begin()],
      [3, () => link.tab.increment()],
      [4, () => link.tab.refresh()],
      [3, () => link.late.splice(random.below(link.late.length + 1), 1)[0]?.()],
      [1, () => frozenUntil.set(link, step + random.below(80))],
      [4, () => servers.cluster.pass(random.pick([100, 1_000, 2_500]))],
      [faults, () => servers.fail()],
      [4, () => servers.repair()],
    ];
    let dice = random.below(choices.reduce((sum, [weight]) => sum + weight, 0));
    await choices.find(([weight]) => (dice -= weight) < 0)?.[1]();
  }
}

async function finish(world: World, links: readonly Link[]): Promise<void> {
  const { servers, history } = world;
  const { cluster } = servers;
  for (const link of links) for (const arrive of link.late) arrive();
  heal(cluster);
  await drain(world, links);
  // The short TTLs end, by the slowest clock.
  cluster.pass(SHORT_TTL_MS + 30_000);
  heal(cluster);
  await drain(world, links);
  const view = readAll(world);
  history.checkEnd(view);
  if (view.shown.length > 0) history.count("values at the end");
  for (const { tab } of links) checkEqual(tab, view);
}

/** Syncs until all outboxes are empty, and all tabs have the servers' cut. */
async function drain(world: World, links: readonly Link[]): Promise<void> {
  const { cluster } = world.servers;
  const isDone = ({
    tab: {
      database: { state },
    },
  }: Link): boolean =>
    state.pendingCount === 0 &&
    cluster.servers().every(({ clock }) => state.meta.clock.dominates(clock));
  for (let round = 0; round < DRAINING_ROUNDS_MAX; round++) {
    for (const link of links) for (const job of JOBS) await complete(world, link, job);
    if (links.every((link) => isDone(link) && !link.isLost)) return;
    if (round % 4 === 3) healOnce(cluster);
  }
  fail("stuck", "the devices do not come to rest");
}

/** Runs one push or pull without faults. */
async function complete({ servers }: World, link: Link, job: Job): Promise<void> {
  await link.tab.refresh();
  let waits = 0;
  do {
    if (await link.advance(job)) {
      if (++waits > 5) link.giveUp(job);
      else servers.cluster.pass(500);
    }
    settle(servers.cluster);
  } while (link.isBusy(job));
}

function readAll({ servers, history }: World): View {
  const found: [string, readonly Version[]][] = [];
  for (const key of [...KEYS, COUNTER]) {
    const read = { id: 1, key, consistency: "all", session: undefined, timeoutMs: 1_000 } as const;
    servers.ask(servers.pick(), { type: "read", ...read }, (reply) => {
      if (reply.type === "readReply") found.push([key, reply.versions]);
    });
    settle(servers.cluster);
  }
  if (found.length <= KEYS.length) fail("stuck", "a read fails after the cluster has healed");
  return history.viewOf(found);
}

function checkEqual({ device, view }: Tab, ofServers: View): void {
  const list = ({ shown, total }: View): string => {
    const own = shown.filter(({ made }) => hasKey(device.prefixes, made.key));
    return [...own.map(({ made }) => made.name).sort(), total].join(", ");
  };
  if (list(view) !== list(ofServers))
    fail("divergence", `d${device.number} has ${list(view)} instead of ${list(ofServers)}`);
}
