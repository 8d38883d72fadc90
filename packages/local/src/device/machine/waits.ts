/**
 * Waits for a cut with everything that was acknowledged at `quorum`: for the app's `synced`, and
 * before the device sends changes that a copy of its storage may have sent.
 *
 * @see SPEC.md D-11
 */
import { isWithin } from "@vclock/protocol/internal";
import { needsOtherWorker, WORKER_DOWN } from "../failure.js";
import { listActivePrefixes } from "../meta.js";
import { explainSetAside } from "../prefixes.js";
import { type Failure, StateChanges } from "../state.js";
import type { Access } from "./access.js";
import type { Connection } from "../network/connection.js";
import { Backoff, type Core } from "../network/core.js";
import { type Connector, SIGNED_OUT } from "../network/connector.js";
import type { Puller } from "./puller.js";
import type { Reach } from "./reach.js";
import { readClock } from "./survey.js";

interface Wait {
  readonly prefixes: readonly string[];
  /** The ticket from `Puller.want`, set after the read at `quorum`. */
  ticket?: number;
}

/**
 * Each wait goes through these states:
 *
 * - **New:** it has no `ticket`. One read at `quorum` gets a clock for all new waits (`#isBusy`).
 * - **Pulling:** it has a `ticket`, and the puller fetches a cut that covers that clock. The wait
 *   of the outbox ends as soon as the receipts have arrived.
 * - **Pushing:** that cut is installed. A wait of the app ends when the outbox is empty too.
 */
export class Waits {
  error: Failure | undefined;
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #access: Access;
  readonly #reach: Reach;
  readonly #puller: Puller;
  readonly #backoff: Backoff;
  readonly #ofApp = new Map<number, Wait>();
  #ofOutbox: Wait | undefined;
  #isBusy = false;
  /** Whether the last read was denied. */
  #wasDenied = false;

  constructor(core: Core, connector: Connector, access: Access, reach: Reach, puller: Puller) {
    this.#core = core;
    this.#connector = connector;
    this.#access = access;
    this.#reach = reach;
    this.#puller = puller;
    this.#backoff = new Backoff(core);
    this.checkOutbox();
  }

  get allowsPush(): boolean {
    return this.#ofOutbox === undefined;
  }

  /** Holds the outbox back until the device knows all receipts of its writer. */
  checkOutbox(): void {
    const { state, inherited } = this.#core;
    const hasInherited = state.sent.size > 0 || state.firstUnsent <= inherited;
    this.#ofOutbox = hasInherited ? { prefixes: [] } : undefined;
  }

  add(id: number, prefixes: readonly string[]): void {
    this.#ofApp.set(id, { prefixes });
  }

  cancel(id: number): void {
    this.#ofApp.delete(id);
  }

  retry(): void {
    this.#backoff.reset();
  }

  /** @param isSignedOut whether the outbox waits for the user to sign in */
  advance(isSignedOut: boolean): void {
    const connection = this.#connector.ready;
    if (connection === undefined || !this.#access.isIdle || this.#reach.isChecking) return;
    const hasPulls = this.#puller.prefixesAt(connection).length > 0;
    const { answered, isSuspect } = this.#puller;
    const isChecked = (this.#ofOutbox?.ticket ?? Infinity) <= answered && !isSuspect;
    if ((isChecked && !this.#lacksReceipts()) || !hasPulls) this.#ofOutbox = undefined;
    this.#settle(connection, isSignedOut);
    // The cut must cover only what came before the call, so the read does not wait for the outbox.
    const all = [this.#ofOutbox ?? [], hasPulls ? [...this.#ofApp.values()] : []].flat();
    const due = all.filter(({ ticket }) => ticket === undefined);
    // No push fails while the outbox is held back, so this is all that tells the app why.
    const awaitsWorker = !this.allowsPush && this.#reach.unreachable.length > 0 && isChecked;
    if (due.length === 0) this.error = awaitsWorker ? WORKER_DOWN : undefined;
    else if (!this.#isBusy && this.#backoff.isOver) this.#ask(due);
  }

  /** A receipt is in the part of its keys. So only their worker knows if a change was sent. */
  #lacksReceipts(): boolean {
    const { state, inherited } = this.#core;
    const { leftOut } = this.#puller;
    if (leftOut.length === 0) return false;
    const changes = new StateChanges(state).list("changes");
    return changes.some(({ serial, key }) => serial <= inherited && isWithin(leftOut, key));
  }

  #settle(connection: Connection, isSignedOut: boolean): void {
    const { meta, state, effects } = this.#core;
    const pulled = this.#puller.prefixesAt(connection);
    const isCopied = pulled.every((prefix) => meta.copied.includes(prefix));
    for (const [id, { prefixes, ticket = Infinity }] of this.#ofApp) {
      const isCurrent = pulled.length === 0 || (isCopied && ticket <= this.#puller.installed);
      const failure = explainSetAside(meta, prefixes);
      if (!(isCurrent && state.pendingCount === 0) && !(isSignedOut && failure)) continue;
      const isLeftOut = !connection.hasDevices && prefixes.some((each) => !pulled.includes(each));
      const message = `${connection.hello.name} runs an earlier release, with at most 16 prefixes`;
      const outdated = isLeftOut ? { code: "VC_OUTDATED_SERVER", message } : undefined;
      const needsUser = failure?.detail === "no-permission" && this.#connector.maySignIn;
      effects.push({ type: "synced", id, failure: needsUser ? SIGNED_OUT : (failure ?? outdated) });
      this.#ofApp.delete(id);
    }
  }

  #ask(due: readonly Wait[]): void {
    this.#isBusy = true;
    const prefixes = this.#reach.among(listActivePrefixes(this.#core.meta));
    readClock(this.#connector, prefixes, "quorum", (answer) => {
      this.#isBusy = false;
      if (answer.type === "disconnected") return;
      const isDenied = answer.type === "error" && answer.failure.detail === "no-permission";
      if (answer.type === "reply") {
        const ticket = this.#puller.want(answer.reply.clock);
        for (const wait of due) wait.ticket = ticket;
        this.#backoff.reset();
      } else if (isDenied) this.#denied(prefixes, answer.failure);
      else {
        if (needsOtherWorker(answer.failure)) this.#reach.suspect(prefixes);
        this.error = answer.failure;
        this.#backoff.fail();
      }
      this.#wasDenied = isDenied && !this.#wasDenied;
    });
  }

  /** If the prefixes were checked and the read is denied again, the user may watch but not read. */
  #denied(prefixes: readonly string[], failure: Failure): void {
    if (!this.#wasDenied) return this.#access.suspect(prefixes);
    for (const id of this.#ofApp.keys()) this.#core.effects.push({ type: "synced", id, failure });
    this.#ofApp.clear();
    this.#ofOutbox = undefined;
  }
}
