/** The memory for requests and replies of all clients together. Requests beyond it stay unread in the clients' sockets. */
import { totalmem } from "node:os";

/** One client may use a sixteenth, so that a few slow readers leave room for others. */
const SHARES = 16;

/** A client that waits for room. */
export interface Queued {
  /** Called once, when there is room again. */
  readonly resume: () => void;
}

export class Budget {
  readonly #bytesMax: number;
  /** In the order of waiting. */
  readonly #queue = new Set<Queued>();
  #used = 0;
  #isResuming = false;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** How much one client may use before it has to wait for its own replies. A single request may use more. */
  get shareBytes(): number {
    return this.#bytesMax / SHARES;
  }

  /**
   * Whether a client that uses `takenBytes` may send a request. A client that uses nothing has access to a reserve as large
   * as the budget, so that slow readers alone never block it.
   */
  hasRoomFor(takenBytes: number): boolean {
    return this.#used < (takenBytes === 0 ? 2 : 1) * this.#bytesMax;
  }

  /** Reserves memory; a negative number releases it. */
  take(bytes: number): void {
    this.#used += bytes;
    if (bytes >= 0 || this.#queue.size === 0 || this.#isResuming) return;
    this.#isResuming = true;
    setImmediate(() => this.#resume());
  }

  wait(queued: Queued): void {
    this.#queue.add(queued);
  }

  leave(queued: Queued): void {
    this.#queue.delete(queued);
  }

  /** Clients that still have no room wait again, behind the others. */
  #resume(): void {
    this.#isResuming = false;
    for (let left = this.#queue.size; left > 0 && this.hasRoomFor(0); left--) {
      const [queued] = this.#queue;
      if (queued === undefined) return;
      this.#queue.delete(queued);
      queued.resume();
    }
  }
}

/**
 * An eighth of the memory that this process may use, including the limits of its container. A request is held several times
 * while it is decoded, written and replicated.
 */
export function clientBytesOf(memoryBytes: number = memoryOfProcess()): number {
  return Math.floor(memoryBytes / 8);
}

function memoryOfProcess(): number {
  // Without a limit, Node gives 0 or a number beyond any machine's memory.
  const limit = process.constrainedMemory();
  return limit > 0 ? Math.min(limit, totalmem()) : totalmem();
}
