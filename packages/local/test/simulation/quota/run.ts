/**
 * A user writes beyond the quota, which real replicas enforce, and then shortens or deletes values
 * until what the device shows would fit. The outbox must drain, and the servers must then have
 * exactly that. The same seed gives the same run.
 *
 * @see SPEC.md D-7, P-14
 */
import { CausalContext } from "@vclock/clock";
import { Random } from "@vclock/simulation";
import type { StoredVersion } from "../../../src/device/state.js";
import { readInteger } from "../../../src/device/view.js";
import { Cluster } from "../cluster.js";
import { Edge } from "../edge.js";
import { COUNTER, fail } from "../history.js";
import { Link } from "../link.js";
import { Sites } from "../sites.js";
import { World } from "../world.js";
import { idOf, Ledger } from "./ledger.js";
import { User, type Wish } from "./user.js";

const STEPS = 30;
const QUOTA_BYTES = 20_000;
/** Covers the keys, the stamps, the counter and the receipts. */
const OVERHEAD_BYTES = 4_000;
const DRAIN_MS = 120_000;
const RECORDS = ["a/{1}", "a/{2}", "a/{3}"].map((head) => [head, `${head}/x`, `${head}/y`]);
const KEYS = RECORDS.flat();

/** @returns how often rare things happened. @throws Violation */
export async function simulateQuota(seed: number): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  const servers = random.chance(0.3)
    ? new Sites(random, QUOTA_BYTES)
    : new Cluster(random, false, QUOTA_BYTES);
  const world = new World(random, servers, {});
  const ledger = new Ledger();
  const user = new User(world, new Link(world, new Edge(world), false), ledger);
  world.history.count(servers instanceof Sites ? "sites" : "cluster");
  world.history.arrived = (request) => (reply) => {
    if (reply.type === "writeReply") ledger.accepted(request);
    if (reply.type === "errorReply" && reply.detail === "quota") world.history.count("quota");
  };
  world.look = () => {
    for (const { merged, receipt } of user.leader.state.sent.values())
      if (merged) world.history.count(receipt ? "merged and accepted" : "merged");
  };
  const habits = { siblings: random.chance(0.5), discards: random.chance(0.5) };
  try {
    await user.reopen();
    for (let step = 0; step < STEPS; step++) {
      await act(user, habits);
      await user.leader.database.refresh();
      await world.run(random.pick([0, 0, 1, 10, 60, 500]));
    }
    await finish(user);
    return world.history.counts;
  } finally {
    await user.close();
  }
}

async function act(user: User, habits: { siblings: boolean; discards: boolean }): Promise<void> {
  const { link, world } = user;
  const { random, servers } = world;
  const record = random.pick(RECORDS);
  const wish = (key: string): Wish => ({
    key,
    bytes: random.pick([undefined, 10, 10, 3_000, 9_000, 25_000]),
  });
  const some = new Set([1, 2].map(() => random.pick(servers.parts > 1 ? record : KEYS)));
  const key = random.pick(KEYS);
  const contexts = user.shown(key).map(({ dot }) => CausalContext.empty.add(dot));
  const context = random.pick([CausalContext.empty, ...contexts]);
  const deletes = record.map((each, at) => ({
    key: each,
    bytes: at === 0 ? 9_000 : undefined,
    isExpendable: at === 0,
  }));
  const choices: [weight: number, act: () => unknown][] = [
    [10, () => user.write([wish(key)])],
    [5, () => user.write(record.map(wish))],
    [4, () => user.write([...some].map(wish))],
    [2, () => user.write(deletes)],
    [habits.siblings ? 6 : 0, () => user.write([{ ...wish(key), context }])],
    [habits.discards ? 4 : 0, () => user.discard()],
    [2, () => user.increment()],
    [user.discarding === 0 ? 1 : 0, () => user.reopen()],
    [1, () => link.disconnect()],
    [link.state === "up" ? 1 : 4, () => (link.state = link.state === "up" ? "down" : "up")],
  ];
  let dice = random.below(choices.reduce((sum, [weight]) => sum + weight, 0));
  await choices.find(([weight]) => (dice -= weight) < 0)?.[1]();
}

async function finish(user: User): Promise<void> {
  const { world, link, leader } = user;
  link.state = "up";
  if (!(await world.run(DRAIN_MS, () => user.discarding === 0))) fail("stuck", "a discard");
  await makeRoom(user);
  const expected = contentOf(user);
  if (!(await world.run(DRAIN_MS, () => leader.state.pendingCount === 0)))
    fail("stuck", `${expected}: ${JSON.stringify(leader.monitor.status)}`);
  if (contentOf(user) !== expected) fail("net effect", `${contentOf(user)} instead of ${expected}`);
  for (const at of [0, 1, 2]) user.checkOutcomes(at, leader.state, true);
  await world.run(0);
}

/** Shortens or deletes values, until those that the device shows would fit. */
async function makeRoom(user: User): Promise<void> {
  const { random } = user.world;
  const bytesOf = (keys: readonly string[]): number =>
    keys.flatMap((key) => user.shown(key)).reduce((sum, { value }) => sum + value.bytes.length, 0);
  for (;;) {
    await user.leader.database.refresh();
    if (bytesOf(KEYS) + OVERHEAD_BYTES <= QUOTA_BYTES) return;
    const key = random.pick(KEYS.filter((each) => bytesOf([each]) > 1_000));
    await user.write([{ key, bytes: random.pick([undefined, 10]) }]);
    await user.world.run(random.pick([0, 10, 500]));
  }
}

/** Leaves out the values that the device may turn into deletes. */
function contentOf(user: User): string {
  const idsOf = (versions: readonly StoredVersion[]): number[] =>
    versions.map(({ value }) => idOf(value)).filter((id) => !user.ledger.writes[id]?.isExpendable);
  const ids = KEYS.flatMap((key) => idsOf(user.shown(key))).sort((a, b) => a - b);
  return `${ids.join()}; count ${user
    .shown(COUNTER)
    .map(({ value }) => readInteger(value))
    .join()}`;
}
