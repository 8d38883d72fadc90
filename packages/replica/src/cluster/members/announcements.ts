/**
 * What two servers tell each other first on a connection, and again whenever it changes (the
 * message `greet`): their clocks, which ids are retired, and what each knows of the other's own
 * operations. That shows whether a disk went back in time.
 *
 * @see SPEC.md
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { ClockMessage, Greet, KnownOfYou } from "@vclock/protocol";
import { nameOfNode } from "../../config.js";
import { agrees } from "../../state/boot-ids.js";
import type { Core } from "../../state/core.js";
import type { Cut } from "../../state/layout/records.js";
import type { Connection, Member } from "../../members/member.js";
import type { Members } from "../../members/members.js";
import { Once } from "../../members/once.js";
import type { RetiredIds } from "./retired-ids.js";

export interface AnnouncementsDeps {
  readonly core: Core;
  readonly members: Members;
  readonly retiredIds: RetiredIds;
  /** Removes the finalised ids that a clock may leave out (see `finalised-ids.ts`). */
  readonly visible: (clock: VersionVector) => VersionVector;
  /** Whether this server asks its peers to pace their writers. */
  readonly isFetching: () => boolean;
}

export class Announcements {
  readonly #deps: AnnouncementsDeps;

  constructor(deps: AnnouncementsDeps) {
    this.#deps = deps;
  }

  connected(name: string, node: NodeId, boot: string, capabilities: readonly string[]): void {
    const { core, members, retiredIds } = this.#deps;
    const { outbox } = core;
    const member = members.get(name);
    if (member === undefined || nameOfNode(node) !== name) {
      outbox.note("warn", "peer refused: not a member", { peer: name, node });
      return;
    }
    member.connection = {
      node,
      boot,
      capabilities,
      announced: false,
      isAnnouncementSent: false,
      forwards: new Once(),
    };
    if (retiredIds.has(node)) {
      outbox.note("warn", "peer runs under a retired id", { peer: name, node });
    } else if (member.node !== node) {
      this.#replaceIncarnation(member, node);
    }
    member.isDuplicate = member.node === node && member.replaceBoot(boot);
    if (member.isDuplicate) {
      outbox.note("warn", "one id answers from two places", { peer: name, node });
      outbox.send(name, { type: "twin" });
      member.connection = undefined;
      return;
    }
    member.announcementDue = true;
  }

  /**
   * Takes in what a peer announces. Ends this replica if its storage went back in time or its id is
   * retired.
   */
  received(member: Member, announcement: Greet): void {
    const { state, outbox } = this.#deps.core;
    const { connection } = member;
    if (connection === undefined) return;
    const self = state.identity.node;
    if (announcement.retired.includes(self) || announcement.closed.get(self) > 0) {
      if (!this.#outlives(connection.node, announcement.clock)) this.#endRetired(member);
      return;
    }
    if (!this.checkStorage(member, announcement.known)) return;
    this.#deps.retiredIds.adopt(announcement, state.durable.clock);
    if (member.node !== connection.node) return;
    if (wentBack(member, connection, announcement)) {
      outbox.note("warn", "peer's storage went back in time", {
        peer: member.name,
        told: member.watermark,
        has: announcement.clock,
      });
      this.#deps.retiredIds.retire(connection.node);
      return;
    }
    if (!connection.announced)
      outbox.note("info", "peer greeted", { peer: member.name, node: member.node });
    connection.announced = true;
    member.hasAnnounced = true;
    if (!announcement.greeted) member.announcementDue = true;
    member.learn(announcement);
    this.clockReceived(member, announcement);
  }

  /** Takes in a peer's durable clock. */
  clockReceived(member: Member, { clock, phase }: Pick<ClockMessage, "clock" | "phase">): void {
    member.heardAtMs = this.#deps.core.nowMs;
    member.phase = phase;
    if (phase === "serving") member.everServed = true;
    member.watermark = member.watermark.merge(clock);
  }

  /**
   * Whether this node issued what a peer knows of its operations. If not, this replica ends: its
   * disk is an old copy.
   */
  checkStorage(member: Member, known: KnownOfYou): boolean {
    const { state, outbox } = this.#deps.core;
    const { node, ownRuns } = state.identity;
    const issued = state.durable.clock.get(node);
    if (known.retired) {
      this.#endRetired(member);
    } else if (!agrees(ownRuns, issued, known)) {
      outbox.end = {
        type: "new-life",
        reason:
          `the storage went back in time: ${member.name} knows ${known.counter} operations of ${node}, ` +
          `this directory has ${issued}, or others in their place`,
      };
    }
    return outbox.end === undefined;
  }

  /** Sends the announcements and clocks that are due. */
  send(): void {
    this.#announce();
    for (const member of this.#deps.members.others) {
      if (member.clockDue && member.isReady) this.sendClock(member, undefined);
      member.clockDue = false;
    }
  }

  /** @param round the round that asked for it */
  sendClock({ name, node, connection }: Member, round: number | undefined): void {
    const { core, visible, isFetching } = this.#deps;
    if (node === undefined) return;
    const { durable } = core.state;
    const known = this.#known(node, durable);
    const { phase } = core;
    const message = { type: "clock", clock: visible(durable.clock), phase, known, round } as const;
    // A peer that lists no capabilities rejects optional fields.
    const asks = isFetching() && connection !== undefined && connection.capabilities.length > 0;
    core.outbox.send(name, asks ? { ...message, fetching: true } : message);
  }

  /** Sends the announcements that are due, once the identity that they announce is on disk. */
  #announce(): void {
    const { state, outbox, phase } = this.#deps.core;
    if (!state.identityIsDurable) return;
    const { clock } = state.durable;
    const { retired, closed, everServed } = state.identity;
    for (const member of this.#deps.members.others) {
      const { connection } = member;
      if (!member.announcementDue || connection === undefined) continue;
      member.announcementDue = false;
      connection.isAnnouncementSent = true;
      outbox.send(member.name, {
        type: "greet",
        clock,
        phase,
        everServed,
        retired: [...retired],
        closed,
        greeted: connection.announced && !member.wantsAnnouncement,
        // Operations that are not on disk here yet count too: the peer issued them all the same.
        known: this.#known(connection.node, state.open),
      });
    }
  }

