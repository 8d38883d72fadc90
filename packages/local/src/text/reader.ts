/**
 * Rich-text editors change a document by themselves, even when they are read-only. TipTap gives
 * paragraphs an id, adds a paragraph after a final heading, and marks addresses as links. The
 * servers would reject that from a reader, who would then have a rejected change without typing.
 */
import { findStanding, MEMBERS, spaceKeyOf } from "@vclock/protocol/internal";
import * as Y from "yjs";
import type { Foundation } from "../foundation/index.js";

/** Whether the copy says that the user is a reader of the space that has the prefix. */
export function isReader(foundation: Foundation, prefix: string): boolean {
  return roleAt(foundation, prefix) === "reader";
}

/** Calls the listener when a reader gets a higher role. @returns removes the listener */
export function onPromotion(
  foundation: Foundation,
  prefix: string,
  listener: () => void,
): () => void {
  const space = spaceKeyOf(prefix)?.space;
  if (space === undefined) return () => {};
  let role = roleAt(foundation, prefix);
  return foundation.watch(space + MEMBERS, () => {
    const wasReader = role === "reader";
    role = roleAt(foundation, prefix);
    if (wasReader && role !== "reader" && role !== "none") listener();
  });
}

/** A user without a member's key has the role `none`, as one who was removed has. */
function roleAt(foundation: Foundation, prefix: string): string {
  const { user } = foundation;
  const space = spaceKeyOf(prefix);
  if (user === undefined || space === undefined) return "none";
  return findStanding(space, user, (key) => foundation.peek(key)).role ?? "none";
}

/**
 * Whether a transaction has only what an editor adds by itself. In doubt, it has not: a rejected
 * change is a nuisance, but an edit that is not stored is lost without notice.
 */
export function isOfEditor({ doc, beforeState, afterState, deleteSet }: Y.Transaction): boolean {
  // Replacing the value of an attribute also deletes.
  if (deleteSet.clients.size > 0) return false;
  const added = [...afterState].flatMap(([client, end]) => {
    const clock = beforeState.get(client) ?? 0;
    const structs = doc.store.clients.get(client) ?? [];
    return end > clock ? structs.slice(Y.findIndexSS(structs, clock)) : [];
  });
  if (!added.every((struct) => struct instanceof Y.Item)) return false;
  return added.some(isAutomatic) && added.every((item) => isAutomatic(item) || isByProduct(item));
}

function isAutomatic(item: Y.Item): boolean {
  return attributeOf(item) === "id" || isEmptyLastParagraph(item) || isLinkToOwnText(item);
}

/**
 * The end of a link, or an attribute: an editor also writes the defaults of the elements that it
 * changes. Alone, these are edits, as when Ann centers a paragraph.
 */
function isByProduct(item: Y.Item): boolean {
  return attributeOf(item) !== null || linkOf(item) === null;
}

function attributeOf({ parent, parentSub }: Y.Item): string | null {
  return parent instanceof Y.XmlElement ? parentSub : null;
}

function isEmptyLastParagraph({ content, parent }: Y.Item): boolean {
  if (!(content instanceof Y.ContentType) || parent instanceof Y.XmlElement) return false;
  const { type } = content;
  if (!(type instanceof Y.XmlElement) || !(parent instanceof Y.XmlFragment)) return false;
  return type.nodeName === "paragraph" && type.length === 0 && type.nextSibling === null;
}

/** As when "example.com" gets a link to "http://example.com". */
function isLinkToOwnText(item: Y.Item): boolean {
  const href = linkOf(item)?.href;
  if (typeof href !== "string") return false;
  let text = "";
  for (let next = item.next; next !== null && linkOf(next) === undefined; next = next.next)
    if (next.content instanceof Y.ContentString) text += next.content.str;
  return text === href || text === href.replace(/^\w+:\/*/, "");
}

/** @returns `null` for the end of a link, and `undefined` if the item is neither start nor end */
function linkOf({ content, parent }: Y.Item): { readonly href?: unknown } | null | undefined {
  const isMark = content instanceof Y.ContentFormat && parent instanceof Y.XmlText;
  return isMark && content.key === "link" ? content.value : undefined;
}
