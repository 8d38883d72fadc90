/**
 * Carries out the actions of a schedule. An action that is impossible in the present state does
 * nothing.
 */
import type { Action, ActionType, ClientAction, SiteAction } from "../schedule/action.js";
import { dataBytes } from "./capacity.js";
import type { SimulatedCluster } from "./cluster.js";
import { describeRequest } from "./describe.js";
import { canLoseDisk, cloneDisk, restoreDisk, spendLoss } from "./disk-faults.js";
import type { Instance } from "./instance.js";

type Handlers = {
  readonly [Type in Exclude<ActionType, SiteAction["type"]>]: (
    cluster: SimulatedCluster,
    action: Extract<Action, { type: Type }>,
    /** The action's `server`, if the action has one and the cluster knows it. */
    instance: Instance | undefined,
  ) => void;
};

/** A schedule cannot add more members. */
const SERVERS_MAX = 9;

function ask(cluster: SimulatedCluster, action: ClientAction, instance?: Instance): void {
  if (instance?.isRunning !== true || hasClones(cluster)) return;
  const asked = cluster.clients.ask(action, action.server, cluster.time);
  if (asked !== undefined) cluster.request(instance, asked);
}

const HANDLERS: Handlers = {
  request: ask,
  readMany: ask,
  updateMany: ask,
  add: ask,
  lease: ask,
  watch: (cluster, action, instance) => {
    if (instance?.isRunning !== true || hasClones(cluster)) return;
    const following = cluster.followers.ask(action, action.server);
    if (following === undefined) return;
    const { handle: client, request } = following;
    const text = (): string => `${action.client}: ${describeRequest(request)}`;
    cluster.journal.note("request", instance, text);
    cluster.input(instance, { type: "request", client, request });
  },
  deliver: (cluster, { from, to, at, copy }) => {
    const flight = cluster.network.take(from, to, at, copy);
    if (flight === undefined) return;
    if (at > 0) cluster.journal.fault("reorder");
    if (copy) cluster.journal.fault("double", undefined, `#${flight.number}`);
    cluster.deliver(flight);
  },
  lose: (cluster, { from, to, at }) => {
    const flight = cluster.network.drop(from, to, at);
    if (flight === undefined) return;
    cluster.journal.fault("lose");
    const sender = cluster.instances.get(from);
    cluster.journal.note("lose", sender, () => flight.message.type, flight, to);
  },
  commit: (cluster, { server }) => void cluster.commit(server),
  refuse: (cluster, _, instance) => {
    if (instance?.batch === undefined) return;
    cluster.journal.fault("disk full", instance);
    cluster.refuse(instance);
  },
  limit: (cluster, { bytes }, instance) => {
    if (instance === undefined) return;
    cluster.journal.fault("small disk", instance, `${bytes} bytes free`);
    instance.capacityBytes = dataBytes(instance.disk) + bytes;
  },
  pass: (cluster, { ms }) => cluster.pass(ms),
  jump: (cluster, { ms }, instance) => {
    if (instance?.isRunning !== true) return;
    cluster.journal.fault("clock jump", instance, `${ms} ms`);
    instance.aheadMs += ms;
    instance.wallAheadMs += ms;
    cluster.jumpedMs += ms;
    cluster.input(instance, { type: "tick" });
  },
  connect: (cluster, { a, b }) => void cluster.connect(a, b),
  disconnect: (cluster, { a, b }) => {
    if (!cluster.network.isConnected(a, b)) return;
    cluster.journal.fault("disconnect", undefined, `${a} ${b}`);
    cluster.disconnect(a, b);
  },
  block: ({ network, instances, journal }, { from, to }) => {
    if (network.isBlocked(from, to) || !instances.has(from) || !instances.has(to)) return;
    journal.fault("one-way cut", undefined, `${from} to ${to}`);
    network.setBlocked(from, to, true);
  },
  unblock: ({ network, journal }, { from, to }) => {
    if (!network.isBlocked(from, to)) return;
    journal.note("note", undefined, () => `${from} reaches ${to} again`);
    network.setBlocked(from, to, false);
  },
  crash: (cluster, { server, batch }, instance) => {
    if (instance?.isRunning !== true) return;
    const moment = instance.batch === undefined ? "at rest" : `batch ${batch}`;
    const { phase } = cluster.status(instance);
    cluster.journal.fault(`crash, ${moment}`, instance);
    if (phase === "applying") cluster.journal.fault("crash while a stage is applied", instance);
    cluster.crash(server, batch);
  },
  start: (cluster, { server }) => void cluster.start(server),
  loseDisk: (cluster, { server }, instance) => {
    if (instance === undefined || instance.isRunning || instance.isClone) return;
    if (!canLoseDisk(cluster, server)) return;
    spendLoss(cluster, server);
    cluster.journal.fault("disk lost", instance);
    cluster.loseDisk(instance);
  },
  backup: (cluster, _, instance) => {
    if (instance === undefined || instance.disk.isEmpty) return;
    instance.backup = instance.disk.clone();
    cluster.journal.note("note", instance, () => "backed up");
  },
  restore: (cluster, { server }, instance) => {
    if (instance === undefined || instance.isRunning) return;
    if (!canLoseDisk(cluster, server) || !restoreDisk(cluster, instance)) return;
    spendLoss(cluster, server);
    cluster.journal.fault("old disk restored", instance);
  },
  clone: (cluster, { server }, instance) => {
    if (instance === undefined || !canLoseDisk(cluster, server)) return;
    if (!cloneDisk(cluster, instance)) return;
    spendLoss(cluster, server);
    cluster.journal.fault("disk cloned", instance);
  },
  leave: (cluster, { server }, instance) => {
    if (cluster.members.length < 3 || !canLoseDisk(cluster, server)) return;
    const others = cluster.members.filter((member) => member !== server);
    spendLoss(cluster, server, others);
    cluster.journal.fault("member left", instance);
    cluster.removeMember(server);
  },
  join: (cluster, { server }, instance) => {
    if (instance !== undefined || cluster.members.length >= SERVERS_MAX) return;
    if (!/^s\d+$/.test(server)) return;
    if (!cluster.members.every((name) => canLoseDisk(cluster, name))) return;
    cluster.addMember(server);
    cluster.journal.fault("member joined", cluster.instances.get(server));
  },
};

export function perform(cluster: SimulatedCluster, action: Action): void {
  const instance = "server" in action ? cluster.instances.get(action.server) : undefined;
  type Handler = (cluster: SimulatedCluster, action: Action, instance?: Instance) => void;
  const handlers: Partial<Record<ActionType, unknown>> = HANDLERS;
  (handlers[action.type] as Handler | undefined)?.(cluster, action, instance);
}

/** The promises do not cover requests while two processes run as one server. */
function hasClones(cluster: SimulatedCluster): boolean {
  return [...cluster.instances.values()].some(({ isClone }) => isClone);
}
