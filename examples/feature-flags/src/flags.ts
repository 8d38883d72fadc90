/** Feature flags in memory, which follow all changes of the store. */
import type { Client, KeyChange } from "@vclock/sdk";

const PREFIX = "flags/";

export class Flags {
  readonly #values = new Map<string, readonly unknown[]>();

  /** A flag is off if it was never set, and while its values conflict. */
  isOn(name: string): boolean {
    const values = this.#values.get(name) ?? [];
    return values.length > 0 && values.every((value) => value === true);
  }

  /** Whether several people have set the flag at the same time. */
  isInConflict(name: string): boolean {
    return (this.#values.get(name) ?? []).length > 1;
  }

  /**
   * Follows the flags until `signal` is aborted. It first gets all existing flags, and then every
   * change.
   *
   * @param changed called with the name of each flag that was set
   */
  async follow(
    client: Client,
    signal: AbortSignal,
    changed: (name: string) => void,
  ): Promise<void> {
    for await (const change of client.changes(PREFIX, { since: "beginning", signal })) {
      if (change.type === "gap") {
        // Deletes may be missing: remove all flags that no longer exist.
        const names = new Set<string>();
        for await (const { key } of client.keys(PREFIX)) names.add(key.slice(PREFIX.length));
        for (const name of this.#values.keys()) if (!names.has(name)) this.#values.delete(name);
      } else {
        changed(this.#take(change));
      }
    }
  }

  #take({ key, versions }: KeyChange): string {
    const name = key.slice(PREFIX.length);
    const values = versions.map((version) =>
      version.type === "value" ? version.value : undefined,
    );
    this.#values.set(name, values);
    return name;
  }
}
