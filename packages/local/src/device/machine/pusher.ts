/**
 * Sends the outbox, one push at a time, and decides what each error means.
 * @see SPEC.md D-3, D-7
 */
import { VersionVector } from "@vclock/clock";
import type { Receipt, WriteReply } from "@vclock/protocol";
import { isWithin, refusesReserved } from "@vclock/protocol/internal";
import { isFinal } from "../failure.js";
import { type Meta, timeOf } from "../meta.js";
import { isBatch } from "../outbox/batch.js";
import { PUSH_CHANGES_MAX } from "../outbox/check.js";
import { hasFreeChanges } from "../outbox/holds.js";
import { acknowledged, isInFlight, takeWriter } from "../outbox/outcome.js";
import { inFlight, nextPush, type Push, type PushOptions } from "../outbox/push.js";
import { nextAttempt, type Round } from "../outbox/quota.js";
import { refused, splitBatch } from "../outbox/refusal.js";
import { mayActFor } from "../owner.js";
import type { ChangeTraits } from "../rules.js";
import { type Change, type Failure, StateChanges } from "../state.js";
import type { Connection } from "../network/connection.js";
import { Backoff, type Core } from "../network/core.js";
import { type Connector, SIGNED_OUT } from "../network/connector.js";
import { encodeRequest } from "../network/frames.js";
import type { Puller } from "./puller.js";
import { PushRate } from "./push-rate.js";
import { type Transmission, type Transmitted, Transmitter } from "./transmitter.js";

/**
 * Servers forget pieces after this time. The push is then encoded again, because its ages
 * and TTLs count from that moment.
 */
const UPLOAD_IDLE_MS = 120_000;

/** A push that is stored, as a frame. */
interface Sent extends Transmission<WriteReply> {
  readonly meta: Meta;
  readonly push: Push;
  readonly isBatch: boolean;
  readonly lastSerial: number;
  readonly atMs: number;
  /** Its name, if it is an attempt of a round at the quota. */
  readonly attempt: string | undefined;
}

/**
 * Its states, and the fields that show them:
 *
 * - **Idle:** no push is in flight, and no change may be sent.
 * - **Waiting:** it has changes, but no connection, or must wait for the puller, the rate limit or
 *   `#backoff`. After a denial of a user who is not signed in, it waits for a token (`#deniedOn`).
 * - **Storing:** the next push is being stored (`#isBusy`). It is sent only afterwards.
 * - **Sending:** the push awaits its reply (`#isBusy`). A receipt or a refusal ends it. After a
 *   disconnect or any other error, `meta.flight` stays set, and the same push is repeated.
 * - **Resuming:** a server has some pieces of a long push (`#upload`), and gets the others next.
 *
 * After a refusal at the quota, `#round` is set. The states are the same, but `outbox/quota.ts`
 * chooses the pushes, until it has tried all that may fit.
 *
 * After a refusal for too many siblings, `#siblingsPull` is set. The push is repeated until that
 * pull is installed, and only then does its refusal count.
 */
export class Pusher {
  error: Failure | undefined;
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #puller: Puller;
  readonly #backoff: Backoff;
  readonly #transmitter: Transmitter<WriteReply>;
  readonly #rate: PushRate;
  #isBusy = false;
  /** The long push of which a server may have some pieces. */
  #upload: Sent | undefined;
  /** When its last piece was sent or confirmed, in the servers' time. */
  #pieceAtMs = 0;
  /**
   * The last serial when the token function was called after a denial. A denial of changes up to it
   * is final (D-12).
   */
  #askedAfter = 0;
  /** Whether the token function was called for this push, while the user is not signed in. */
  #hasAsked = false;
  /** The connection on which a push was denied, because the user is not signed in. */
  #deniedOn: Connection | undefined;
  /** Set while the device looks for what may pass a change that has exceeded the quota. */
  #round: Round | undefined;
  /** The last push that was refused for too many siblings, and the ticket of the pull after it. */
  #siblingsPull: { readonly push: number; readonly ticket: number } | undefined;

  constructor(core: Core, connector: Connector, puller: Puller) {
    this.#core = core;
    this.#connector = connector;
    this.#puller = puller;
    this.#backoff = new Backoff(core);
    this.#transmitter = new Transmitter(core, connector);
    this.#rate = new PushRate(core);
  }

  retry(): void {
    this.#backoff.reset();
    this.#deniedOn = undefined;
  }

