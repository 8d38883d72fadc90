/**
 * Servers or workers that measure each other's clocks. At most one machine has a wrong clock, but
 * several processes may share it.
 */
import { type ClockReply, type Clocks, LOG_CLOCK, type Question } from "@vclock/replica/internal";
import type { Reading } from "@vclock/replica/internal";
import type { Random } from "../../../src/random.js";
import { Machine } from "./machine.js";

export type Kind = "cluster" | "site";

/** The state machine, or a canary. */
export type ClockSystem = (kind: Kind, now: Reading) => Pick<Clocks, keyof Clocks>;

/** What a process knows of another clock. The checks use it, the state machine does not. */
export interface Contact {
  readonly machine: Machine;
  /** By the true time. */
  readonly askedAtMs: number;
  /** That of the own machine then. */
  readonly unseenMs: number;
}

export interface Process {
  readonly name: string;
  readonly machine: Machine;
  clocks: ReturnType<ClockSystem>;
  isIsolated: boolean;
  readonly contacts: Map<string, Contact>;
  /** The round in flight, and the replies that are on their way. */
  round: Round | undefined;
  /** Whether it could have noticed its machine's last suspend. */
  knowsOfSuspend: boolean;
}

interface Round extends Omit<Contact, "machine"> {
  readonly question: Question;
  readonly replies: Map<string, { readonly machine: Machine; readonly reply: ClockReply }>;
}

export class ClockWorld {
  trueMs = 1_800_000_000_000;
  readonly kind: Kind;
  readonly machines: Machine[] = [];
  readonly processes: Process[] = [];
  /** The machine of NATS, in a site. */
  readonly log: Machine | undefined;
  readonly #system: ClockSystem;

  constructor(random: Random, system: ClockSystem) {
    this.#system = system;
    this.kind = random.pick(["cluster", "site"]);
    const add = (mayBeWrong: boolean): Machine => {
      const machine = new Machine(mayBeWrong, random.below(1e9));
      this.machines.push(machine);
      return machine;
    };
    const first = add(random.chance(0.8));
    const count = 1 + random.below(5);
    // How many processes run on the first machine.
    const sharing = this.kind === "site" ? random.below(count + 1) : 1;
    if (this.kind === "site") this.log = sharing === 0 || random.chance(0.3) ? first : add(false);
    for (let at = 0; at < count; at++) {
      const machine = at < sharing ? first : add(false);
      this.processes.push({
        name: `s${at + 1}`,
        machine,
        clocks: system(this.kind, machine.read(this.trueMs)),
        isIsolated: false,
        contacts: new Map(),
        round: undefined,
        knowsOfSuspend: true,
      });
    }
  }

  /** The state machine of a process, at the present moment. */
  now({ clocks, machine }: Process): Process["clocks"] {
    clocks.observe(machine.read(this.trueMs));
    return clocks;
  }

  pass(ms: number, asleep?: Machine): void {
    this.trueMs += ms;
    for (const machine of this.machines) if (machine !== asleep) machine.run(ms);
  }

  /**
   * @param how `known`: the system reports the suspend. `frozen`: the wall clock stops, too
   */
  suspend(machine: Machine, ms: number, how: "known" | "unknown" | "frozen"): void {
    this.pass(ms, machine);
    machine.wokeAtMs = this.trueMs;
    if (how === "frozen") machine.freeze(ms);
    for (const process of this.processes.filter((each) => each.machine === machine)) {
      process.knowsOfSuspend = how === "known";
      if (how === "known") this.now(process).suspended();
    }
  }

  restart(process: Process): void {
    process.clocks = this.#system(this.kind, process.machine.read(this.trueMs));
    process.contacts.clear();
    process.round = undefined;
  }

  /** Begins a round. @param isLost whether the reply of one clock gets lost */
  ask(process: Process, isLost: () => boolean): void {
    const question = this.now(process).ask();
    const { unseenMs } = process.machine;
    const round: Round = { question, askedAtMs: this.trueMs, unseenMs, replies: new Map() };
    process.round = round;
    if (process.isIsolated) return;
    for (const other of this.processes) {
      if (other === process || other.isIsolated || isLost()) continue;
      round.replies.set(other.name, { machine: other.machine, reply: this.now(other).reply() });
    }
    if (this.log === undefined || isLost()) return;
    const reply = { timeMs: this.log.read(this.trueMs).wallMs, correctionMs: 0 };
    round.replies.set(LOG_CLOCK, { machine: this.log, reply });
  }

  /** Delivers the replies of the round in flight, and ends it. */
  hear(process: Process): void {
    if (process.round === undefined) return;
    const { question, replies, askedAtMs, unseenMs } = process.round;
    process.round = undefined;
    for (const [name, { machine, reply }] of replies) {
      if (this.now(process).hear(question, name, reply))
        process.contacts.set(name, { machine, askedAtMs, unseenMs });
    }
    this.now(process).end(question);
    process.knowsOfSuspend ||= askedAtMs >= process.machine.wokeAtMs;
  }
}
