/**
 * Does for a tab what `sync/syncer.ts` does, one message at a time, so that each can be late or
 * lost.
 */
import { formatDot } from "@vclock/clock";
import type { ClientReply, ClientRequest, ErrorReply, Receipt } from "@vclock/protocol";
import { Pull } from "../../src/device/pull.js";
import {
  acknowledged,
  nextPush,
  type Push,
  refused,
  reused,
  type Sending,
} from "../../src/device/push.js";
import { Draft } from "../../src/device/state.js";
import { fail } from "./history.js";
import { FORBIDDEN, type Tab, type World } from "./tab.js";

const TIMEOUT_MS = 2_000;
const FINAL_CODES = new Set(["bad-request", "too-large", "too-many-siblings"]);

interface Call {
  /** Hands the request to its server. `undefined` once that is done. */
  arrive: (() => void) | undefined;
  reply?: ClientReply;
  readonly take: (reply: ClientReply) => Promise<void>;
}

/**
 * For each push, how often it was sent and has reached a server, and the receipts that servers
 * replied with.
 */
export type Attempts = Map<string, { sent: number; arrived: number; receipts: string[] }>;

export type Job = "pull" | "push";

export class Link {
  server: string;
  /** Requests that the tab has given up, and that can still arrive. */
  readonly late: (() => void)[] = [];
  readonly #world: World;
  readonly #attempts: Attempts;
  readonly #calls = new Map<Job, Call>();
  /** Whether the next pull is a reset. */
  isLost = false;

  constructor(
    world: World,
    readonly tab: Tab,
    attempts: Attempts,
  ) {
    this.#world = world;
    this.#attempts = attempts;
    this.server = world.servers.pick();
  }

  /**
   * Sends a request, lets it arrive, or takes its reply.
   * @returns whether the job still waits for a server
   */
  async advance(job: Job): Promise<boolean> {
    const call = this.#calls.get(job);
    if (call === undefined) await (job === "push" ? this.#push() : this.#startPull());
    else if (call.arrive) call.arrive();
    else if (call.reply === undefined) return true;
    else {
      this.#calls.delete(job);
      await call.take(call.reply);
    }
    return false;
  }

  isBusy(job: Job): boolean {
    return this.#calls.has(job);
  }

  giveUp(job: Job): void {
    const { arrive } = this.#calls.get(job) ?? {};
    if (arrive) this.late.push(arrive);
    this.#calls.delete(job);
    this.server = this.#world.servers.pick();
  }

  #send(job: Job, request: ClientRequest, take: Call["take"]): void {
    const { servers, canary } = this.#world;
    const { server } = this;
    const arrive = (): void => {
      call.arrive = undefined;
      if (job === "push" && isForbidden(request as Push)) {
        call.reply = { type: "errorReply", id: 1, code: "bad-request", message: "" } as ErrorReply;
        return;
      }
      const check = job === "push" ? this.#arrived(request as Push) : undefined;
      const changed = canary.request?.(request, servers.cluster, server) ?? request;
      servers.ask(server, changed, (reply) => {
        call.reply = canary.reply?.(reply) ?? reply;
        if (reply.type === "writeReply") check?.(reply.receipt as Receipt);
      });
    };
    const call: Call = { arrive, take };
    this.#calls.set(job, call);
  }