  /**
   * Without a connection, changes stay unsent, so that later ones can replace them.
   * @param isEditing whether an edit is about to be stored, so that one commit can store its push
   *   too
   */
  advance(isEditing: boolean): void {
    const core = this.#core;
    const connection = this.#connector.ready;
    const hasChanges = hasFreeChanges(core.state) || (isEditing && !this.#connector.maySignIn);
    if (core.meta.flight === undefined && !hasChanges) {
      this.error = undefined;
      this.#upload = undefined;
      this.#round = undefined;
      this.#backoff.reset();
      return;
    }
    if (connection !== undefined) this.#transmitter.advance();
    if (connection === undefined || this.#isBusy || !this.#puller.allowsPush(connection)) return;
    if (!this.#backoff.isOver || !this.#rate.isDue) return;
    if (this.#awaitsPull(new StateChanges(core.state), connection)) return;
    const upload = this.#upload;
    const { forks } = core.meta;
    const isValid =
      upload &&
      timeOf(core.meta, core.wallMs) < this.#pieceAtMs + UPLOAD_IDLE_MS &&
      isInFlight(core.meta, upload.meta) &&
      upload.meta.forks.at(-1)?.serial === forks.at(-1)?.serial;
    if (isValid && connection.hasDevices) return this.#send(connection, upload);
    this.#upload = undefined;
    if (this.#connector.maySignIn && !this.#hasAsked) {
      this.#hasAsked = true;
      return this.#connector.askToken();
    }
    this.#hasAsked = false;
    if (this.#deniedOn === connection && !this.#connector.isSignedIn) {
      this.#backoff.fail();
      return this.advance(isEditing);
    }
    this.#begin(connection);
  }

  /** If pulls fail, the outbox does not wait for them. Nor does a change that goes first. */
  #awaitsPull(delta: StateChanges, connection: Connection): boolean {
    const { isOnline, error } = this.#puller;
    const { copied } = delta.meta;
    const loading = this.#puller.prefixesAt(connection).filter((each) => !copied.includes(each));
    if (error !== undefined || (isOnline && loading.length === 0)) return false;
    const traitsOf = (change: Change): ChangeTraits => delta.rules.classifyChange(delta, change);
    if (delta.unsentAccessChanges().some((each) => traitsOf(each).goesFirst)) return false;
    for (const change of delta.unsent())
      if ((!isOnline || isWithin(loading, change.key)) && traitsOf(change).awaitsPull) return true;
    return false;
  }

  #begin(connection: Connection): void {
    const core = this.#core;
    const options = {
      parts: connection.parts,
      bytesMax: this.#transmitter.bytes,
      changesMax: Math.min(this.#rate.keysMax(connection), PUSH_CHANGES_MAX),
      takesBatches: connection.takesBatches,
      random: core.config.random(),
    };
    const [id, { wallMs }] = [core.nextId(), core];
    const round = this.#round;
    this.#isBusy = true;
    core.store(
      (delta) =>
        this.#prepare(delta, connection, id, round, {
          ...options,
          nowMs: timeOf(delta.meta, wallMs),
        }),
      (sent) => {
        this.#isBusy = false;
        if (round !== undefined) this.#continueRound(round, sent);
        if (sent === undefined || this.#connector.ready !== connection) return;
        this.#rate.spend(connection, 1 + (sent.push.others?.length ?? 0));
        this.#send(connection, sent);
      },
    );
  }

  #continueRound(round: Round, sent: Sent | undefined): void {
    if (sent === undefined) {
      this.#round = undefined;
      if (this.#core.state.unsent.has(round.blocked)) this.#backoff.fail();
    } else if (sent.attempt !== undefined) {
      this.#round = { ...round, tried: new Set(round.tried).add(sent.attempt) };
    }
  }

  #prepare(
    delta: StateChanges,
    connection: Connection,
    id: number,
    round: Round | undefined,
    options: PushOptions,
  ): Sent | undefined {
    if (!mayActFor(delta.meta.owner, connection.user)) return undefined;
    // An idle device stores its push together with the edit, which `advance` has not seen yet.
    if (this.#awaitsPull(delta, connection)) return undefined;
    const limits = { parts: options.parts, valueBytesMax: this.#core.config.valueBytesMax };
    const attempt = round && nextAttempt(delta, round, limits);
    const chosen = round && (attempt?.changes ?? []);
    const { timeoutMs } = this.#core.config;
    const encode = (push: Push): Uint8Array =>
      encodeRequest({ ...push, id, timeoutMs, isKept: true });
    const push = nextPush(delta, { ...options, chosen });
    if (push === undefined) return undefined;
    const first = encode(push);
    const isLong = this.#transmitter.needsPieces(connection, first);
    // The last piece may be sent again, so a long push is a repeat from the start.
    const frame = isLong ? encode(nextPush(delta, options) as Push) : first;
    const changes = inFlight(delta);
    const lastSerial = changes.at(-1)?.serial ?? 0;
    return {
      id,
      frame,
      reply: "writeReply",
      meta: delta.meta,
      push,
      isBatch: isBatch(changes),
      lastSerial,
      atMs: options.nowMs,
      attempt: attempt?.name,
      isLong,
    };
  }

  #send(connection: Connection, sent: Sent): void {
    this.#upload = sent.isLong ? sent : undefined;
    this.#pieceAtMs = timeOf(this.#core.meta, this.#core.wallMs);
    this.#isBusy = true;
    connection.echo.sending(sent.push);
    this.#transmitter.send(connection, sent, (result) => this.#answered(connection, sent, result));
  }

  #answered(connection: Connection, sent: Sent, result: Transmitted<WriteReply>): void {
    this.#isBusy = false;
    if (result.type === "partial") this.#pieceAtMs = timeOf(this.#core.meta, this.#core.wallMs);
    if (result.type === "disconnected" || result.type === "partial") return;
    this.#upload = undefined;
    if (result.type === "error") this.#failed(connection, sent, result.failure);
    else this.#acknowledged(connection, sent, result.reply.receipt);
  }

  /** The next push is stored with this step, in one entry. */
  #acknowledged({ parts, hello }: Connection, { meta }: Sent, receipt: Receipt | undefined): void {
    if (receipt === undefined)
      return this.#pause({
        code: "VC_PROTOCOL_VIOLATION",
        message: `${hello.name} sent no receipt`,
      });
    const arrival = { parts, user: hello.user, nowMs: timeOf(meta, this.#core.wallMs) };
    this.#core.store((delta) => acknowledged(delta, meta, receipt, arrival));
    this.error = undefined;
    this.#backoff.reset();
  }

  #failed(connection: Connection, sent: Sent, failure: Failure): void {
    const { meta, lastSerial, atMs } = sent;
    const core = this.#core;
    const { code, detail } = failure;
    const isDenied = detail === "no-permission";
    if (detail === "id-reused") {
      const writer = core.randomId();
      core.store((delta) => isInFlight(delta.meta, meta) && takeWriter(delta, writer));
    } else if (isDenied && this.#connector.maySignIn) {
      this.#deniedOn = connection;
      this.#pause(SIGNED_OUT);
    } else if (isDenied && lastSerial > this.#askedAfter) {
      this.#askedAfter = core.meta.serial;
      this.#connector.askToken();
    } else if (sent.isBatch && refusesReserved(failure)) {
      // The server is older, or has passed the push on to an older one.
      connection.takesBatches = false;
      core.store((delta) => splitBatch(delta, meta, failure, atMs));
    } else if (detail === "in-conflict" && this.#pullsSiblings(connection, sent)) {
      this.#backoff.fail();
    } else if (isDenied || isFinal(failure)) {
      core.store((delta) => {
        const changes = [...inFlight(delta), ...delta.unsentAccessChanges()];
        refused(delta, meta, failure, atMs);
        delta.rules.afterRefusal(delta, changes);
      });
    } else if (detail === "quota") {
      this.error = failure;
      this.#isBusy = true;
      core.store(
        (delta) => refused(delta, meta, failure, atMs),
        (blocked) => {
          this.#isBusy = false;
          if (blocked !== undefined)
            this.#round ??= { blocked, lastSerial: core.meta.serial, tried: new Set() };
        },
      );
    } else {
      if (code === "VC_BEHIND" || code === "VC_LOST") this.#puller.doubt(failure);
      this.#pause(failure);
    }
  }

  /**
   * A key has too many siblings. The rules may know how to replace some, but only those in the cut.
   * So the push stays in flight, and its refusal counts only after a pull.
   *
   * @returns whether that pull is still to come
   */
  #pullsSiblings(connection: Connection, { meta, push }: Sent): boolean {
    const puller = this.#puller;
    if (puller.error !== undefined || !isWithin(puller.prefixesAt(connection), push.key))
      return false;
    if (this.#siblingsPull?.push !== meta.push)
      this.#siblingsPull = { push: meta.push, ticket: puller.want(VersionVector.empty) };
    return puller.installed < this.#siblingsPull.ticket;
  }

  #pause(failure: Failure): void {
    this.error = failure;
    this.#backoff.fail();
  }
}
