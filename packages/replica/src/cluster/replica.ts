/**
 * A replica: it takes requests, messages and time, and returns what to store, what to send and what
 * to answer.
 *
 * Everything that touches a socket, a disk, a clock or a random number is outside. One step takes
 * any number of inputs; their changes go into one batch. What depends on that batch comes out of a
 * later step, after `durable`.
 *
 * @example
 * const replica = Replica.open(config, store);
 * const effects = replica.step(nowMs, [{ type: "tick" }]);
 */
import type { NodeId } from "@vclock/clock";
import type { PeerMessage, Phase, ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import { checkConfig, type ReplicaConfig } from "../config.js";
import type { Effects, Input } from "../io.js";
import { Announcements } from "./members/announcements.js";
import { Confirmation } from "./members/confirmation.js";
import { DeleteCollector } from "../members/delete-collector.js";
import { FinalisedIds } from "./members/finalised-ids.js";
import type { Member } from "../members/member.js";
import { Members } from "../members/members.js";
import { RetiredIds } from "./members/retired-ids.js";
import { MemberFormats } from "./members/member-formats.js";
import { Readiness } from "./readiness.js";
import { Requests } from "./requests.js";
import { describeStatus } from "../requests/replies/status.js";
import { addBoot } from "../state/boot-ids.js";
import {
  beginStep,
  type Core,
  durableUsage,
  endIfDamaged,
  type Handlers,
  openCore,
  setWallClock,
  valueBytes,
} from "../state/core.js";
import { FullDisk } from "../state/full-disk.js";
import type { IndexCounts } from "../state/prefixes/prefix-indexes.js";
import { checkIdentity } from "../state/identity.js";
import type { Batch, Store } from "../store.js";
import { PullAnswers } from "./transfer/answer-pull.js";
import { Damage } from "./transfer/damage.js";
import { Operations } from "./transfer/operations.js";
import { PullSources } from "./transfer/pull-sources.js";
import { Transfer } from "./transfer/transfer.js";

export class Replica {
  readonly #core: Core;
  readonly #members: Members;
  readonly #memberFormats: MemberFormats;
  readonly #retiredIds: RetiredIds;
  readonly #finalisedIds: FinalisedIds;
  readonly #announcements: Announcements;
  readonly #confirmation: Confirmation;
  readonly #deleteCollector: DeleteCollector;
  readonly #fullDisk: FullDisk;
  readonly #damage: Damage;
  readonly #operations: Operations;
  readonly #sources: PullSources;
  readonly #transfer: Transfer;
  readonly #pullAnswers: PullAnswers;
  readonly #requests: Requests;
  readonly #readiness: Readiness;
  #heartbeatAtMs = Number.NEGATIVE_INFINITY;

  /**
   * Continues from what the store has; an empty store begins a new incarnation.
   *
   * @throws InvalidConfigError when the configuration is invalid or does not fit the store.
   * @throws StoreReadError, StoreDamagedError
   */
  static open(config: ReplicaConfig, store: Store): Replica {
    checkConfig(config);
    const core = openCore(config, store);
    checkIdentity(core.state.identity, config);
    return new Replica(core);
  }

  private constructor(core: Core) {
    const { config, state } = core;
    this.#core = core;
    const members = new Members(core);
    this.#members = members;
    this.#memberFormats = new MemberFormats(core);
    const retiredIds = new RetiredIds(core, members);
    this.#retiredIds = retiredIds;
    this.#finalisedIds = new FinalisedIds(core);
    const { visible } = this.#finalisedIds;
    // Pacing does not help a server that has no room.
    const isFetching = (): boolean => this.#transfer.isAdvancing && !this.#fullDisk.isFull;
    this.#announcements = new Announcements({ core, members, retiredIds, visible, isFetching });
    const confirmation = new Confirmation(core, members);
    this.#confirmation = confirmation;
    this.#deleteCollector = new DeleteCollector(core, members);
    const fullDisk = new FullDisk(core);
    this.#fullDisk = fullDisk;
    this.#damage = new Damage(core, members);
    const operations = new Operations(core, members, retiredIds);
    this.#operations = operations;
    const sources = new PullSources(core, members, this.#damage);
    this.#sources = sources;
    this.#transfer = new Transfer({ core, members, retiredIds, operations, sources });
    this.#pullAnswers = new PullAnswers(core);
    const status = (): ServerStatus => this.status(core.nowMs);
    const parts = { core, members, retiredIds, confirmation, fullDisk, operations };
    this.#requests = new Requests({ ...parts, visible, status });
    this.#readiness = new Readiness(core, members);
    const own = state.open.clock.get(state.identity.node);
    state.updateIdentity({ ownRuns: addBoot(state.identity.ownRuns, own + 1, config.run) });
  }

  /** The id of this incarnation, as it is on disk: peers may know it. */
  get node(): NodeId {
    return this.#core.state.nodeOnDisk;
  }

  /**
   * Whether this replica has caught up with the peers that it can reach, at any time since it was
   * opened. Until then it may serve, but with old data, and it hardly helps to form a quorum.
   */
  get hasCaughtUp(): boolean {
    return this.#readiness.hasCaughtUp;
  }

  /**
   * How many bytes each user has on disk (SPEC.md R-22). The map changes with each durable batch.
   * It is empty unless the configuration has `countsUsage`.
   */
  get usage(): ReadonlyMap<string, number> {
    return durableUsage(this.#core);
  }

  /** @internal */
  get indexCounts(): IndexCounts {
    return this.#core.state.indexes.counts;
  }

  status(nowMs: number): ServerStatus {
    this.#core.nowMs = nowMs;
    return describeStatus({
      core: this.#core,
      members: this.#members,
      transfer: this.#transfer.status,
      waitingOperations: this.#operations.held,
      waitingRequests: this.#requests.table.size,
      storeFull: this.#fullDisk.isFull,
      visible: this.#finalisedIds.visible,
    });
  }

  /**
   * Bytes of the values that a read of the key would return now, so that a server can make room
   * before it passes the read on.
   *
   * @throws StoreReadError
   */
  valueBytes(key: string): number {
    return valueBytes(this.#core, key);
  }

  /**
   * Answers a read at level `one` without a step, if it depends on nothing but what is on disk
   * here.
   *
   * @returns `undefined` for a read that needs a step: pass it on as an input
   * @throws InvariantError on a bug
   */
  readNow(nowMs: number, request: ReadRequest): ReadReply | undefined {
    // `phase` changes with the next step only.
    return this.#transfer.isInstalling ? undefined : this.#requests.readNow(nowMs, request);
  }

  /**
   * Takes inputs, and returns what the caller must do.
   *
   * @param nowMs of a clock that never goes back; where it begins does not matter.
   * @throws InvariantError on a bug, StoreError when the store fails outside of a single request.
   *   The caller stops the process.
   */
  step(nowMs: number, inputs: readonly Input[]): Effects {
    beginStep(this.#core, nowMs);
    try {
      return this.#step(inputs);
    } catch (error) {
      if (this.#members.count === 1) throw error;
      endIfDamaged(this.#core, error);
      return this.#ended();
    }
  }

  #step(inputs: readonly Input[]): Effects {
    const core = this.#core;
    this.#updatePhase();
    let taken = 0;
    for (const input of inputs) {
      taken++;
      (this.#inputs[input.type] as (input: Input) => void)(input);
      if (core.outbox.end !== undefined) return this.#ended(inputs.slice(taken));
    }
    if (!core.state.identity.everServed && this.#transfer.hasCaughtUp())
      core.state.updateIdentity({ everServed: true });
    this.#requests.retry();
    this.#requests.expire();
    this.#transfer.tick();
    if (this.#transfer.isSurveying) this.#fullDisk.stillFull();
    this.#heartbeat();
    this.#confirmation.tick(() => this.#requests.wantsConfirmation);
    this.#requests.rounds.begin();
    const batch = core.state.batchIsOut ? undefined : this.#onStoreIdle();
    this.#readiness.tick();
    this.#announcements.send();
    this.#damage.report();
    return core.outbox.take(batch, this.#wakeAtMs());
  }

  readonly #inputs: Handlers<Input> = {
    request: ({ client, request, user, storageBytes, mayStand }) =>
      this.#requests.accept({ type: "client", client, user, storageBytes, mayStand }, request),
    clientGone: ({ client }) => this.#requests.table.clientGone(client),
    cancel: ({ client, ids }) => this.#requests.table.cancel(client, ids),
    peerUp: ({ peer, node, run, capabilities = [] }) => {
      this.#peerGone(peer);
      this.#operations.dropNode(node);
      this.#announcements.connected(peer, node, run, capabilities);
      this.#memberFormats.connected(peer, capabilities);
    },
    peerDown: ({ peer }) => {
      this.#core.outbox.note("debug", "peer gone", { peer });
      this.#peerGone(peer);
    },
    message: ({ peer, message }) => this.#receive(peer, message),
    durable: () => {
      this.#core.state.settle();
      this.#batchDone();
    },
    storeFull: () => {
      if (this.#core.state.rollBack()) {
        this.#fullDisk.refused();
        this.#operations.rolledBack();
        this.#transfer.rolledBack();
      }
      this.#batchDone();
    },
    epoch: (input) => setWallClock(this.#core, input),
    tick: () => {},
  };

  readonly #messages: Handlers<PeerMessage, [Member]> = {
    greet: (member, announcement) => {
      this.#announcements.received(member, announcement);
      this.#progressed(member);
    },
    operations: (member, operations) => this.#operations.receive(member, operations),
    clock: (member, message) => {
      if (!this.#announcements.checkStorage(member, message.known)) return;
      this.#announcements.clockReceived(member, message);
      this.#requests.pacing.heard(member, message.fetching === true);
      this.#progressed(member);
      if (message.round !== undefined) {
        this.#requests.rounds.answered(member, message.round, message.clock);
      }
    },
    askClock: (member, { round }) => this.#announcements.sendClock(member, round),
    pull: (member, pull) => this.#pullAnswers.add(member.name, pull),
    pulled: (member, pulled) => this.#transfer.pulled(member, pulled),
    forward: (member, { forward, request, user, storageBytes }) => {
      const { name: peer, connection } = member;
      if (connection?.forwards.take(forward) !== true) return;
      const { boot } = connection;
      this.#requests.accept({ type: "peer", peer, boot, forward, user, storageBytes }, request);
    },
    forwarded: ({ name }, { forward, reply }) =>
      this.#requests.forwardAnswered(name, forward, reply),
    twin: (member) => {
      this.#core.outbox.end = {
        type: "twin",
        reason: `${member.name} is connected to two processes with the id ${this.node}: they run on copies of one directory`,
      };
    },
  };

  #receive(peer: string, message: PeerMessage): void {
    // Peers still address the former id.
    if (this.#confirmation.isRenewing) return;
    const member = this.#members.get(peer);
    if (member?.isDuplicate === true) this.#core.outbox.send(peer, { type: "twin" });
    if (member?.connection === undefined) return;
    const mayComeFirst = message.type === "greet" || message.type === "twin";
    if (!member.connection.announced && !mayComeFirst) return;
    member.heardAtMs = this.#core.nowMs;
    const receive = this.#messages[message.type] as (member: Member, message: PeerMessage) => void;
    receive(member, message);
  }

  /** A peer sent its clock: something may be missing here, or acknowledged, or agreed on by all. */
  #progressed(member: Member): void {
    if (member.connection?.announced !== true) return;
    this.#sources.noticeLead(member);
    this.#retiredIds.finaliseAgreed();
    if (this.#core.phase === "serving") this.#requests.progressed();
  }

  #peerGone(peer: string): void {
    const member = this.#members.get(peer);
    if (member === undefined) return;
    member.disconnect();
    this.#transfer.disconnected(member);
    this.#pullAnswers.drop(peer);
    this.#requests.peerGone(peer);
  }

  /** No batch is in flight any more. */
  #batchDone(): void {
    this.#updatePhase();
    this.#transfer.askNext();
    if (this.#core.phase === "serving") this.#requests.progressed();
  }

  #updatePhase(): void {
    const core = this.#core;
    const serving: Phase = core.state.hasServed ? "serving" : "catching-up";
    const phase = this.#transfer.isInstalling ? "applying" : serving;
    if (phase === core.phase) return;
    core.outbox.note("info", "phase", { from: core.phase, to: phase });
    core.phase = phase;
    this.#members.announceToAll();
    this.#operations.clockAdvanced();
  }

  #heartbeat(): void {
    const { nowMs, tuning, state } = this.#core;
    if (nowMs < this.#heartbeatAtMs) return;
    this.#heartbeatAtMs = nowMs + tuning.heartbeatMs;
    for (const member of this.#members.others) if (member.isReady) member.clockDue = true;
    this.#retiredIds.retireFormer();
    this.#announcements.repeat();
    this.#requests.rounds.askAgain();
    this.#members.pruneOwnBoots();
    this.#damage.giveUpLost();
    this.#operations.dropRetired();
    if (!state.batchIsOut) this.#finalisedIds.onStoreIdle();
  }

  /**
   * While no batch is in flight, the store shows exactly the durable cut. So everything that scans
   * the store runs here.
   *
   * @returns the next batch
   */
  #onStoreIdle(): Batch | undefined {
    // Peers learn of a fresh id only when it is on disk.
    if (this.#confirmation.isRenewing) this.#pullAnswers.clear();
    this.#pullAnswers.onStoreIdle();
    this.#fullDisk.tickIndexes();
    this.#requests.onStoreIdle();
    return this.#fullDisk.nextBatch(() => {
      if (!this.#transfer.onStoreIdle()) this.#deleteCollector.onStoreIdle();
      // The transfer may have begun to drop versions.
      this.#updatePhase();
      this.#requests.expiries.onStoreIdle();
    });
  }

  #wakeAtMs(): number {
    const { nowMs, state } = this.#core;
    const wantsStore =
      this.#pullAnswers.wantsIdleStore ||
      (this.#transfer.wantsIdleStore && !this.#fullDisk.isResting);
    return Math.min(
      this.#heartbeatAtMs,
      this.#transfer.wakeAtMs(),
      this.#confirmation.wakeAtMs(),
      wantsStore && !state.batchIsOut ? nowMs : Number.POSITIVE_INFINITY,
      this.#requests.rounds.wakeAtMs(),
      this.#requests.pacing.wakeAtMs(),
      this.#requests.wakeAtMs(this.#requests.expiries, this.#fullDisk),
    );
  }

  /** @param unread the inputs of this step that came after the one that ended the replica */
  #ended(unread: readonly Input[] = []): Effects {
    const { end, ...taken } = this.#core.outbox.take(undefined, Number.POSITIVE_INFINITY);
    const requests =
      end?.type === "new-id"
        ? [...this.#requests.release(), ...unread.filter((input) => input.type === "request")]
        : undefined;
    return { ...taken, messages: [], end: end && { ...end, requests } };
  }
}
