/**
 * Asks logs where they end. Such a request is a _position check_, and one check serves everything
 * that waits when it begins.
 *
 * @see SPEC.md S-6
 */
import type { NodeId } from "@vclock/clock";
import type { Failure } from "../requests/outcome.js";
import type { SiteCore } from "./core.js";

/** How often to check without a reason, so that operators see how far a worker is behind. */
const REGULAR_MS = 5_000;
/** The pause before another check for the same reason. What is missing is usually on its way. */
const AGAIN_MS = 20;

/** Gets the newest sequence of the log at some time after the question, or why there is none. */
type Call = (last: number | Failure) => void;

interface Questions {
  /** Those that the check in flight answers; `undefined` if there is none. */
  asked: Call[] | undefined;
  next: Call[];
  /**
   * Whether something waits for an entry of the log, or to hear that it concerns no part of this
   * worker.
   */
  isWanted: boolean;
  answeredMs: number;
}

export class PositionChecks {
  readonly #core: SiteCore;
  readonly #logs: ReadonlyMap<NodeId, Questions>;

  constructor(core: SiteCore, logs: readonly NodeId[]) {
    this.#core = core;
    this.#logs = new Map(
      logs.map((site) => [
        site,
        { asked: undefined, next: [], isWanted: false, answeredMs: Number.NEGATIVE_INFINITY },
      ]),
    );
  }

  /** Checks again, and calls back. */
  ask(site: NodeId, call: Call): void {
    this.#logs.get(site)?.next.push(call);
  }

  /**
   * Notes that something waits for this log in the current step, so that the next check comes
   * sooner.
   */
  want(site: NodeId): void {
    const questions = this.#logs.get(site);
    if (questions !== undefined) questions.isWanted = true;
  }

  answered(site: NodeId, last: number | Failure): void {
    const questions = this.#logs.get(site);
    const calls = questions?.asked;
    if (questions === undefined || calls === undefined) return;
    questions.asked = undefined;
    questions.answeredMs = this.#core.nowMs;
    for (const call of calls) call(last);
  }

  /** Begins the checks that are due. Called at the end of a step. */
  begin(): void {
    for (const [site, questions] of this.#logs) {
      if (questions.asked !== undefined || this.#dueMs(questions) > this.#core.nowMs) continue;
      questions.asked = questions.next;
      questions.next = [];
      // The first check says what the worker must have before it serves.
      const isRough = questions.asked.length === 0 && Number.isFinite(questions.answeredMs);
      this.#core.commands.push({ type: "look", site, isRough });
    }
  }

  /** When the next check begins, if nothing comes in before. */
  wakeAtMs(): number {
    let atMs = Number.POSITIVE_INFINITY;
    for (const questions of this.#logs.values())
      if (questions.asked === undefined) atMs = Math.min(atMs, this.#dueMs(questions));
    return atMs;
  }

  /** Forgets what was wanted: everything that still waits says so again in each step. */
  reset(): void {
    for (const questions of this.#logs.values()) questions.isWanted = false;
  }

  #dueMs({ next, isWanted, answeredMs }: Questions): number {
    if (next.length > 0) return this.#core.nowMs;
    return answeredMs + (isWanted ? AGAIN_MS : REGULAR_MS);
  }
}
