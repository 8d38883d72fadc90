/**
 * A cluster in one thread: real replicas with a simulated network, disks, clients and time. Nothing
 * happens by itself and nothing is random, so the same calls give the same run.
 */
import { nodeId } from "@vclock/clock";
import type { ServerStatus } from "@vclock/protocol";
import {
  DEFAULT_TUNING,
  type Effects,
  type End,
  type Input,
  type RequestInput,
  type Tuning,
} from "@vclock/replica";
import type { Statistics } from "../result.js";
import type { Setup } from "../schedule/action.js";
import { keysOf, serversOf } from "../schedule/names.js";
import type { System } from "../system.js";
import type { TraceEntry } from "../trace.js";
import { guard, Violation } from "../violation.js";
import { hasRoom } from "./capacity.js";
import { Clients } from "./clients.js";
import { describeEvent, describeMessage, describeReply, describeRequest } from "./describe.js";
import { DiskHistory } from "./disk-history.js";
import { SimulatedDisk } from "./disk.js";
import { Followers } from "./followers.js";
import { Instance } from "./instance.js";
import { Journal } from "./journal.js";
import { type Flight, Network } from "./network.js";
import type { Asked } from "./requests.js";
import type { Watch } from "./watch.js";

export interface ClusterOptions {
  readonly system: System;
  readonly trace: boolean;
}

/** The wall clock when a run begins. */
const EPOCH_MS = 1_700_000_000_000;
/** The clocks of different processes are independent. */
const CLOCK_SPREAD_MS = 7_919;

export class SimulatedCluster {
  readonly setup: Setup;
  readonly tuning: Tuning;
  readonly network: Network = new Network();
  readonly clients: Clients;
  readonly followers: Followers = new Followers();
  readonly disks: DiskHistory = new DiskHistory();
  readonly journal: Journal;
  /** By label, in the order of their first start. */
  readonly instances: Map<string, Instance> = new Map();
  /** The present member list. Servers read it when they start. */
  members: readonly string[];
  nowMs = 0;
  /** How far all clocks together have jumped. */
  jumpedMs = 0;
  readonly #system: System;
  readonly #watch: Watch | undefined;
  #inputs = 0;
  #starts = 0;
  #batches = 0;

  /** @param watch creates the observer of the new cluster */
  constructor(
    setup: Setup,
    options: ClusterOptions,
    watch: (cluster: SimulatedCluster) => Watch | undefined,
  ) {
    this.setup = setup;
    this.clients = new Clients(keysOf(setup));
    this.tuning = { ...DEFAULT_TUNING, ...setup.tuning };
    this.#system = options.system;
    this.journal = new Journal(options.trace, () => this.nowMs);
    this.members = serversOf(setup);
    for (const name of this.members) this.#add(name, name, this.#newDisk());
    this.#watch = watch(this);
  }

  /** Running processes, clones included. */
  running(): Instance[] {
    return [...this.instances.values()].filter(({ isRunning }) => isRunning);
  }

  /** The members' own processes, running or not. */
  servers(): Instance[] {
    return this.members.flatMap((name) => this.instances.get(name) ?? []);
  }

  /** Whether the process was started with another member list than the present one. */
  hasOldList({ members }: Instance): boolean {
    return members.join() !== this.members.join();
  }

  get hasOldLists(): boolean {
    return this.servers().some((server) => this.hasOldList(server));
  }

  get statistics(): Omit<Statistics, "actions" | "healingRounds"> {
    return {
      operations: this.clients.count,
      messages: this.network.sent,
      batches: this.#batches,
      disksLost: this.disks.lost,
      faults: this.journal.faults,
      events: this.journal.events,
    };
  }

  /** The number of inputs so far: the time of histories. */
  get time(): number {
    return this.#inputs;
  }

  /** The wall clock of a server whose clock is right. */
  get wallMs(): number {
    return EPOCH_MS + this.nowMs;
  }

  status({ process, aheadMs, label }: Instance): ServerStatus {
    if (process === undefined) throw new Violation("assertion", `${label} is down`);
    return process.status(this.nowMs + aheadMs);
  }

  /** Adds a stopped server to the member list. */
  addMember(name: string): void {
    this.members = [...this.members, name];
    this.#add(name, name, this.#newDisk());
  }

  /** Removes a server with its process and disk. */
  removeMember(name: string): void {
    this.members = this.members.filter((member) => member !== name);
    this.disks.lose(this.instances.get(name)?.nodeOnDisk);
    this.crash(name, "lost");
    this.instances.delete(name);
  }

  /** Adds a second, stopped process under a server's name, on a copy of its disk. */
  addClone({ label, name, disk }: Instance): Instance {
    return this.#add(`${label}'`, name, disk.clone());
  }

