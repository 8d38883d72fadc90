/**
 * Drives the requests that need a role in a space, and those of streams. Each check has its own
 * client handle, so its replies cannot be confused with others.
 */
import type { ClientReply } from "@vclock/protocol";
import type { SpaceStep, SpaceSteps } from "@vclock/protocol/internal";
import type { ClientHandle, Reply } from "@vclock/replica";

export interface SpaceCheck {
  readonly steps: SpaceSteps;
  /** Passes a step to the replica. @returns its reply, if it has one at once */
  readonly ask: (step: SpaceStep, handle: ClientHandle) => ClientReply | undefined;
  /**
   * Takes a reply whose request goes on waiting.
   * @returns `false` if it has ended that request, and the steps must take the reply
   */
  readonly takeStanding: (reply: ClientReply) => boolean;
  readonly done: (reply: ClientReply) => void;
}

export class SpaceChecks {
  readonly #running = new Map<ClientHandle, SpaceCheck>();

  start(handle: ClientHandle, check: SpaceCheck): void {
    this.#running.set(handle, check);
    this.#advance(handle, check, check.steps.next());
  }

  /** Takes a reply of the replica. It is dropped if its check has ended. */
  take({ client: handle, reply, isStanding = false }: Reply): void {
    const check = this.#running.get(handle);
    if (check === undefined || (isStanding && check.takeStanding(reply))) return;
    this.#advance(handle, check, check.steps.next(reply));
  }

  /** Ends a check. @returns whether one of its requests is still waiting in the replica */
  end(handle: ClientHandle): boolean {
    const check = this.#running.get(handle);
    this.#running.delete(handle);
    // Lets the steps clean up. Their result is not used.
    check?.steps.return(undefined as never);
    return check !== undefined;
  }

  #advance(handle: ClientHandle, check: SpaceCheck, next: ReturnType<SpaceSteps["next"]>): void {
    while (next.done !== true) {
      const reply = check.ask(next.value, handle);
      if (reply === undefined) return;
      next = check.steps.next(reply);
    }
    this.#running.delete(handle);
    check.done(next.value);
  }
}
