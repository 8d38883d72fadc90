/**
 * Checks every state: compares what servers store, send and answer with the exact causal histories
 * of the operations so far.
 */
import { type CausalContext, formatDot, type VersionVector } from "@vclock/clock";
import type { Pulled, ReadReply, WriteReply } from "@vclock/protocol";
import { checkContent } from "../checks/disk.js";
import { disksNeeded } from "../checks/replies.js";
import { checkContainer, checkShown } from "../checks/shows.js";
import { CausalModel, type KnownOperation } from "../model/causal-model.js";
import { Violation } from "../violation.js";
import type { SmallClients } from "./clients.js";
import type { Draft, Ground, SmallReply } from "./draft.js";
import { nameOfServer } from "./machine.js";
import type { Running } from "./places.js";
import type { DiskRecord, OperationsRecord } from "./records.js";
import type { SmallRequest } from "./small-world.js";

/** Every world that is small enough to explore has fewer records. */
const RECORDS_MAX = 2 ** 17;

export class Judge {
  readonly #ground: Ground;
  readonly #clients: SmallClients;
  readonly #models = new Map<number, CausalModel>();
  readonly #judged = new Map<CausalModel, Set<number>>();
  readonly #judgedPulls = new Map<CausalModel, Set<number>>();
  readonly #keys: ReadonlySet<string>;

  constructor(ground: Ground, clients: SmallClients) {
    this.#ground = ground;
    this.#clients = clients;
    const { requests, prepared = [] } = ground.world;
    this.#keys = new Set([...requests.flat(), ...prepared].map(({ key }) => key));
  }

  /** Checks the changes of an event. @throws Violation */
  check(draft: Draft): void {
    const { layout } = this.#ground;
    const model = this.modelOf(draft);
    for (let server = 0; server < layout.servers; server++) {
      if ((draft.stepped & (1 << server)) === 0) continue;
      const place = draft.place(server);
      this.#checkDisk(server, place.disk, model);
      if (place.isUp) this.#checkWatermarks(draft, place);
    }
    for (const flight of draft.sends) {
      const { from, message } = this.#ground.flights.get(flight);
      if (message.type === "pulled") this.#checkPulled(from, message, flight, model);
    }
    for (const reply of draft.replies) this.#checkReply(draft, reply, model);
  }

  /** @throws Violation */
  #checkDisk(server: number, { id, inspection }: DiskRecord, model: CausalModel): void {
    if (inspection === undefined || !isNew(this.#judged, model, id)) return;
    const name = nameOfServer(server);
    checkContent(model, this.#keys, name, inspection);
    if (inspection.isApplying) return;
    for (const [node, newest] of inspection.cut.clock) {
      for (let counter = 1; counter <= newest; counter++)
        if (model.get({ node, counter }) === undefined)
          throw new Violation("I-3", `${name} has ${node}:${counter}, which never happened`);
    }
  }

  /**
   * The histories of all operations that led to a state.
   * @throws Violation if a dot was issued twice
   */
  modelOf(draft: Draft): CausalModel {
    const { layout } = this.#ground;
    return this.model(
      Array.from({ length: layout.servers }, (_, server) => draft.place(server).operations),
    );
  }

  model(all: readonly OperationsRecord[]): CausalModel {
    let key = 0;
    for (const { id } of all) {
      if (id >= RECORDS_MAX || !Number.isSafeInteger(key * RECORDS_MAX))
        throw new RangeError("the world is too large");
      key = key * RECORDS_MAX + id;
    }
    let model = this.#models.get(key);
    if (model === undefined) {
      model = new CausalModel();
      for (const { operations } of all) for (const each of operations) model.record(each);
      this.#models.set(key, model);
    }
    return model;
  }

  /** The watermark of a peer must not be ahead of its disk. */
  #checkWatermarks(draft: Draft, { server, status }: Running): void {
    for (const { name, node, watermark } of status.peers) {
      const peer = Number(name.slice(1)) - 1;
      const { disk } = draft.place(peer);
      if (disk.inspection?.identity.node !== node || disk.clock.dominates(watermark)) continue;
      throw new Violation(
        "I-6",
        `${nameOfServer(server)} has the watermark ${watermark.toString()} of ${name}, which has ${disk.clock.toString()} on disk`,
      );
    }
  }

  /** The containers and the clock of a transfer must be one state. */
  #checkPulled(from: number, message: Pulled, flight: number, model: CausalModel): void {
    if (message.part !== "whole" || !isNew(this.#judgedPulls, model, flight)) return;
    for (const container of message.containers)
      checkContainer(model, nameOfServer(from), container, message.clock);
  }

  #checkReply(draft: Draft, { server, client, reply }: SmallReply, model: CausalModel): void {
    const { layout } = this.#ground;
    const { cells } = draft;
    const asked = this.#clients.asked(client, cells[layout.choices + client] as number);
    if (reply.type === "errorReply") {
      if (reply.applied === "no" && reply.dot !== undefined)
        throw new Violation("P-8", `request ${client} is reported as not applied, but has a dot`);
      return;
    }
    if (reply.type !== "readReply" && reply.type !== "writeReply")
      throw new Violation("P-8", `request ${client} is answered with ${reply.type}`);
    const { disk } = draft.place(server);
    if (reply.server === nameOfServer(server) && !disk.clock.dominates(reply.clock)) {
      throw new Violation(
        "I-9",
        `${reply.server} answers from ${reply.clock.toString()}, but has ${disk.clock.toString()} on disk`,
      );
    }
    if (asked.session !== undefined) {
      const { clock } = this.#clients.answer(cells[layout.answers + asked.session] as number);
      if (clock !== undefined && !reply.clock.dominates(clock))
        throw new Violation("P-4", `request ${client} is answered from a state before its session`);
    }
    // Without a context from the client, the server chooses one. It must be on disk, like
    // everything in an answer.
    const isServers = reply.type === "writeReply" && (asked.context ?? "server") === "server";
    if (isServers && reply.server === nameOfServer(server)) {
      const reported = reply.context.ceiling();
      if (!disk.clock.dominates(reported)) {
        throw new Violation(
          "I-9",
          `${reply.server} answers with the context ${reported.toString()}, but has ${disk.clock.toString()} on disk`,
        );
      }
    }
    if (reply.type === "readReply") this.#checkRead(draft, client, asked, reply, model);
    else this.#checkWrite(draft, client, asked, reply, model);
  }

  #checkRead(
    { cells }: Draft,
    client: number,
    { key }: SmallRequest,
    reply: ReadReply,
    model: CausalModel,
  ): void {
    const { layout } = this.#ground;
    checkShown(model, reply.server, key, reply.versions, reply.clock);
    const owed = cells[layout.owed + client] as number;
    for (let earlier = 0; earlier < client; earlier++) {
      if ((owed & (1 << earlier)) === 0) continue;
      const { dot } = this.#clients.answer(cells[layout.answers + earlier] as number);
      if (dot !== undefined && !reply.clock.covers(dot))
        throw new Violation("P-5", `request ${client} does not see ${formatDot(dot)}`);
    }
  }

