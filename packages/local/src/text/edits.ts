/** Observes the changes of a Yjs document. */
import * as Y from "yjs";
import { isTidying, merge } from "./apply.js";
import { isOfEditor } from "./reader.js";

export interface Edit {
  readonly update: Uint8Array;
  readonly origin: unknown;
  /** How many characters it deletes. */
  readonly deleted: number;
}

const heldOfDocs = new WeakMap<Y.Doc, Uint8Array[]>();

/** Starts a list for the updates that wait for the next edit, with those of the last provider. */
export function takeOverHeld(doc: Y.Doc): Uint8Array[] {
  const held = [...(heldOfDocs.get(doc) ?? [])];
  heldOfDocs.set(doc, held);
  return held;
}

/**
 * Yjs reports an update only after the observers of its transaction, and one of those may close the
 * document. So stopping reports what the open transactions have done so far.
 *
 * @param held collects the updates that wait for the next edit
 * @param isReader whether the user may only read at the moment
 * @returns stops observing
 */
export function observeEdits(
  doc: Y.Doc,
  held: Uint8Array[],
  isReader: () => boolean,
  listener: (edit: Edit) => void,
): () => void {
  const open = new Set<Y.Transaction>();
  const began = (transaction: Y.Transaction): unknown => open.add(transaction);
  const ended = (transaction: Y.Transaction): unknown => open.delete(transaction);
  // What Yjs and a reader's editor change by themselves waits for the next edit, so that a reader
  // sends nothing. It is recognised before Yjs collects the deleted content.
  const tidyings = new WeakSet<Y.Transaction>();
  const classify = (edit: Y.Transaction): void => {
    const isOfReader = edit.local && edit.changed.size > 0 && isReader();
    if (isTidying(edit) || (isOfReader && isOfEditor(edit))) tidyings.add(edit);
  };
  const report = (update: Uint8Array, origin: unknown, _: Y.Doc, edit: Y.Transaction): void => {
    ended(edit);
    if (tidyings.has(edit)) return void held.push(update);
    if (edit.local && held.length > 0) update = merge([...held.splice(0), update]);
    listener({ update, origin, deleted: deletedLength(edit) });
  };
  const allEnded = (): void => open.clear();
  doc.on("beforeTransaction", began);
  doc.on("beforeObserverCalls", classify);
  doc.on("update", report);
  doc.on("afterAllTransactions", allEnded);
  return () => {
    doc.off("beforeTransaction", began);
    doc.off("beforeObserverCalls", classify);
    doc.off("update", report);
    doc.off("afterAllTransactions", allEnded);
    for (const edit of open) {
      if (edit.changed.size === 0) continue;
      const update = Y.encodeStateAsUpdate(doc, Y.encodeStateVector(edit.beforeState));
      report(update, edit.origin, doc, edit);
    }
  };
}

function deletedLength({ deleteSet }: Y.Transaction): number {
  return [...deleteSet.clients.values()].flat().reduce((sum, { len }) => sum + len, 0);
}
