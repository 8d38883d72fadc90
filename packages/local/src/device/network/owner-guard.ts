/**
 * Records who owns the copy, and keeps another user from syncing while the owner's changes are
 * pending.
 *
 * @see SPEC.md D-12
 */
import { admitted, isOfJwt, mayActFor, signIn, turnedAway } from "../owner.js";
import type { StateChanges } from "../state.js";
import type { Connection } from "./connection.js";
import type { Core } from "./core.js";

export class OwnerGuard {
  readonly #core: Core;
  /** How many steps that change the owner are being stored. */
  #storing = 0;
  /** The subject of the last token that a server has refused, unless it was a JWT. */
  #refused: string | undefined;

  constructor(core: Core) {
    this.#core = core;
  }

  get isStoring(): boolean {
    return this.#storing > 0;
  }

  /** Whether a token is certainly not that of the user whose changes are pending. */
  isOtherUser(subject: string | undefined): boolean {
    const { meta, state } = this.#core;
    return state.pendingCount > 0 && !this.isStoring && !mayActFor(meta.owner, { subject });
  }

  /** @param isFirst whether it is the first answer of the token function */
  tookToken(subject: string, isFirst: boolean): void {
    const { config, meta } = this.#core;
    const serial = (isFirst ? config.openedAt : undefined) ?? Infinity;
    // A refused token must not own the copy during each new attempt. If a valid token ended that
    // attempt, its user would count as another one for good.
    if (subject !== meta.owner.subject && subject !== this.#refused)
      this.#store((delta) => signIn(delta, subject, serial));
  }

  /** A server has refused the token. */
  turnedAway(subject: string): void {
    this.#refused = isOfJwt(subject) ? undefined : subject;
    this.#store((delta) => turnedAway(delta, subject));
  }

  /** Makes the connection's user the owner. @returns `false` if another's changes are pending */
  admit({ user, isSignedIn }: Connection): boolean {
    const { meta, state } = this.#core;
    if (!mayActFor(meta.owner, user) && state.pendingCount > 0) return false;
    const { subject, user: name } = meta.owner;
    const isKnown = user.subject === subject && (user.user ?? name) === name;
    if (isSignedIn && !isKnown) this.#store((delta) => admitted(delta, user));
    return true;
  }

  #store(step: (delta: StateChanges) => void): void {
    this.#storing++;
    this.#core.store(step, () => this.#storing--);
  }
}
