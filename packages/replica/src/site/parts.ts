/**
 * The parts that a worker serves.
 *
 * The content of a new worker comes from copies of other workers' stores, each with a clock of its
 * own. The worker's clock starts with what all of them have. Until it has reached each of theirs,
 * the parts are not a consistent cut, and entries that a part already has are left out.
 *
 * @see SPEC.md S-9
 */
import type { Dot } from "@vclock/clock";
import { hasPart, partOfKey } from "@vclock/protocol/internal";
import { InvalidConfigError } from "../errors.js";
import type { SiteCore } from "./core.js";
import type { PartRange } from "./io.js";
import {
  checkPatterns,
  clockOf,
  type CopiedParts,
  encodeParts,
  FILLING_KEY,
  PARTS_KEY,
  PARTS_RECORD,
  readParts,
} from "./parts-record.js";

export class Parts {
  readonly #core: SiteCore;
  #ahead: readonly CopiedParts[] = [];

  /** @throws InvalidConfigError if the store has other parts */
  constructor(core: SiteCore) {
    this.#core = core;
    const { range } = this;
    const stored = readParts(core.store);
    if (core.store.get(FILLING_KEY) !== undefined)
      throw new InvalidConfigError("the store was not filled completely: start with an empty one");
    if (stored === undefined) {
      this.#write();
      return;
    }
    checkPatterns(stored.range, range);
    if (!isSame(stored.range, range)) {
      throw new InvalidConfigError(
        `parts: the store has the parts ${describe(stored.range)}, not ${describe(range)}: start with an empty store, and fill it from this one`,
      );
    }
    this.#ahead = stored.ahead;
  }

  get range(): PartRange {
    return this.#core.site.parts;
  }

  /** Whether all parts are at the worker's clock. */
  get areEven(): boolean {
    return this.#ahead.length === 0;
  }

  /** The part of a key, if this worker serves it. */
  served(key: string): number | undefined {
    const part = partOfKey(key, this.range);
    return hasPart(this.range, part) ? part : undefined;
  }

  /** Why a request for a key cannot be answered here. */
  notServed(key: string): string {
    const { name } = this.#core.config;
    return `${key} is in part ${partOfKey(key, this.range)}, and ${name} serves ${describe(this.range)}`;
  }

  /**
   * Whether a change is of a key that this worker serves, and that the store does not have already.
   */
  needs(key: string, dot: Dot): boolean {
    const part = this.served(key);
    if (part === undefined) return false;
    return this.areEven || clockOf({ ahead: this.#ahead }, part)?.covers(dot) !== true;
  }

  /** The durable clock has advanced. */
  progressed(): void {
    const { clock } = this.#core.state.durable;
    if (this.areEven || !this.#ahead.every((copied) => clock.dominates(copied.clock))) return;
    this.#ahead = [];
    this.#write();
    // Write the clock too: it may have skipped entries without a batch, and the record is valid
    // only with that clock.
    this.#core.state.updateCut({});
  }

  #write(): void {
    const record = encodeParts({ range: this.range, ahead: this.#ahead });
    this.#core.state.putRaw(PARTS_RECORD, PARTS_KEY, record);
  }
}

function isSame(a: PartRange, b: PartRange): boolean {
  return a.count === b.count && a.first === b.first && a.last === b.last;
}

function describe({ count, first, last }: PartRange): string {
  return `${first} to ${last} of ${count}`;
}
