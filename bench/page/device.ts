/** What the benchmark `browser` does in a page. Times are in milliseconds. */

/** A local database of either library. */
export interface Copy {
  write(keys: readonly string[], text: string): Promise<unknown>;
  texts(): Promise<unknown[]>;
  sync(direction: "to" | "from"): Promise<unknown>;
  /** Syncs until it is closed, and reports when `key-0` changes. */
  follow(direction: "to" | "from", changed: () => void): void;
  compact?(): Promise<unknown>;
  close(): Promise<unknown>;
}

const keysOf = (count: number): string[] => Array.from({ length: count }, (_, at) => `key-${at}`);
const textOf = (label: string | number): string => String(label).padEnd(100, ".");
/** Two browsers can compare it. */
const now = (): number => performance.timeOrigin + performance.now();

export function deviceOf(openCopy: (name: string) => Promise<Copy>): object {
  let copy: Copy;
  let changed = (): void => {};
  return {
    open: async (name: string) => void (copy = await openCopy(name)),
    /**
     * @returns how long it took to open and to sync.
     * @throws unless so many values have the label
     */
    async pull(name: string, count: number, label: string) {
      const startMs = now();
      copy = await openCopy(name);
      const openedMs = now();
      await copy.sync("from");
      const times = [openedMs - startMs, now() - openedMs];
      const found = (await copy.texts()).filter((text) => text === textOf(label)).length;
      if (found !== count) throw new Error(`${found} of ${count} values have arrived`);
      return times;
    },
    async publish(count: number, label: string) {
      for (const keys = keysOf(count); keys.length > 0;)
        await copy.write(keys.splice(0, 500), textOf(label));
      await copy.sync("to");
    },
    follow: (direction: "to" | "from") => copy.follow(direction, () => changed()),
    arrival: () => new Promise((resolve) => (changed = () => resolve(now()))),
    /** Writes one key after another. @returns when it began, and the time of one write */
    async write(count: number, durability?: IDBTransactionDurability) {
      // oxlint-disable-next-line typescript/unbound-method -- it is called with its `this`
      const { transaction } = IDBDatabase.prototype;
      IDBDatabase.prototype.transaction = function (stores, mode, options) {
        return transaction.call(this, stores, mode, durability ? { durability } : options);
      };
      const startMs = now();
      for (const key of keysOf(count)) await copy.write([key], textOf(now()));
      IDBDatabase.prototype.transaction = transaction;
      return [startMs, (now() - startMs) / count];
    },
    /** Edits 100 keys again and again. @returns the KiB that the origin then takes */
    async rewrite(edits: number) {
      for (let done = 0; done < edits; done += 100) await copy.write(keysOf(100), textOf(now()));
      await copy.compact?.();
      return ((await navigator.storage.estimate()).usage ?? NaN) / 1_024;
    },
    close: () => copy.close(),
  };
}
