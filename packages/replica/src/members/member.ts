/**
 * What is known of one other member.
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { Greet, Phase } from "@vclock/protocol";
import type { Once } from "./once.js";

/** How many replaced boot ids of a peer are kept, to notice one that comes back. */
const REPLACED_BOOTS_MAX = 32;
/**
 * How often a replaced boot id must return to prove a duplicate id. A connection that is accepted
 * late can bring back the boot id of a dead process once.
 */
const RETURNS_OF_A_DUPLICATE = 2;

export interface Connection {
  readonly node: NodeId;
  /** Names the peer's process. */
  readonly boot: string;
  /** The features that the peer understands. */
  readonly capabilities: readonly string[];
  /**
   * Whether the peer has announced itself, and its announcement is consistent with this server's
   * disk.
   */
  announced: boolean;
  /** Whether this server has announced itself. The peer accepts messages only after that. */
  isAnnouncementSent: boolean;
  /**
   * The numbers of the requests that it forwarded: each is carried out once, however often it
   * arrives.
   */
  readonly forwards: Once;
}

export class Member {
  readonly name: string;
  /** The id of its present incarnation; `undefined` until it is known. */
  node: NodeId | undefined;
  connection: Connection | undefined;
  /** The newest durable clock received from the present incarnation. */
  watermark: VersionVector = VersionVector.empty;
  /** The boot id of the process that sent the watermark. */
  watermarkBoot: string | undefined;
  phase: Phase | undefined;
  everServed = true;
  /** The ids that it has retired, finalised ones included. */
  retired: ReadonlySet<NodeId> = new Set();
  finalised: ReadonlySet<NodeId> = new Set();
  heardAtMs: number | undefined;
  /** Whether the member has announced itself to this process at least once. */
  hasAnnounced = false;
  /** Whether this server has to send the member a new announcement. */
  announcementDue = false;
  /** An announcement was lost in either direction, so the next one asks for a reply. */
  wantsAnnouncement = false;
  /** Whether this server has to send the member its clock. */
  clockDue = false;
  /** A clock of the member that had something missing here, and when that was noticed. */
  lead: { readonly clock: VersionVector; readonly sinceMs: number } | undefined;
  /**
   * Two processes use the member's id. The member was notified, and is ignored until it connects
   * again.
   */
  isDuplicate = false;
  /** The earliest time for the next pull, after the member refused one or did not answer. */
  pullNotBeforeMs = 0;
  /** The boot id of the member's latest connection. */
  #lastBoot: string | undefined;
  readonly #replacedBoots = new Map<string, number>();

  constructor(name: string, node: NodeId | undefined) {
    this.name = name;
    this.node = node;
  }

  /** Sends this server's clock with the next messages: what the member sent is on disk. */
  readonly acknowledge = (): void => {
    this.clockDue = true;
  };

  disconnect(): void {
    this.connection = undefined;
    this.isDuplicate = false;
    this.lead = undefined;
  }

  /** Nothing that was known of the former incarnation holds for the new one. */
  replaceIncarnation(node: NodeId): void {
    this.node = node;
    this.watermark = VersionVector.empty;
    this.watermarkBoot = undefined;
    this.phase = undefined;
    this.everServed = true;
    this.retired = new Set();
    this.finalised = new Set();
    this.lead = undefined;
    this.#lastBoot = undefined;
    this.#replacedBoots.clear();
  }

  /** Takes in what the member announces of itself. */
  learn({ everServed, phase, retired, closed }: Greet): void {
    this.everServed = everServed;
    this.phase = phase;
    this.finalised = new Set(closed.nodes());
    this.retired = new Set([...retired, ...this.finalised]);
    this.wantsAnnouncement = false;
  }

  /** Both sides have announced themselves: any message may be sent. */
  get isReady(): boolean {
    return this.connection?.announced === true && this.connection.isAnnouncementSent;
  }

  /** Ready, and heard from lately. */
  isUp(nowMs: number, silenceMs: number): boolean {
    return this.isReady && this.heardAtMs !== undefined && nowMs - this.heardAtMs <= silenceMs;
  }

  /**
   * Notes the boot id of the process that is connected now.
   *
   * @returns whether the member's id answers from two places: a boot id came back twice after
   *   another had replaced it, and no process starts twice under one boot id.
   */
  replaceBoot(boot: string): boolean {
    const before = this.#lastBoot;
    this.#lastBoot = boot;
    if (before !== undefined && before !== boot && !this.#replacedBoots.has(before)) {
      if (this.#replacedBoots.size >= REPLACED_BOOTS_MAX) {
        const oldest = this.#replacedBoots.keys().next();
        if (oldest.done !== true) this.#replacedBoots.delete(oldest.value);
      }
      this.#replacedBoots.set(before, 0);
    }
    const returns = this.#replacedBoots.get(boot);
    if (returns === undefined || before === boot) return false;
    this.#replacedBoots.set(boot, returns + 1);
    return returns + 1 >= RETURNS_OF_A_DUPLICATE;
  }
}
