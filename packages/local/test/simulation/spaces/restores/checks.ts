/** What must hold after a restore: while the admins are away, and when they have decided. */
import { resend } from "../../../../src/rules/lost.js";
import { findUnsaved } from "../../../../src/rules/unsaved.js";
import { listLostRoles, type LostRole } from "../../../../src/rules/spaces/review.js";
import { discard } from "../../../../src/device/outbox/discard.js";
import { StateChanges } from "../../../../src/device/state.js";
import { fail } from "../../history.js";
import { BOB, BOBS_KEY, SPACE } from "../edge.js";
import { OTHER_SPACE } from "../people.js";
import { type Event, EVENTS, type Member, NEEDS, shows, type Team } from "./team.js";

/** A device asks again about a space within ten minutes. */
const HEALED_MS = 700_000;
const SETTLED_MS = 40_000;

export async function heal({ world, edge }: Team, members: readonly Member[]): Promise<void> {
  world.isRough = false;
  edge.full.clear();
  for (const { link } of members) link.state = "up";
  // A server that has taken a new id meanwhile connects to its peers again.
  for (let round = 0; round < 2; round++) {
    world.servers.repair();
    await world.run(SETTLED_MS);
  }
}

/** Only a lost removal or a lost role delays edits, only in that space, and the status says why. */
export async function checkWithoutAdmins(team: Team): Promise<void> {
  for (const member of team.others) {
    const { state, monitor } = member.engine;
    const waiting = [...state.unsent.values(), ...state.sent.values()].map(({ key }) => key);
    const needs = NEEDS[member.user];
    const mayWait = member.seen.has("removal") || (needs !== undefined && member.seen.has(needs));
    checkNotRejected(member);
    if (waiting.length === 0) continue;
    if (!mayWait || waiting.some((key) => key.startsWith(OTHER_SPACE)))
      fail("waits", `${member.user} has ${waiting.join()}`);
    const { detail = "" } = monitor.status.error ?? {};
    if (!detail.startsWith("lost-")) fail("waits", `${member.user} does not say why`);
    team.world.history.count(detail);
  }
  await letBobRead(team);
}

export async function checkEnd(team: Team): Promise<void> {
  const { world, admins } = team;
  const admin = world.random.pick(admins);
  const versionsAt = async (key: string) => (await team.clientOf(admin.user).read(key)).versions;
  const holds = async (event: Event) => shows(event, await versionsAt(SPACE + EVENTS[event][0]));
  for (const event of ["removal", "demotion", "withdrawal", "leaving"] as const)
    if (admins.some(({ seen }) => seen.has(event)) && !(await holds(event))) fail("undone", event);
  for (const key of team.states) if ((await versionsAt(key)).length === 0) fail("undone", key);
  await letBobRead(team);

  for (const event of ["joining", "promotion"] as const) {
    const [path, role] = EVENTS[event];
    if (await holds(event)) fail("raised", `${event} has returned without an admin`);
    const isListed = lostRoles(admin).some(({ user }) => path.endsWith(user));
    if (admin.seen.has(event) && !isListed) fail("unlisted", event);
    await admin.set(SPACE + path, role);
  }
  if (!(await holds("removal"))) await endWait(team, admin);

  const members = team.all.filter(({ isGone }) => !isGone);
  // What has met the quota is lost again, until the app sends it once more.
  for (const { engine } of members)
    await engine.run((delta) => resend(delta, engine.platform.now().wallMs), "edit");
  const isDrained = ({ engine }: Member): boolean => engine.state.pendingCount === 0;
  if (!(await world.run(HEALED_MS, () => members.every(isDrained))))
    fail("progress", `the outbox of ${members.find((each) => !isDrained(each))?.user} is stuck`);
  for (const member of members) {
    checkNotRejected(member);
    for (const key of member.written) if ((await versionsAt(key)).length === 0) fail("lost", key);
    if (findUnsaved(new StateChanges(member.engine.state), member.engine.monitor.tabWork))
      fail("progress", `${member.user} cannot sign out`);
  }
}

/** No admin's device knows of Bob's removal. From here on he may read, so he does not try. */
async function endWait({ world, others }: Team, admin: Member): Promise<void> {
  const how = world.random.pick(["none", "reader", "the app"]);
  if (others.some(({ seen }) => seen.has("removal"))) world.history.count(`wait ends by ${how}`);
  if (how !== "the app") return admin.set(BOBS_KEY, how);
  for (const member of others)
    for (const { id } of lostRoles(member).filter(({ user }) => user === BOB))
      await member.engine.run((delta) => discard(delta, id), "free");
}

/** The edge fails the run if he gets a secret. */
async function letBobRead(team: Team): Promise<void> {
  team.clientOf(BOB).ask({ type: "read", key: SPACE, page: { after: undefined, limit: 1_000 } });
  await team.world.run(1_000);
}

export function checkNotRejected({ engine, user }: Member): void {
  const [first] = new StateChanges(engine.state).list("rejected");
  if (first !== undefined) fail("rejected", `${first.key} of ${user}: ${first.error.message}`);
}

function lostRoles({ engine }: Member): LostRole[] {
  return listLostRoles(new StateChanges(engine.state), SPACE);
}
