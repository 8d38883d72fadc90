import type { NodeId } from "@vclock/clock";
import type { SiteLog } from "@vclock/nats";
import type { ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import type { LogCommand, SiteEffects, SiteInput, SiteReplica } from "@vclock/replica/site";
import type { Steppable } from "../incarnation/loop.js";

/** Steps a worker's replica, and carries out what it asks of the logs. */
export class LoggedReplica implements Steppable<SiteInput> {
  readonly replica: SiteReplica;
  readonly #run: string;
  /** Called once, when the replica has caught up. */
  readonly #onServing: () => void;
  #log: SiteLog | undefined;
  /** The log commands that the replica has issued before the logs were open. */
  #early: LogCommand[] = [];
  #isServing = false;
  #updates = 0;

  /** @param run the boot id, with which the ids of clients' entries begin */
  constructor(replica: SiteReplica, run: string, onServing: () => void) {
    this.replica = replica;
    this.#run = run;
    this.#onServing = onServing;
  }

  get node(): NodeId {
    return this.replica.node;
  }

  get isServing(): boolean {
    return this.#isServing;
  }

  /** How many changes clients have made through this worker since it started. */
  get updates(): number {
    return this.#updates;
  }

  /** The logs are open. */
  attach(log: SiteLog): void {
    this.#log = log;
    log.send(this.#early);
    this.#early = [];
  }

  step(nowMs: number, inputs: readonly SiteInput[]): SiteEffects {
    for (const input of inputs) {
      const isOwn = input.type === "entry" && input.id?.startsWith(this.#run) === true;
      if (isOwn) this.#updates += input.entry.changes.length;
    }
    const effects = this.replica.step(nowMs, inputs);
    if (this.#log === undefined) {
      this.#early.push(...effects.log);
    } else {
      this.#log.send(effects.log);
      this.#log.pause(effects.paused);
    }
    if (!this.#isServing && this.status(nowMs).phase === "serving") {
      this.#isServing = true;
      this.#onServing();
    }
    return effects;
  }

  status(nowMs: number): ServerStatus {
    return this.replica.status(nowMs);
  }

  get usage(): ReadonlyMap<string, number> {
    return this.replica.usage;
  }

  get indexCounts(): Steppable["indexCounts"] {
    return (this.replica as Steppable<SiteInput>).indexCounts;
  }

  valueBytes(key: string): number {
    return this.replica.valueBytes(key);
  }

  readNow(nowMs: number, request: ReadRequest): ReadReply | undefined {
    return this.replica.readNow(nowMs, request);
  }
}
