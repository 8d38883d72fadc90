/** A worker that notes what its logs give it. */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { LogEntry } from "@vclock/protocol";
import { counterAfter } from "@vclock/replica/site";
import { expect } from "vitest";
import type { LogOptions, Site, SiteError, SiteLog } from "../../src/index.js";

type Input = Parameters<LogOptions["put"]>[0];
type Of<T extends Input["type"]> = Extract<Input, { readonly type: T }>;

/** NATS may have to elect leaders first. */
const PATIENT = { interval: 2, timeout: 60_000 };

export class Worker {
  readonly inputs: Input[] = [];
  readonly errors: SiteError[] = [];
  readonly site: Site;
  #log: SiteLog | undefined;

  private constructor(site: Site) {
    this.site = site;
  }

  /** @param after how much of the site's own log the worker has already */
  static async start(
    site: Site,
    { after = 0, ...options }: Partial<LogOptions> & { after?: number } = {},
  ): Promise<Worker> {
    const worker = new Worker(site);
    worker.#log = await site.open({
      range: { first: 0, last: site.parts - 1 },
      clock: after === 0 ? VersionVector.empty : VersionVector.of([[site.id, counterAfter(after)]]),
      now: () => performance.now(),
      put: (input) => void worker.inputs.push(input),
      failed: (error) => void worker.errors.push(error),
      ...options,
    });
    return worker;
  }

  get log(): SiteLog {
    return this.#log as SiteLog;
  }

  all<T extends Input["type"]>(type: T): Of<T>[] {
    return this.inputs.filter((input): input is Of<T> => input.type === type);
  }

  /** The keys of all entries that came, in order. */
  get keys(): string[] {
    return this.all("entry").map(({ entry }) => entry.changes[0]?.key ?? "");
  }

  publish(key: string, { part = 0, id = key, withinMs = 60_000, bytes = 1 } = {}): void {
    const untilMs = performance.now() + withinMs;
    this.log.send([{ type: "publish", id, part, entry: entryOf(key, bytes), untilMs }]);
  }

  /** Publishes, and resolves when the entry has come back. Fails with the reason of a refusal. */
  async write(key: string, part = 0): Promise<void> {
    const before = this.all("notPublished").length;
    const refusals = () =>
      this.all("notPublished")
        .slice(before)
        .filter(({ id }) => id === key);
    this.publish(key, { part });
    await expect.poll(() => this.keys.includes(key) || refusals().length > 0, PATIENT).toBe(true);
    expect(this.keys, refusals()[0]?.message).toContain(key);
  }

  /**
   * Resolves with the answer. A log that stays without a leader for long refuses a look. Then the
   * next one is sent, as a replica does for the next read.
   */
  async look(site: NodeId): Promise<Of<"looked">> {
    const before = this.all("looked").length;
    const answers = () => this.all("looked").length + this.all("notLooked").length;
    while (this.all("looked").length === before) {
      const known = answers();
      this.log.send([{ type: "look", site }]);
      await expect.poll(answers, PATIENT).toBeGreaterThan(known);
    }
    return this.all("looked")[before] as Of<"looked">;
  }
}

function entryOf(key: string, bytes: number): LogEntry {
  const value = { tag: 0, bytes: new Uint8Array(bytes) };
  return { deps: VersionVector.empty, changes: [{ key, value, context: undefined }] };
}
