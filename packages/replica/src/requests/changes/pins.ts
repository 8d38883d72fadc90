/**
 * Lets a device compare its copy with the cut that it has pulled, while others go on writing.
 *
 * After a restart, Ann's phone pulls its changes, and then asks for digests. If Bob edits a record
 * in between, the page with its old version differs, and the phone lists thousands of keys. With a
 * whole company returning, that slows the server, so that still more pages differ. So a complete
 * pull _pins_ its cut: the server keeps what later batches replace under the device's prefixes, and
 * gives it the digests of that cut. Without a pin, digests are of the present cut.
 *
 * @see SPEC.md R-25
 */
import { VersionVector } from "@vclock/clock";
import { isReceiptKey } from "@vclock/protocol/internal";
import { bytesOfValues, type Container } from "../../state/container.js";
import type { Core } from "../../state/core.js";
import type { PendingBatch } from "../../state/pending-batch.js";
import { isEndUser } from "../../state/prefixes/limits.js";
import type { Followed } from "./followed.js";
import { PrefixSets } from "./prefix-sets.js";

const END_USER_PINS_MAX = 16;
const PIN_MS = 180_000;
/** The memory of one pin, and of all. The oldest go first. */
const PIN_BYTES_MAX = 2 << 20;
const BYTES_MAX = 128 << 20;
/** About what a key or a prefix takes beside its text and its values. */
const ITEM_BYTES = 256;

export interface Pin {
  readonly clock: VersionVector;
  /** The keys that have changed since, as they were. */
  readonly replaced: ReadonlyMap<string, Container>;
  /** Whether the device may have missed deletes, so that some pages will differ. */
  readonly hasGap: boolean;
}

interface Kept extends Pin, Pick<Followed, "user" | "device" | "prefixes"> {
  readonly replaced: Map<string, Container>;
  readonly untilMs: number;
  bytes: number;
}

export class Pins {
  readonly #core: Core;
  /** From the oldest to the newest. */
  readonly #byDevice = new Map<string, Kept>();
  readonly #byPrefix = new PrefixSets<Kept>();
  readonly #counts = new Map<string | undefined, number>();
  #bytes = 0;

  constructor(core: Core) {
    this.#core = core;
  }

  /** Pins the durable cut for a device that has it now. Called while no batch is in flight. */
  add(followed: Followed, hasGap: boolean): void {
    const { state, nowMs } = this.#core;
    this.release(followed);
    const { user, device, prefixes } = followed;
    const count = this.#counts.get(user) ?? 0;
    if (count >= END_USER_PINS_MAX && isEndUser(user)) return;
    this.#counts.set(user, count + 1);
    const { clock } = state.durable;
    const pin: Kept = {
      clock,
      replaced: new Map(),
      hasGap,
      user,
      device,
      prefixes,
      untilMs: nowMs + PIN_MS,
      bytes: 0,
    };
    this.#byDevice.set(device, pin);
    this.#byPrefix.add(prefixes, pin);
    for (const text of [device, ...prefixes]) this.#charge(pin, text.length);
    this.#awaitBatch();
  }

  /** The device's pin, if its cut is new enough for this request, and has all its prefixes. */
  find({ device, prefixes, request }: Followed): Pin | undefined {
    const pin = this.#byDevice.get(device);
    if (pin === undefined || request.wantsReceipts === true || request.waitMs > 0) return undefined;
    const { since = VersionVector.empty, session = since } = request;
    const hasAll = prefixes.every((prefix) => pin.prefixes.includes(prefix));
    return hasAll && pin.clock.dominates(since.merge(session)) ? pin : undefined;
  }

  release({ device }: Pick<Followed, "device">): void {
    const pin = this.#byDevice.get(device);
    if (pin === undefined) return;
    this.#byDevice.delete(device);
    this.#byPrefix.delete(pin.prefixes, pin);
    this.#bytes -= pin.bytes;
    const left = (this.#counts.get(pin.user) ?? 0) - 1;
    if (left > 0) this.#counts.set(pin.user, left);
    else this.#counts.delete(pin.user);
  }

  /** Applies the limits. While any pin is left, no batch may pass unseen. */
  #awaitBatch(): void {
    const { state, nowMs } = this.#core;
    for (const pin of this.#byDevice.values()) {
      if (pin.untilMs > nowMs && this.#bytes <= BYTES_MAX) break;
      this.release(pin);
    }
    if (this.#byDevice.size === 0) return;
    state.batch.onDurable(this.#durable);
    state.batch.onRefused(this.#refused);
  }

  readonly #refused = (): void => this.#awaitBatch();

  readonly #durable = ({ containers }: PendingBatch): void => {
    for (const { key, before } of containers.values())
      for (const pins of isReceiptKey(key) ? [] : this.#byPrefix.around(key))
        for (const pin of pins) this.#keep(pin, key, before);
    this.#awaitBatch();
  };

  #keep(pin: Kept, key: string, before: Container): void {
    // A key without versions of the pinned cut adds nothing to its digests, now or later.
    if (pin.replaced.has(key) || !before.some(({ dot }) => pin.clock.covers(dot))) return;
    pin.replaced.set(key, before);
    this.#charge(pin, key.length + bytesOfValues(before));
    if (pin.bytes > PIN_BYTES_MAX || this.#bytes > BYTES_MAX) this.release(pin);
  }

  #charge(pin: Kept, bytes: number): void {
    pin.bytes += ITEM_BYTES + bytes;
    this.#bytes += ITEM_BYTES + bytes;
  }
}