  #attemptsOf({ writer }: Push): NonNullable<ReturnType<Attempts["get"]>> {
    const name = `${writer.id} ${writer.number}`;
    const attempts = this.#attempts.get(name) ?? { sent: 0, arrived: 0, receipts: [] };
    this.#attempts.set(name, attempts);
    return attempts;
  }

  /** @returns checks that a repeat applies nothing if all attempts before it were acknowledged */
  #arrived(push: Push): (receipt: Receipt) => void {
    const attempts = this.#attemptsOf(push);
    const { receipts } = attempts;
    const isSettled = attempts.arrived > 0 && attempts.arrived === receipts.length;
    const arrived = ++attempts.arrived;
    return ({ dot }) => {
      const isAlone = attempts.arrived === arrived && push.writer.isRepeat;
      const hasDisks = this.#world.servers.cluster.disks.lost === 0;
      if (isSettled && isAlone && hasDisks && !receipts.includes(formatDot(dot)))
        fail("applied twice", `push ${push.writer.number} of ${push.writer.id}`);
      receipts.push(formatDot(dot));
    };
  }

  #startPull(): void {
    const draft = new Draft(this.tab.database.state);
    this.#pull(new Pull(draft, this.isLost ? "lost" : undefined), draft.meta.copied.length > 0);
    this.isLost = false;
  }

  #pull(pull: Pull, hasCut: boolean): void {
    const { random, history } = this.#world;
    const fields = pull.request(random.pick([0, 0, 500]));
    const limit = random.pick([2, fields.limit, fields.limit]);
    const request = { type: "changes", id: 1, timeoutMs: TIMEOUT_MS, ...fields, limit } as const;
    this.#send("pull", request, async (reply) => {
      if (reply.type !== "changesReply") return this.#failed(reply);
      if (hasCut && fields.since?.dominates(reply.floor) === false) history.count("gap");
      const isWhole = pull.take(reply, this.tab.nowMs);
      if (!isWhole && this.#world.canary.installsPages !== true) this.#pull(pull, false);
      else await this.tab.run((draft) => pull.install(draft, this.tab.nowMs));
    });
  }

  async #push(): Promise<void> {
    const { tab } = this;
    const [push, sent] = await tab.run(
      (draft) => [nextPush(draft, 1, tab.nowMs), draft.meta] as const,
    );
    if (push === undefined) return;
    const attempts = this.#attemptsOf(push);
    attempts.sent++;
    this.#send("push", { ...push, id: 1, timeoutMs: TIMEOUT_MS }, async (reply) => {
      if (reply.type === "writeReply") return this.#acknowledged(sent, reply.receipt as Receipt);
      if (reply.type !== "errorReply" || !FINAL_CODES.has(reply.code)) return this.#failed(reply);
      if (reply.detail === "id-reused")
        return tab.run((draft) => reused(draft, sent, `${sent.writer}+`));
      this.#world.history.count("refusal");
      await tab.run((draft) => {
        for (const { push: number, serial, amount } of draft.list("changes")) {
          if (number !== sent.push || attempts.sent === 1 || isForbidden(push)) continue;
          const { incrementsIn, bySerial } = tab.device;
          for (const each of amount ? incrementsIn(amount) : [bySerial.get(serial)])
            if (each) each.isInDoubt = true;
        }
        refused(draft, sent, { code: reply.code, message: reply.message });
      });
    });
  }

  async #acknowledged(sent: Sending, receipt: Receipt): Promise<void> {
    const { tab } = this;
    const { canary } = this.#world;
    const confirmed = await tab.run((draft) => {
      const changes = draft.list("changes").filter((each) => each.push === sent.push);
      const { flight } = draft.meta;
      (canary.acknowledged ?? acknowledged)(draft, sent, receipt);
      return flight === draft.meta.flight ? [] : changes;
    });
    // They may have left the outbox in the same step.
    for (const [at, change] of confirmed.entries()) {
      const made = tab.device.bySerial.get(change.serial);
      if (made && !change.receipt)
        Object.assign(made, { isConfirmed: true, dot: receipt.dots[at] });
    }
  }

  #failed(reply: ClientReply): void {
    this.server = this.#world.servers.pick();
    if (reply.type !== "errorReply" || reply.code !== "lost") return;
    this.#world.history.count("lost");
    this.isLost = true;
  }
}

function isForbidden({ key, others = [] }: Push): boolean {
  return key === FORBIDDEN || others.some((each) => each.key === FORBIDDEN);
}