  /**
   * Announces again to each peer that has not announced itself, or seems to have missed which ids
   * are retired or finalised here.
   */
  repeat(): void {
    const { retired, closed } = this.#deps.core.state.identity;
    for (const member of this.#deps.members.others) {
      if (member.connection === undefined) continue;
      if (!member.connection.announced) member.announcementDue = true;
      const knows =
        [...retired].every((node) => member.retired.has(node)) &&
        [...closed.nodes()].every((node) => member.finalised.has(node));
      if (member.isReady && !knows) member.announcementDue = member.wantsAnnouncement = true;
    }
  }

  /** What this server knows of a peer's own operations, by one of its cuts. */
  #known(node: NodeId, { clock, runs }: Cut): KnownOfYou {
    const retired = this.#deps.retiredIds.has(node);
    return { counter: clock.get(node), run: runs.get(node) ?? "", retired };
  }

  #replaceIncarnation(member: Member, node: NodeId): void {
    const { state, outbox } = this.#deps.core;
    const former = member.node;
    member.replaceIncarnation(node);
    state.updateIdentity({ ids: new Map(state.identity.ids).set(member.name, node) });
    if (former === undefined) {
      outbox.note("debug", "peer met for the first time", { peer: member.name, node });
      return;
    }
    outbox.note("info", "peer is a new life", { peer: member.name, node, former });
    this.#deps.retiredIds.retire(former);
  }

  /**
   * Whether this server continues although a peer has retired its id. It does if the peer's id is
   * retired here too, and this server has the newer clock, or the lower id in a tie. Clocks only
   * grow, so the two servers never both end and set their data aside. If both stay, the next
   * announcements decide.
   */
  #outlives(peer: NodeId, clock: VersionVector): boolean {
    const { core, retiredIds } = this.#deps;
    const { durable, identity } = core.state;
    if (!retiredIds.has(peer)) return false;
    const order = durable.clock.compare(clock);
    return order === "after" || (order !== "before" && identity.node < peer);
  }

  #endRetired({ name }: Member): void {
    const { node } = this.#deps.core.state.identity;
    this.#deps.core.outbox.end = { type: "new-life", reason: `${name} has retired the id ${node}` };
  }
}

/** Whether a new process of a peer has less on disk than an earlier one had reported. */
function wentBack(member: Member, { boot }: Connection, { clock }: Greet): boolean {
  if (member.watermarkBoot === boot) return false;
  if (!clock.dominates(member.watermark)) return true;
  member.watermarkBoot = boot;
  return false;
}
