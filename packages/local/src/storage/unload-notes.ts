/**
 * What a page leaves for the next one. A browser aborts a write to IndexedDB when the page unloads,
 * but finishes one to `localStorage`, because that is synchronous.
 *
 * The key of a note is `DATABASE#notes/FORMAT/ID/TOPIC`. Its value has a character for each byte.
 */

const FORMAT = 1;

export interface UnloadNote {
  readonly id: string;
  readonly bytes: Uint8Array;
}

export class UnloadNotes {
  readonly #stem: string;

  /** @param database the name of the copy in IndexedDB */
  constructor(database: string) {
    this.#stem = `${database}#notes/`;
  }

  /** @param id has no slash @returns `false` if the browser has no room, or allows no storage */
  put(topic: string, { id, bytes }: UnloadNote): boolean {
    const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
    try {
      localStorage.setItem(this.#keyOf(topic, id), text);
      return true;
    } catch {
      return false;
    }
  }

  list(topic: string): UnloadNote[] {
    return this.#keys().flatMap((key) => {
      const found = this.#read(key);
      return found?.topic === topic ? found.note : [];
    });
  }

  /** Reports the notes that other pages leave. */
  watch(signal: AbortSignal, listener: (topic: string, note: UnloadNote) => void): void {
    const changed = ({ key }: StorageEvent): void => {
      const found = key === null ? undefined : this.#read(key);
      if (found !== undefined) listener(found.topic, found.note);
    };
    addEventListener("storage", changed, { signal });
  }

  remove(topic: string, id: string): void {
    localStorage.removeItem(this.#keyOf(topic, id));
  }

  /** Removes the notes of all formats. */
  clear(): void {
    for (const key of this.#keys()) localStorage.removeItem(key);
  }

  #read(key: string): { readonly topic: string; readonly note: UnloadNote } | undefined {
    const [, id = "", ...steps] = key.slice(this.#stem.length).split("/");
    const topic = steps.join("/");
    const text = key === this.#keyOf(topic, id) ? localStorage.getItem(key) : null;
    if (text === null) return undefined;
    const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0));
    return { topic, note: { id, bytes } };
  }

  #keyOf(topic: string, id: string): string {
    return `${this.#stem}${FORMAT}/${id}/${topic}`;
  }

  #keys(): string[] {
    try {
      return Object.keys(localStorage).filter((key) => key.startsWith(this.#stem));
    } catch {
      // A worker has no `localStorage`, and the user can block it.
      return [];
    }
  }
}
