/**
 * Compacts a closed document when the servers have confirmed its edits. Otherwise an app that opens
 * a document only for a moment would never do so.
 *
 * @see SPEC.md T-2
 */
import type * as Y from "yjs";
import { failureOf, type Foundation, housekeep } from "../foundation/index.js";
import { Compactor } from "./compactor.js";
import { isConfirmed, nameOf, Updates } from "./updates.js";

/** For each copy and prefix, the function that ends the wait. */
const waits = new WeakMap<Foundation, Map<string, () => void>>();

export function compactAfterClose(
  foundation: Foundation,
  prefix: string,
  { gc, gcFilter }: Y.Doc,
): void {
  cancelAfterClose(foundation, prefix);
  const ofCopy = waits.get(foundation) ?? new Map<string, () => void>();
  const attempt = async (): Promise<void> => {
    await foundation.settled(prefix);
    const { reads } = await foundation.page({ prefix }, Infinity);
    const isPending = reads.some((read) => nameOf(prefix, read.key) && !isConfirmed(read));
    if (isPending || ofCopy.get(prefix) !== stop) return;
    cancelAfterClose(foundation, prefix);
    const updates = new Updates(prefix);
    updates.take(reads);
    await new Compactor(foundation, prefix, { gc, gcFilter }, updates).catchUp();
  };
  // As housekeeping, so that `synced` waits for it.
  const start = (): void => void housekeep(foundation, attempt).catch(failureOf);
  const stop = foundation.watch(prefix, (keys) => {
    // The app may be deleting the document, which a snapshot would bring back.
    if (keys.some((key) => foundation.peek(key).length === 0)) cancelAfterClose(foundation, prefix);
    else start();
  });
  waits.set(foundation, ofCopy.set(prefix, stop));
  start();
}

export function cancelAfterClose(foundation: Foundation, prefix: string): void {
  const ofCopy = waits.get(foundation);
  ofCopy?.get(prefix)?.();
  ofCopy?.delete(prefix);
}
