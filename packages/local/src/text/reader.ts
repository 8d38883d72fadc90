/**
 * Rich-text editors change a document by themselves, even when they are read-only. TipTap gives
 * paragraphs an id, adds a paragraph after a final heading, and marks addresses as links. The
 * servers would reject that from a reader, who would then have a rejected change without typing.
 */
import { spaceKeyOf, standingOf } from "@vclock/protocol/internal";
import * as Y from "yjs";
import type { Foundation } from "../foundation/index.js";

/** Whether the copy says that the user is a reader of the space that has the prefix. */
export function isReader(foundation: Foundation, prefix: string): boolean {
  const { user } = foundation;
  const space = spaceKeyOf(prefix);
  if (user === undefined || space === undefined) return false;
  return standingOf(space, user, (key) => foundation.peek(key)).role === "reader";
}

/**
 * Whether a transaction changes only the elements, attributes and formatting of rich text, and no
 * characters. Call it before Yjs collects the deleted content.
 */
export function changesOnlyMarkup(transaction: Y.Transaction): boolean {
  const { doc, changed, beforeState, afterState, deleteSet } = transaction;
  const isXml = (type: unknown): boolean =>
    type instanceof Y.XmlFragment || type instanceof Y.XmlText;
  if (![...changed.keys()].every(isXml)) return false;
  const added = [...afterState].flatMap(([client, end]) => {
    const clock = beforeState.get(client) ?? 0;
    const structs = doc.store.clients.get(client) ?? [];
    return end > clock ? structs.slice(Y.findIndexSS(structs, clock)) : [];
  });
  const deleted: Struct[] = [];
  Y.iterateDeletedStructs(transaction, deleteSet, (struct) => void deleted.push(struct));
  return !added.some(isCharacters) && !deleted.some(isCharacters);
}

type Struct = Y.Item | Y.GC;

function isCharacters(struct: Struct): boolean {
  return struct instanceof Y.Item && struct.content instanceof Y.ContentString;
}
