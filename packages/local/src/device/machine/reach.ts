/**
 * Finds out which prefixes are on a worker that is down. One request follows all prefixes, and
 * fails as a whole. But if only the worker of Ann's team is down, her own notes must still sync.
 *
 * @see SPEC.md D-21
 */
import type { ChangesReply } from "@vclock/protocol";
import { partOfPrefix } from "@vclock/protocol/internal";
import { needsOtherWorker } from "../failure.js";
import { groupBy } from "../group-by.js";
import { listActivePrefixes, union } from "../meta.js";
import type { Answer, Connection } from "../network/connection.js";
import type { Connector } from "../network/connector.js";
import { Backoff, type Core } from "../network/core.js";
import { listPaused } from "../paused.js";
import { probe } from "./access.js";

/** A probe reads almost nothing, so a worker that runs answers well within this time. */
const PROBE_MS = 1_000;
const PROBES_MAX = 16;
/** The longest pause between two attempts to reach a worker. */
const RETRY_MS_MAX = 4_000;

/** Prefixes that need the same workers. */
type Group = readonly string[];

/**
 * Its states, and the fields that show them:
 *
 * - **Idle:** no prefix is unreachable.
 * - **Checking:** a request has failed for a missing worker. It probes each group of that request's
 *   prefixes (`#suspects`, `#probing`). Pulls wait meanwhile, because they would fail again.
 * - **Retrying:** it probes one unreachable group after each `#backoff` (`#isRetrying`). If that
 *   one answers, it checks them all.
 */
export class Reach {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #onChange: () => void;
  readonly #backoff: Backoff;
  /** In the order in which they are tried again. */
  #unreachable: readonly string[];
  #suspects: readonly string[] = [];
  #probing = 0;
  #isRetrying = false;

  /** @param onChange called when a prefix has become reachable or unreachable */
  constructor(core: Core, connector: Connector, onChange: () => void) {
    this.#core = core;
    this.#connector = connector;
    this.#onChange = onChange;
    this.#backoff = new Backoff(core);
    // After a reload, the other prefixes need not wait for the same failure again.
    this.#unreachable = listPaused(core.meta);
  }

  get unreachable(): readonly string[] {
    return this.#unreachable;
  }

  get isChecking(): boolean {
    return this.#suspects.length > 0 || this.#probing > 0;
  }

  /** The prefixes to ask for. If none is reachable, these are all, and the request shows why. */
  among(prefixes: readonly string[]): readonly string[] {
    if (this.#unreachable.length === 0) return prefixes;
    const reachable = prefixes.filter((prefix) => !this.#unreachable.includes(prefix));
    return reachable.length > 0 ? reachable : prefixes;
  }

  /** Checks the prefixes of a request that needed a worker which did not answer. */
  suspect(prefixes: readonly string[]): void {
    this.#suspects = union(this.#suspects, prefixes);
    this.#backoff.reset();
  }

  retry(): void {
    this.#backoff.reset();
  }

  advance(): void {
    if (this.#unreachable.length > 0) {
      const active = listActivePrefixes(this.#core.meta);
      this.#unreachable = this.#unreachable.filter((prefix) => active.includes(prefix));
    }
    const connection = this.#connector.ready;
    if (connection === undefined) return;
    if (this.isChecking) this.#check(connection);
    else if (this.#unreachable.length > 0 && !this.#isRetrying) this.#tryAgain(connection);
  }

  #check(connection: Connection): void {
    if (!this.#backoff.isOver) return;
    for (const group of groupsOf(this.#suspects, connection).slice(0, PROBES_MAX - this.#probing)) {
      this.#suspects = without(this.#suspects, group);
      this.#probing++;
      this.#probe(group, (answer) => {
        this.#probing--;
        this.#checked(group, answer);
      });
    }
  }

  #checked(group: Group, answer: Answer<ChangesReply>): void {
    const isLimited = answer.type === "error" && answer.failure.code === "VC_OVERLOADED";
    if (isLimited) this.#backoff.pause(PROBE_MS);
    if (isLimited || answer.type === "disconnected") {
      this.#suspects = union(this.#suspects, group);
      return;
    }
    // Any other error, such as a denial, is for the pull to handle.
    const isDown = answer.type === "error" && needsOtherWorker(answer.failure);
    const before = this.#unreachable;
    this.#unreachable = isDown ? union(before, group) : without(before, group);
    if (this.#unreachable.length !== before.length) this.#onChange();
  }

  /** One probe for all, so that waiting devices do not load the workers that are left. */
  #tryAgain(connection: Connection): void {
    if (!this.#backoff.isOver) return;
    const [group = []] = groupsOf(this.#unreachable, connection);
    this.#unreachable = [...without(this.#unreachable, group), ...group];
    this.#isRetrying = true;
    this.#probe(group, (answer) => {
      this.#isRetrying = false;
      if (answer.type === "disconnected") return;
      if (answer.type === "reply" || answer.failure.detail === "no-permission")
        return this.suspect(this.#unreachable);
      this.#backoff.fail(1, 0, RETRY_MS_MAX);
    });
  }

  #probe(group: Group, done: (answer: Answer<ChangesReply>) => void): void {
    const { meta, config } = this.#core;
    this.#connector.ask<ChangesReply>(
      probe(meta.writer, group.slice(0, 1)),
      { replies: ["changesReply"], done },
      Math.min(PROBE_MS, config.timeoutMs),
    );
  }
}

/** A prefix without a tag needs all workers. */
function groupsOf(prefixes: readonly string[], { parts }: Connection): Group[] {
  return [...groupBy(prefixes, (prefix) => partOfPrefix(prefix, parts)).values()];
}

function without(prefixes: readonly string[], others: readonly string[]): string[] {
  return prefixes.filter((prefix) => !others.includes(prefix));
}
