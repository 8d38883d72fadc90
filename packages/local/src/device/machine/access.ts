/**
 * Finds out which prefixes the user may follow. After a denial, it asks the servers about halves of
 * the prefixes, until single ones are left.
 *
 * @see SPEC.md D-9
 */
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { needsOtherWorker } from "../failure.js";
import { listActivePrefixes, sessionOf, listWantedPrefixes } from "../meta.js";
import { allow, isWorthRetrying, refuse, revoke } from "../prefixes.js";
import type { StateChanges, Failure } from "../state.js";
import type { Answer } from "../network/connection.js";
import { Backoff, type Core } from "../network/core.js";
import { type Connector, type Request, SIGNED_OUT } from "../network/connector.js";

/** How often the device asks whether a denial is over. */
const RETRY_MS = 600_000;
/** A server may not have heard of a new member yet. The pause for a scope doubles from here. */
const SCOPE_RETRY_MS = 1_000;
/** The pause before it asks again about a denied prefix whose worker is down. */
const WORKER_RETRY_MS = 15_000;
/** How long it waits for that worker. `synced` and the first push wait meanwhile. */
const WORKER_WAIT_MS = 2_500;

/**
 * Its states, and the fields that show them:
 *
 * - **Idle:** `#groups` is empty. A denial, a new token, or the time `#retryAtMs` fills it.
 * - **Waiting:** it has groups, but no connection, or `#backoff` runs.
 * - **Probing:** it asks about the first group (`#isBusy`). A denied group is split in two.
 * - **Storing:** the group is allowed, or its only prefix is denied (`#isBusy`). It then leaves
 *   `#groups`.
 */
export class Access {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #backoff: Backoff;
  /** The groups of prefixes whose permission still has to be checked. */
  #groups: (readonly string[])[] = [];
  #isBusy = false;
  #retryAtMs = -Infinity;
  /** The token with which the denied prefixes were last tried. */
  #token: string | undefined;
  #needsSignIn = false;
  #scopeRetryMs = SCOPE_RETRY_MS;
  /** Whether the server lacks a part of the session, so that its roles may be out of date. */
  #isBehind = false;

  constructor(core: Core, connector: Connector) {
    this.#core = core;
    this.#connector = connector;
    this.#backoff = new Backoff(core);
  }

  get error(): Failure | undefined {
    return this.#needsSignIn && this.#core.meta.refused.length > 0 ? SIGNED_OUT : undefined;
  }

  get isIdle(): boolean {
    return this.#groups.length === 0 && !this.#isBusy;
  }