  /** Puts an empty disk into a stopped server. */
  loseDisk(instance: Instance): void {
    this.disks.lose(instance.nodeOnDisk);
    this.replaceDisk(instance, this.#newDisk());
  }

  replaceDisk(instance: Instance, disk: SimulatedDisk): void {
    instance.disk = disk;
    instance.capacityBytes = undefined;
    instance.renewed = undefined;
    this.#watch?.diskReplaced(instance);
  }

  start(label: string): boolean {
    const instance = this.instances.get(label);
    if (instance === undefined || instance.isRunning) return false;
    if (!this.members.includes(instance.name)) return false;
    this.#open(instance, this.members);
    return true;
  }

  #open(instance: Instance, members: readonly string[]): void {
    const number = String(++this.#starts).padStart(8, "0");
    instance.run = `run${number}`;
    instance.members = members;
    instance.startedAtMs = this.nowMs;
    instance.aheadMs = (this.#starts * CLOCK_SPREAD_MS) % 100_003;
    const epochMs = this.wallMs - this.nowMs + instance.wallAheadMs - instance.aheadMs;
    const config = {
      cluster: "simulation",
      name: instance.name,
      members,
      freshNode: instance.renewed ?? nodeId(`${instance.name}~${number}`),
      run: instance.run,
      tuning: this.tuning,
      events: true,
      stamps: true,
      epochMs,
    };
    const process = guard(instance, () => this.#system.open(config, instance.disk));
    instance.process = process;
    if (instance.lastNode !== process.node) this.disks.replace(instance.lastNode);
    instance.lastNode = process.node;
    instance.renewed = undefined;
    this.#note("up", instance, () => `${process.node} of ${members.join(" ")}`);
    this.input(instance, { type: "tick" });
  }

  /** @param kept requests that another process has taken over */
  crash(label: string, batch: "lost" | "kept" | "torn", kept: readonly RequestInput[] = []): void {
    const instance = this.instances.get(label);
    if (instance === undefined || !instance.isRunning) return;
    if (instance.batch !== undefined && batch === "kept" && hasRoom(instance, instance.batch)) {
      instance.disk.commit(instance.batch);
      this.#watch?.durable(instance);
    } else if (instance.batch !== undefined && batch === "torn") instance.disk.tear(instance.batch);
    const isVoid = this.disks.isStale(instance);
    instance.batch = undefined;
    instance.process = undefined;
    this.#note("down", instance, () => "");
    const others = new Set(kept.map(({ client }) => client));
    this.clients.disconnected(label, isVoid, others);
    this.followers.disconnected(label, others);
    for (const peer of this.network.peers(label)) this.disconnect(label, peer);
    this.#watch?.undone(instance);
    if (instance.isClone) this.instances.delete(label);
  }

  /** Connects two processes, and replaces earlier connections to the same names. */
  connect(a: string, b: string): boolean {
    const { instances, network } = this;
    const one = instances.get(a);
    const other = instances.get(b);
    if (one?.process === undefined || other?.process === undefined || one.name === other.name)
      return false;
    if (network.isConnected(a, b) || network.isBlocked(a, b) || network.isBlocked(b, a))
      return false;
    const pairs = [
      [one, other],
      [other, one],
    ] as const;
    for (const [{ name }, { label }] of pairs)
      for (const peer of network.peers(label))
        if (instances.get(peer)?.name === name) this.disconnect(peer, label);
    network.connect(a, b);
    this.#note("note", one, () => `connected to ${b}`);
    const capabilities = ["stamps"];
    for (const [to, { name, process, run }] of pairs)
      if (process !== undefined && network.isConnected(a, b))
        this.input(to, { type: "peerUp", peer: name, node: process.node, run, capabilities });
    return true;
  }

  disconnect(a: string, b: string): boolean {
    if (!this.network.disconnect(a, b)) return false;
    for (const [label, peer] of [
      [a, b],
      [b, a],
    ] as const) {
      const instance = this.instances.get(label);
      if (instance?.isRunning === true)
        this.input(instance, { type: "peerDown", peer: nameOfLabel(peer) });
    }
    return true;
  }

  deliver(flight: Flight): void {
    const { from, to, message } = flight;
    const instance = this.instances.get(to);
    if (instance?.isRunning !== true) return;
    this.journal.note("deliver", instance, () => describeMessage(message), flight, from);
    this.input(instance, { type: "message", peer: nameOfLabel(from), message });
  }

  /** The batch of a server becomes durable, if its disk has room. */
  commit(label: string): boolean {
    const instance = this.instances.get(label);
    const batch = instance?.batch;
    if (instance === undefined || batch === undefined) return false;
    if (!hasRoom(instance, batch)) {
      this.refuse(instance);
      return true;
    }
    instance.disk.commit(batch);
    instance.batch = undefined;
    this.#note("durable", instance, () => `${batch.puts.length + batch.deletes.length} pairs`);
    this.#watch?.durable(instance);
    this.input(instance, { type: "durable" });
    this.#watch?.committed(instance);
    return true;
  }

  /** The disk of a server has no room for its batch. */
  refuse(instance: Instance): void {
    if (instance.batch === undefined) return;
    // A full server writes such a batch only to test for room: nothing is lost with it.
    const isProbe = this.status(instance).storeFull && instance.batch.reserve !== true;
    instance.batch = undefined;
    this.#note("refused", instance, () => "the disk is full");
    if (!isProbe) this.#watch?.undone(instance);
    this.input(instance, { type: "storeFull" });
  }

  pass(ms: number): void {
    this.nowMs += ms;
    for (const instance of this.running())
      if (instance.wakeAtMs <= this.nowMs + instance.aheadMs)
        this.input(instance, { type: "tick" });
    this.#watch?.passed();
  }

  request(instance: Instance, asked: Asked): void {
    const { handle, session, request } = asked;
    this.#note("request", instance, () => `${session}: ${describeRequest(request)}`);
    this.#watch?.asked(asked);
    const reply = guard(instance, () => instance.readNow(this.nowMs, asked));
    if (reply === undefined) this.input(instance, { type: "request", client: handle, request });
    else this.#reply(instance, { client: handle, reply });
    this.#watch?.requested(instance, asked);
  }

  input(instance: Instance, input: Input): void {
    const { process } = instance;
    if (process === undefined) return;
    this.#inputs++;
    const atMs = this.nowMs + instance.aheadMs;
    this.#carryOut(
      instance,
      guard(instance, () => process.step(atMs, [input])),
    );
  }

  #note(kind: TraceEntry["kind"], instance: Instance, text: () => string): void {
    this.journal.note(kind, instance, text);
  }

  #newDisk(): SimulatedDisk {
    return this.#system.newDisk?.() ?? new SimulatedDisk();
  }

