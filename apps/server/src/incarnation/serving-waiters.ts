import type { ServerStoppedError } from "../errors.js";

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (error: ServerStoppedError) => void;
}

/** The callers that wait until a server is serving. */
export class ServingWaiters {
  readonly #waiters: Waiter[] = [];
  #stopped: ServerStoppedError | undefined;

  /** Whether there are callers to notify. */
  get some(): boolean {
    return this.#waiters.length > 0;
  }

  wait(): Promise<void> {
    if (this.#stopped !== undefined) return Promise.reject(this.#stopped);
    return new Promise((resolve, reject) => {
      this.#waiters.push({ resolve, reject });
    });
  }

  serves(): void {
    for (const { resolve } of this.#waiters.splice(0)) resolve();
  }

  /** Rejects present and future callers, because the server has stopped. */
  stopped(error: ServerStoppedError): void {
    this.#stopped = error;
    for (const { reject } of this.#waiters.splice(0)) reject(error);
  }
}
