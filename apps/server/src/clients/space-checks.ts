/**
 * Drives the requests that need a role in a space. Each check has its own client handle, so its
 * replies cannot be confused with others.
 */
import type { ClientReply } from "@vclock/protocol";
import type { SpaceStep, SpaceSteps } from "@vclock/protocol/internal";
import type { ClientHandle, Reply } from "@vclock/replica";

export interface SpaceCheck {
  readonly steps: SpaceSteps;
  /** Passes a step to the replica. @returns its reply, if it has one at once */
  readonly ask: (step: SpaceStep, handle: ClientHandle) => ClientReply | undefined;
  readonly done: (reply: ClientReply) => void;
  /** Whether the check must go on from this step, even if its client leaves. */
  readonly mustFinish: (step: SpaceStep) => boolean;
}

export class SpaceChecks {
  readonly #running = new Map<ClientHandle, SpaceCheck>();
  /** The checks that must finish, and those of them whose client has left. */
  readonly #committed = new Set<ClientHandle>();
  readonly #orphans = new Set<ClientHandle>();

  start(handle: ClientHandle, check: SpaceCheck): void {
    this.#running.set(handle, check);
    this.#advance(handle, check, check.steps.next());
  }

  /** Takes a reply of the replica. It is dropped if its check has ended. */
  take({ client: handle, reply }: Reply): void {
    const check = this.#running.get(handle);
    if (check !== undefined) this.#advance(handle, check, check.steps.next(reply));
  }

  /**
   * Ends a check, or lets it finish without a reply.
   * @returns whether one of its requests is waiting in the replica, and must be cancelled
   */
  end(handle: ClientHandle): boolean {
    if (!this.#committed.has(handle)) return this.#abort(handle);
    this.#orphans.add(handle);
    return false;
  }

  /** Ends the checks without a client, when their replica will not answer. */
  abortOrphans(): void {
    for (const handle of this.#orphans) this.#abort(handle);
  }

  #abort(handle: ClientHandle): boolean {
    const check = this.#running.get(handle);
    this.#remove(handle);
    // Lets the steps clean up. Their result is not used.
    check?.steps.return(undefined as never);
    return check !== undefined;
  }

  #advance(handle: ClientHandle, check: SpaceCheck, next: ReturnType<SpaceSteps["next"]>): void {
    while (next.done !== true) {
      if (check.mustFinish(next.value)) this.#committed.add(handle);
      const reply = check.ask(next.value, handle);
      if (reply === undefined) return;
      next = check.steps.next(reply);
    }
    const isOrphan = this.#orphans.has(handle);
    this.#remove(handle);
    if (!isOrphan) check.done(next.value);
  }

  #remove(handle: ClientHandle): void {
    this.#running.delete(handle);
    this.#committed.delete(handle);
    this.#orphans.delete(handle);
  }
}
