/**
 * The event `synced` of Yjs providers. TipTap's UniqueID waits for it before it adds ids. Any
 * earlier, each new device would add an empty paragraph to a document that it has not got yet.
 */
import { InvalidOptionError } from "@vclock/sdk";

/** The part of a `Y.Doc` that `syncDoc` resolves. */
export interface SyncedDoc {
  readonly whenSynced: Promise<unknown>;
}

export class SyncedEvent {
  readonly #doc: SyncedDoc;
  readonly #listeners = new Set<() => void>();

  constructor(doc: SyncedDoc) {
    this.#doc = doc;
  }

  /** Also calls a listener that comes late, because TipTap listens only after a timer. */
  on(event: string, listener: () => void): void {
    if (event !== "synced")
      throw new InvalidOptionError(`A provider has only the event "synced", not "${event}"`);
    this.#listeners.add(listener);
    void this.#doc.whenSynced.then(() => this.#listeners.delete(listener) && listener());
  }

  off(event: string, listener: () => void): void {
    if (event === "synced") this.#listeners.delete(listener);
  }

  clear(): void {
    this.#listeners.clear();
  }
}
