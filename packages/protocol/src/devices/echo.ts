/**
 * What both ends of a connection agree on, so that a device's own values need not come back.
 *
 * @see SPEC.md R-21
 */
import { dotsEqual } from "@vclock/clock";
import { ENTRY_CHANGES_MAX } from "../base/limits.js";
import type { ChangedKey, KeyChange, Receipt } from "../messages/client-messages.js";
import type { WriteRequest } from "../messages/client-requests.js";
import type { Value } from "../messages/value.js";
import { Fingerprint } from "./fingerprint.js";

/** A device keeps this many acknowledged pushes of a connection, until its cut covers them. */
export const PUSHES_KEPT = 64;

export type KeptPush = Pick<WriteRequest, "key" | "others" | "writer"> & { readonly value?: Value };

export function changesOfPush(push: KeptPush): Pick<KeyChange, "key" | "value">[] {
  return [{ key: push.key, value: push.value }, ...(push.others ?? [])];
}

/** A hash of the keys and values that a reply leaves out. */
export function printOfOwn(changes: readonly ChangedKey[]): number {
  const fingerprint = new Fingerprint();
  for (const { key, versions } of changes)
    for (const { value } of versions) fingerprint.add([key, value.tag], value.bytes);
  return fingerprint.value;
}

/**
 * Usually, the changes have all the dots right before their receipt. The short form of their list
 * is then its first dot, and the receipt's own, which no change can have.
 */
export function shortReceipt(receipt: Receipt): Receipt {
  const { dot, dots } = receipt;
  const first = dot.counter - dots.length;
  const isRange = dots.length > 2 && dots.every((each, at) => each?.counter === first + at);
  return isRange ? { ...receipt, dots: [dots[0], dot] } : receipt;
}

/** Undoes {@link shortReceipt}. */
export function fullReceipt(receipt: Receipt): Receipt {
  const { dot } = receipt;
  const [first, end] = receipt.dots;
  if (first === undefined || end === undefined || !dotsEqual(end, dot)) return receipt;
  const length = Math.min(dot.counter - first.counter, ENTRY_CHANGES_MAX);
  const dots = Array.from({ length }, (_, at) => ({ ...first, counter: first.counter + at }));
  return { ...receipt, dots };
}