  #checkWrite(
    draft: Draft,
    client: number,
    asked: SmallRequest,
    reply: WriteReply,
    model: CausalModel,
  ): void {
    const { dot, context, clock, server } = reply;
    if (dot === undefined) {
      if (asked.operation === "update" || superseded(model, asked.key, clock, context) !== "")
        throw new Violation("R-1", `request ${client} had something to do, but did nothing`);
      return;
    }
    const known = model.get(dot);
    const value = asked.operation === "update" ? `v${client}` : undefined;
    if (known === undefined || known.key !== asked.key || known.value !== value)
      throw new Violation(
        "P-6",
        `request ${client} is acknowledged with ${formatDot(dot)}, which is not its own`,
      );
    if (!clock.covers(dot))
      throw new Violation(
        "P-4",
        `request ${client} is acknowledged with a clock without its own dot`,
      );
    if (!context.equals(known.context))
      throw new Violation(
        "R-1",
        `request ${client} is acknowledged with the wrong context ${context.toString()}`,
      );
    const { node, counter } = dot;
    if (reply.versions !== undefined) {
      const cut = known.deps.with(node, counter);
      checkShown(model, server, asked.key, reply.versions, cut);
    }
    this.#checkHolders(draft, client, asked, known);
  }

  /** As many disks as the level demands must have an acknowledged write, unless a disk was lost. */
  #checkHolders(
    draft: Draft,
    client: number,
    { consistency = "one" }: SmallRequest,
    { dot }: KnownOperation,
  ): void {
    const { layout, world } = this.#ground;
    if (layout.left(draft.cells, "diskLosses") < (world.faults.diskLosses ?? 0)) return;
    const needed = disksNeeded(consistency, layout.servers);
    let holders = 0;
    for (let server = 0; server < layout.servers; server++) {
      if (draft.place(server).disk.clock.covers(dot)) holders++;
    }
    if (holders < needed) {
      throw new Violation(
        "P-6",
        `request ${client} is acknowledged at ${consistency}, but ${holders} of ${needed} disks have ${formatDot(dot)}`,
      );
    }
  }
}

function superseded(
  model: CausalModel,
  key: string,
  cut: VersionVector,
  context: CausalContext,
): string {
  return model.superseded(key, cut, context).map(formatDot).join(" ");
}

function isNew(seen: Map<CausalModel, Set<number>>, model: CausalModel, id: number): boolean {
  let ofModel = seen.get(model);
  if (ofModel === undefined) seen.set(model, (ofModel = new Set()));
  if (ofModel.has(id)) return false;
  ofModel.add(id);
  return true;
}
