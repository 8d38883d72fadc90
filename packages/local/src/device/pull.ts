/** Collects replies until they make a whole cut, and installs it. @see SPEC.md D-4, D-5, D-7 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import type { ChangesReply, ChangesRequest, Receipt } from "@vclock/protocol";
import { ChangeCursor, isComplete } from "@vclock/protocol/internal";
import { edit } from "./edit.js";
import { confirm, sessionOf, settle, UNSENT } from "./push.js";
import type { Copied, Draft, Meta } from "./state.js";

const PAGE_KEYS = 5_000;

/** A pull from the device's cut to a newer one. Nothing is stored until it is complete. */
export class Pull {
  readonly #from: Meta;
  readonly #isReset: boolean;
  readonly #rows = new Map<string, readonly Copied[]>();
  #receipts: readonly Receipt[] = [];
  #cursor: ChangeCursor;
  /** Whether it lists all keys, so that any other key is absent. */
  #isListing: boolean;
  /** Only the first request of a device that has a cut may wait. */
  #mayWait: boolean;
  /** The size of the keys and values collected so far. */
  bytes = 0;

  /**
   * @param after what the server must have beside the session; `"lost"` if it has answered that it
   *   lost a part of the session
   */
  constructor(draft: Draft, after: VersionVector | "lost" = VersionVector.empty) {
    const { prefixes, copied, clock } = draft.meta;
    this.#from = draft.meta;
    this.#isReset = after === "lost";
    this.#mayWait = !this.#isReset && isSame(prefixes, copied);
    // Changes since the empty clock report no gap, although another tab may install keys that are
    // deleted again meanwhile.
    this.#isListing = !this.#mayWait || clock.size === 0;
    const session = after === "lost" ? undefined : sessionOf(draft).merge(after);
    this.#cursor = new ChangeCursor(this.#isListing ? VersionVector.empty : clock, session);
  }

  /**
   * @param waitMs how long the server may wait for a change. It never waits in the middle of a
   *   pull.
   */
  request(waitMs: number): Omit<ChangesRequest, "type" | "id" | "timeoutMs"> {
    const { since, session } = this.#cursor;
    const [prefix = "", ...prefixes] = this.#from.prefixes;
    const device = { writer: this.#from.writer, prefixes };
    const wait = this.#mayWait ? waitMs : 0;
    return { prefix, device, since, session, limit: PAGE_KEYS, unmerged: false, waitMs: wait };
  }

  /** @returns whether the pull is complete */
  take(reply: ChangesReply, nowMs: number): boolean {
    this.#mayWait = false;
    for (const { change } of this.#cursor.take(reply)) {
      if (change === undefined) {
        // Deletes may be missing.
        this.#cursor = new ChangeCursor(VersionVector.empty, reply.clock);
        [this.#isListing, this.#receipts, this.bytes] = [true, [], 0];
        this.#rows.clear();
        return false;
      }
      const versions = change.versions.map(({ ttlMs, value: { tag, bytes }, ...version }) => {
        this.bytes += change.key.length + bytes.length;
        // The bytes are a view of the whole reply.
        const value = { tag, bytes: new Uint8Array(bytes) };
        return { ...version, value, expiresAtMs: ttlMs === undefined ? undefined : nowMs + ttlMs };
      });
      this.#rows.set(change.key, versions);
    }
    this.#receipts = [...this.#receipts, ...(reply.receipts ?? [])];
    return isComplete(reply);
  }

  /**
   * @returns whether the device now has this cut or a later one. If not, another pull has changed
   *   the state meanwhile.
   */
  install(draft: Draft, nowMs: number): boolean {
    const { meta } = draft;
    const from = this.#from;
    const clock = this.#cursor.since as VersionVector;
    const isSameDevice = meta.node === from.node && meta.writer === from.writer;
    if (!isSameDevice || meta.resets !== from.resets || !isSame(meta.prefixes, from.prefixes))
      return false;
    if (!this.#isListing && !(isSame(meta.copied, from.copied) && meta.clock.dominates(from.clock)))
      return false;
    if (!this.#isReset && !clock.dominates(meta.clock))
      return meta.clock.dominates(clock) && isSame(meta.copied, meta.prefixes);
    draft.setMeta({ clock, copied: from.prefixes, syncedAtMs: nowMs });
    if (this.#isListing) {
      for (const key of [...draft.base.rows.keys(), ...draft.rows.keys()])
        draft.setRow(key, { versions: [] });
    }
    for (const [key, versions] of this.#rows) draft.setRow(key, { versions });
    if (this.#isReset) reset(draft);
    for (const receipt of this.#receipts) {
      confirm(draft, receipt);
      this.#deleteDuplicates(draft, receipt, nowMs);
    }
    const pulled = this.#receipts.map(({ dot }) => dot);
    const copied = CausalContext.of(clock, pulled);
    for (const change of draft.list("changes")) {
      const { receipt, amount, push } = change;
      // The duplicate of an increment stands for it, since the counter has it once.
      const isCounted =
        amount !== undefined && this.#receipts.some(({ number }) => number === push);
      const isCopied = receipt !== undefined && (isCounted || copied.covers(receipt));
      if (isCopied && change.isCopied !== true) draft.setChange(change, { isCopied });
    }
    settle(draft);
    return true;
  }

  /** A second receipt for a push means that a server which was cut off applied it too. */
  #deleteDuplicates(draft: Draft, { number, print, dot, dots }: Receipt, atMs: number): void {
    const first = draft.meta.repeats.find((each) => each.number === number);
    if (first === undefined || first.print !== print || dotsEqual(first.dot, dot)) return;
    const written = dots.filter((each) => each !== undefined);
    const duplicates = CausalContext.of(VersionVector.empty, written);
    for (const [key, versions] of this.#rows) {
      const duplicate = versions.find((each) => duplicates.covers(each.dot));
      if (duplicate === undefined) continue;
      const context = CausalContext.empty.add(duplicate.dot);
      edit(draft, [{ key, context, atMs, isCleanup: true }]);
    }
  }
}

/** After the servers have lost dots, the device sends again what the new cut lacks. */
function reset(draft: Draft): void {
  const { clock, resets, push, flight } = draft.meta;
  draft.setMeta({ resets: resets + 1, repeats: [] });
  for (const change of draft.list("changes")) {
    // The duplicate may be all that is left.
    if (change.isCleanup === true) draft.setChange(change, { context: CausalContext.empty });
    if (change.receipt === undefined || clock.covers(change.receipt)) continue;
    const isInFlight = flight !== undefined && change.push === push;
    draft.setChange(change, isInFlight ? { ...UNSENT, push } : UNSENT);
  }
}

export function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((prefix, at) => prefix === b[at]);
}
