/**
 * Keeps a device's pushes on one connection, and puts back what `echo-filter.ts` has left out of
 * the replies. It needs nothing of the device's state, which other tabs can change at any time.
 *
 * @see SPEC.md R-21
 */
import type { Dot } from "@vclock/clock";
import type { ChangedKey, ChangesReply, WriteReply } from "../messages/client-messages.js";
import type { Version } from "../messages/value.js";
import { changesOfPush, fullReceipt, type KeptPush, printOfOwn, PUSHES_KEPT } from "./echo.js";

interface Kept {
  readonly writer: KeptPush["writer"];
  readonly changes: ReturnType<typeof changesOfPush>;
}

export class EchoRestorer {
  #flight: Kept | undefined;
  #acknowledged: (Kept & { readonly receipt: Dot })[] = [];

  /** Call it before a push with `isKept` is sent. The one before must have its reply. */
  sending(push: KeptPush): void {
    this.#flight = { writer: push.writer, changes: changesOfPush(push) };
  }

  acknowledged(reply: WriteReply): WriteReply {
    const flight = this.#flight;
    const { receipt } = reply;
    if (flight === undefined || receipt === undefined) return reply;
    const cut = flight.writer?.handled?.cut;
    const kept = this.#acknowledged.filter((each) => cut?.covers(each.receipt) !== true);
    this.#acknowledged = [...kept, { ...flight, receipt: receipt.dot }].slice(-PUSHES_KEPT);
    return { ...reply, receipt: fullReceipt(receipt) };
  }

  /** @returns `undefined` if the reply has left out anything but what was pushed */
  restore(short: ChangesReply): ChangesReply | undefined {
    const { own, ...reply } = { ...short, receipts: short.receipts?.map(fullReceipt) };
    if (own === undefined) return reply;
    const pushes = [this.#flight, ...this.#acknowledged];
    const restored: ChangedKey[] = [];
    for (const { number, index, count, dot: first, ttlMs, writtenAtMs, user } of own.runs) {
      const push = pushes.find((each) => each?.writer?.number === number);
      for (let at = 0; at < count; at++) {
        const { key, value } = push?.changes[index + at] ?? {};
        if (key === undefined || value === undefined) return undefined;
        const dot = { node: first.node, counter: first.counter + at };
        restored.push({ key, versions: [{ dot, value, ttlMs, writtenAtMs, user } as Version] });
      }
    }
    if (printOfOwn(restored) !== own.print) return undefined;
    return { ...reply, changes: reply.changes.concat(restored) };
  }
}