  #add(label: string, name: string, disk: SimulatedDisk): Instance {
    const instance = new Instance(label, name, disk);
    this.instances.set(label, instance);
    return instance;
  }

  #carryOut(instance: Instance, effects: Effects): void {
    instance.wakeAtMs = effects.wakeAtMs;
    for (const event of effects.events) {
      // Conflicts follow from the other events.
      if (event.type !== "conflict" && event.type !== "resolved")
        this.#note(event.type, instance, () => describeEvent(event));
      this.#watch?.happened(instance, event);
    }
    if (effects.batch !== undefined) {
      if (instance.batch !== undefined)
        throw new Violation("I-9", `${instance.label} has two batches out`);
      instance.batch = effects.batch;
      this.#batches++;
    }
    for (const note of effects.notes) this.journal.event(instance, note);
    for (const { to, message } of effects.messages) {
      this.#watch?.sends(instance, message);
      const isTo = (peer: string): boolean => this.instances.get(peer)?.name === to;
      const label = this.network.peers(instance.label).find(isTo);
      const flight = label && this.network.send(instance.label, label, message);
      if (flight)
        this.journal.note("send", instance, () => describeMessage(message), flight, flight.to);
    }
    for (const reply of effects.replies) this.#reply(instance, reply);
    if (effects.end !== undefined) this.#end(instance, effects.end);
  }

  #reply(instance: Instance, { client, reply }: Effects["replies"][number]): void {
    const isVoid = this.disks.isStale(instance);
    if (Followers.isOne(client)) {
      this.#note("reply", instance, () => describeReply(reply));
      const notification = this.followers.answered(client, reply, isVoid);
      if (notification !== undefined && this.#watch?.notifies(instance, notification) === false)
        this.followers.renew(notification.follower);
      return;
    }
    const isWeak = this.disks.levelsAreWeak;
    const asked = this.clients.answered(client, reply, this.#inputs, isVoid, isWeak);
    this.#note("reply", instance, () => `${asked?.session ?? "nobody"}: ${describeReply(reply)}`);
    if (asked === undefined) this.#watch?.repliesUnasked(instance, client);
    else this.#watch?.replies(instance, asked, reply);
  }

  /** Does what `apps/server` does when a replica ends. */
  #end(instance: Instance, end: End): void {
    const { label, isClone, lastNode, nodeOnDisk } = instance;
    this.#note("end", instance, () => `${end.type}: ${end.reason}`);
    this.journal.count(`end: ${end.type}`);
    this.#watch?.ended(instance, end);
    // A second process on a copied disk is not started again.
    const requests = isClone ? [] : (end.requests ?? []);
    this.crash(label, "lost", requests);
    if (end.type !== "new-id") {
      if (!isClone) this.loseDisk(instance);
      return;
    }
    instance.renewed = nodeOnDisk;
    this.disks.replace(lastNode);
    if (isClone) return;
    this.#open(instance, instance.members);
    for (const request of requests) this.input(instance, request);
  }
}

/** Both processes of a cloned server have its name: the label of the second one ends in a prime. */
function nameOfLabel(label: string): string {
  return label.replaceAll("'", "");
}
