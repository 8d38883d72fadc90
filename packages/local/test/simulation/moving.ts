/** A cluster that moves into a site at some time of the run. @see SPEC.md S-16 */
import type { Batch } from "@vclock/replica";
import { allPartsRecord, inheritedRecord, storeRecords } from "@vclock/replica/internal";
import type { Random } from "@vclock/simulation";
import { Cluster } from "./cluster.js";
import { type Disaster, type Identity, Servers } from "./servers.js";
import { Sites } from "./sites.js";

/** About the time of a run's faults. */
const MOVE_MS_MAX = 20_000;

export class Moving extends Servers {
  readonly names: readonly string[];
  readonly isOne = true;
  readonly parts: number;
  readonly #sites: Sites;
  readonly #moveAtMs: number;
  readonly #inherit: (record: Batch) => Batch;
  #present: Cluster | Sites;

  /** @param inherit makes a record of the first snapshot */
  constructor(random: Random, losesDisks: boolean, inherit = inheritedRecord) {
    super(random);
    this.#present = new Cluster(random, losesDisks);
    this.#sites = new Sites(random);
    this.#inherit = inherit;
    this.#moveAtMs = this.nowMs + random.below(MOVE_MS_MAX);
    this.names = this.#present.names;
    this.parts = this.#sites.parts;
  }

  get nowMs(): number {
    return this.#present.nowMs;
  }

  pass(ms: number): void {
    const cluster = this.#present;
    cluster.pass(ms);
    if (!(cluster instanceof Cluster) || this.nowMs < this.#moveAtMs) return;
    const snapshot = cluster.close();
    for (const record of storeRecords(snapshot)) snapshot.commit(this.#inherit(record));
    snapshot.commit(allPartsRecord({ count: this.parts }));
    this.#sites.startFrom(snapshot, this.names.length, this.nowMs);
    this.#present = this.#sites;
  }

  override ask(...asked: Parameters<Servers["ask"]>): () => void {
    return this.#present.ask(...asked);
  }

  identity(name: string): Identity | undefined {
    return this.#present.identity(name);
  }

  work(): void {
    this.#present.work();
  }

  settle(): void {
    this.#present.settle();
  }

  fail(): void {
    this.hasFailed = true;
    this.#present.fail();
  }

  repair(): void {
    this.#present.repair();
  }

  restart(name: string): void {
    this.#present.restart(name);
  }

  isolate(name: string): void {
    this.#present.isolate(name);
  }

  kill(name: string): void {
    this.#present.kill((this.dead = name));
  }

  backUp(): void {
    this.#present.backUp();
  }

  goBack(how: Disaster): boolean {
    return this.#present instanceof Cluster ? this.#present.goBack(how) : this.#present.goBack();
  }

  protected put(): void {
    throw new Error("`ask` passes every request on");
  }
}