  /** Whether a pull would be denied again. */
  get blocksPulls(): boolean {
    if (this.#groups.length === 0) return false;
    const active = listActivePrefixes(this.#core.meta);
    return this.#groups.some((group) => group.some((prefix) => active.includes(prefix)));
  }

  /**
   * In a site, a check can wait for a worker. If Ann's edit overtook it, the prefix would still
   * count as denied, and the edit would vanish from her screen for a while (D-6).
   */
  get blocksPushes(): boolean {
    const isSite = (this.#connector.ready?.parts.count ?? 1) > 1;
    return isSite && this.#groups.flat().some((prefix) => this.#mayBeOutdated(prefix));
  }

  /** Checks prefixes for which a request was denied, with a fresh token. */
  suspect(prefixes: readonly string[]): void {
    if (prefixes.length > 0) this.#groups.push(prefixes);
    this.#scopeRetryMs = SCOPE_RETRY_MS;
    this.#connector.askToken();
  }

  retry(): void {
    this.#retryAtMs = -Infinity;
    this.#backoff.reset();
  }

  advance(): void {
    const connection = this.#connector.ready;
    if (connection === undefined || this.#isBusy) return;
    const { meta, nowMs, wallMs } = this.#core;
    const isDue = meta.refused.length > 0 && this.#core.isDue(this.#retryAtMs);
    if (this.#groups.length === 0 && (isDue || connection.token !== this.#token)) {
      this.#retryAtMs = nowMs + RETRY_MS;
      this.#token = connection.token;
      this.#needsSignIn = false;
      this.#scopeRetryMs = Math.min(2 * this.#scopeRetryMs, RETRY_MS);
      const denied = meta.refused.filter(({ state }) => state === "denied");
      this.#groups = denied.map(({ prefix }) => [prefix]);
      const due = meta.refused
        .filter((each) => isWorthRetrying(each, wallMs))
        .map(({ prefix }) => prefix);
      if (due.length > 0) this.#core.store((delta) => allow(delta, due));
    }
    const [group] = this.#groups;
    this.#isBehind &&= group !== undefined;
    if (group === undefined || !this.#backoff.isOver) return;
    this.#isBusy = true;
    const hasScope = group.some((prefix) => this.#isInScope(prefix));
    const session = hasScope && !this.#isBehind ? sessionOf(meta) : undefined;
    const { timeoutMs } = this.#core.config;
    const isBrief = connection.parts.count > 1 && !this.blocksPulls;
    this.#connector.ask<ChangesReply>(
      { ...probe(meta.writer, group), session },
      { replies: ["changesReply"], done: (answer) => this.#answered(group, answer) },
      isBrief ? Math.min(timeoutMs, WORKER_WAIT_MS) : timeoutMs,
    );
  }

  #answered(group: readonly string[], answer: Answer<ChangesReply>): void {
    const isDenied = answer.type === "error" && answer.failure.detail === "no-permission";
    if (answer.type === "reply") return this.#decide((delta) => allow(delta, group));
    if (isDenied && group.length === 1) return this.#deny(group[0] as string, answer);
    if (answer.type === "error" && needsOtherWorker(answer.failure)) return this.#postpone(group);
    this.#isBehind ||=
      answer.type === "error" && ["VC_BEHIND", "VC_LOST"].includes(answer.failure.code);
    this.#isBusy = false;
    const half = Math.floor(group.length / 2);
    if (isDenied) this.#groups.splice(0, 1, group.slice(0, half), group.slice(half));
    else if (answer.type === "error") this.#backoff.fail();
  }

  /**
   * A group whose worker is down must not hold up the others, or the pushes. So its outdated
   * denials end. If a pull is denied, it is checked again.
   */
  #postpone(group: readonly string[]): void {
    this.#retryAtMs = Math.min(this.#retryAtMs, this.#core.nowMs + WORKER_RETRY_MS);
    const outdated = group.filter((prefix) => this.#mayBeOutdated(prefix));
    this.#decide((delta) => allow(delta, outdated));
  }

  /** Whether the prefix may have been denied only because the user had not signed in yet. */
  #mayBeOutdated(prefix: string): boolean {
    const refusal = this.#core.meta.refused.find((each) => each.prefix === prefix);
    const isOpen = refusal?.state === "denied" && !refusal.isRevoked && !this.#isInScope(prefix);
    return isOpen && this.#connector.isSignedIn;
  }

  /**
   * Marks a prefix as denied. The data of a scope stays unless the user was certainly removed
   * (A-7).
   */
  #deny(prefix: string, { failure, isNoMember }: Extract<Answer<never>, { type: "error" }>): void {
    const { wallMs, nowMs, meta } = this.#core;
    const isInScope = this.#isInScope(prefix);
    const isCertain = this.#connector.isSignedIn && !isNoMember && !(isInScope && this.#isBehind);
    this.#retryAtMs = isInScope ? nowMs + this.#scopeRetryMs : nowMs + RETRY_MS;
    this.#needsSignIn = this.#connector.maySignIn && listWantedPrefixes(meta).includes(prefix);
    if (isCertain) this.#decide((delta) => revoke(delta, prefix, failure, wallMs));
    else this.#decide((delta) => refuse(delta, { prefix, state: "denied", atMs: wallMs }));
  }

  /** The permissions of a scope are data, so a server that lags can deny it by mistake. */
  #isInScope(prefix: string): boolean {
    return this.#core.state.rules.classifyKey(prefix).scope !== undefined;
  }

  #decide(step: (delta: StateChanges) => void): void {
    this.#backoff.reset();
    this.#core.store(step, () => {
      this.#isBusy = false;
      if (this.#core.storeError === undefined) this.#groups.shift();
    });
  }
}

/** Asks for no changes. The reply has the server's clock. */
export function probe(
  writer: string,
  [prefix = "", ...prefixes]: readonly string[],
): Request<ChangesRequest> {
  const nothing = { since: undefined, session: undefined, limit: 1, waitMs: 0, unmerged: false };
  return { type: "changes", prefix, device: { writer, prefixes }, ...nothing };
}
