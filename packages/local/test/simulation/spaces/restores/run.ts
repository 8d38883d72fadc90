/**
 * The membership of a space changes after a backup, and the servers then go back to that backup.
 * Ann owns the space, Carl is an admin, Wendy writes and Rita reads. Jon joins, Lea leaves, Dora is
 * demoted, and Bob is removed. The same seed gives the same run.
 *
 * @see SPEC.md A-11
 */
import { STEPPED_DOWN } from "@vclock/protocol/internal";
import { Random } from "@vclock/simulation";
import { Cluster } from "../../cluster.js";
import { fail } from "../../history.js";
import { Sites } from "../../sites.js";
import { World } from "../../world.js";
import { ANN, BOB, CARL, LINK_HASH, SPACE, SpaceEdge } from "../edge.js";
import { encodeText, OTHER_SPACE } from "../people.js";
import type { SpaceCanary } from "../run.js";
import { checkEnd, checkNotRejected, checkWithoutAdmins, heal } from "./checks.js";
import { DORA, EVENTS, JON, LEA, type Member, RITA, SECOND_LINK, Team, WENDY } from "./team.js";

const STEPS = 20;

/** @returns how often rare things happened. @throws Violation */
export async function simulateRestores(
  seed: number,
  canary: SpaceCanary = {},
): Promise<ReadonlyMap<string, number>> {
  const random = new Random(BigInt(seed));
  const servers = seed % 4 === 0 ? new Sites(random) : new Cluster(random, false);
  const world = new World(random, servers, {});
  world.history.count(servers instanceof Sites ? "sites" : "cluster");
  const team = new Team(world, new SpaceEdge(world, canary));
  const undo = canary.patch?.();
  try {
    await begin(team);
    await changeMembers(team);
    await endOwnership(team);
    for (const { link } of team.all) link.state = "down";
    for (let step = 0; step < STEPS; step++) await random.pick(team.all).work();
    goBack(team);
    await recover(team);
    return world.history.counts;
  } finally {
    undo?.();
    for (const { engine } of team.all) await engine.close();
  }
}

async function begin(team: Team): Promise<void> {
  const { world } = team;
  const roles = { [CARL]: "admin", [DORA]: "admin", [WENDY]: "writer", [RITA]: "reader" };
  for (const [user, role] of Object.entries({ ...roles, [BOB]: "writer", [LEA]: "writer" }))
    await team.update(ANN, `${SPACE}members/${user}`, role);
  for (const user of [CARL, WENDY, RITA, JON])
    await team.update(ANN, `${OTHER_SPACE}members/${user}`, "writer");
  for (const path of [`invitations/${LINK_HASH}`, SECOND_LINK])
    await team.update(ANN, SPACE + path, "writer");
  await world.run(1_000);
  world.servers.backUp();
  for (const member of team.all) await member.open();
  await world.run(3_000);
  world.look = () => team.all.forEach((member) => member.look());
}

/** Some devices miss some of the changes. */
async function changeMembers(team: Team): Promise<void> {
  const { world } = team;
  const { random } = world;
  const byAdmin = (event: keyof typeof EVENTS) => () =>
    confirmed(team, random.pick(team.admins), SPACE + EVENTS[event][0], EVENTS[event][1]);
  const acts = [
    ...(["removal", "demotion", "withdrawal", "promotion"] as const).map(byAdmin),
    () => team.update(LEA, `${SPACE}members/${LEA}`, "none"),
    () => confirmed(team, team.jon, `${SPACE}join`, "link"),
  ];
  while (acts.length > 0) {
    const [act] = acts.splice(random.below(acts.length), 1);
    if (random.chance(0.7)) await act?.();
    for (const member of team.all) {
      member.link.state = random.chance(0.2) ? "down" : "up";
      member.engine.retry();
      if (random.chance(0.5)) await member.work();
    }
    await world.run(random.pick([0, 50, 3_000]));
  }
}

/** Ann may step down, or Carl may lose his device. */
async function endOwnership(team: Team): Promise<void> {
  const { ann, carl, world } = team;
  const end = world.random.pick([
    "none",
    "none",
    "lost device",
    "lost device",
    "step-down",
    "hand-over",
    "none",
  ]);
  world.history.count(`ends with: ${end}`);
  carl.isGone = end === "lost device";
  if (end === "none" || carl.isGone) return;
  const key = SPACE + STEPPED_DOWN;
  await confirmed(team, ann, key, CARL);
  team.states.push(key);
  if (end !== "step-down") await ann.dropSpace();
}

async function confirmed(
  { world }: Team,
  member: Member,
  key: string,
  text: string | undefined,
): Promise<void> {
  member.link.state = "up";
  member.engine.retry();
  await member.set(key, text);
  if (!(await world.run(60_000, () => member.engine.state.pendingCount === 0)))
    fail("progress", `${key} is stuck`);
  checkNotRejected(member);
}

function goBack({ world }: Team): void {
  const how = world.random.pick(["restore", "restore", "rollback"] as const);
  if (world.servers.goBack(how)) world.history.count(how);
}

async function recover(team: Team): Promise<void> {
  const { random } = team.world;
  if (random.chance(0.6)) {
    await disturb(team, team.others);
    await heal(team, team.others);
    await checkWithoutAdmins(team);
  }
  const present = team.all.filter((member) => member !== team.carl || !member.isGone);
  await disturb(team, present);
  await heal(team, present);
  await checkEnd(team);
}

async function disturb(team: Team, members: readonly Member[]): Promise<void> {
  const { world, edge } = team;
  const { random, servers } = world;
  world.isRough = true;
  for (let step = 0; step < STEPS; step++) {
    const member = random.pick(members);
    const choices: [weight: number, act: () => unknown][] = [
      [10, () => member.work()],
      [10, () => (member.link.state = "up")],
      [6, () => pry(team)],
      [2, () => (member.link.state = "down")],
      [2, () => member.link.disconnect()],
      [2, () => edge.full.delete(member.user) || edge.full.add(member.user)],
      [1, () => servers.isolate(random.pick(servers.names))],
      [1, () => servers.fail()],
      [3, () => servers.repair()],
      [1, () => random.chance(0.5) && servers.goBack("restore") && world.history.count("again")],
    ];
    let dice = random.below(choices.reduce((sum, [weight]) => sum + weight, 0));
    await choices.find(([weight]) => (dice -= weight) < 0)?.[1]();
    await world.run(random.pick([0, 20, 500, 3_000]));
  }
}

/** Bob reads the space, or opens his link, which must not count as the decision of an admin. */
function pry(team: Team): void {
  const read = { type: "read", key: SPACE, page: { after: undefined, limit: 1_000 } };
  const join = { type: "update", key: `${SPACE}join`, value: encodeText("link") };
  team.clientOf(BOB).ask(team.world.random.pick([read, join]));
}
