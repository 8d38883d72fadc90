/**
 * The author in the key of a file in a space, as in `…+files/{~app:bob}{k3q9x7…}/index`. Every key
 * of the file has it, so a write rule needs no read. Stored data has this form, so it never
 * changes.
 *
 * @see SPEC.md A-8, D-16
 */
import { type Value, ValueTag } from "../messages/value.js";
import { authoredId, authorOfId } from "../records/authors.js";
import { isMemberName, spaceKeyOf } from "./keys.js";

/** The start of the paths of rules for files. It follows the name of a space. */
export const FILES_PATH = "+files/";

const MSGPACK_NULL = 0xc0;

/** What the keys of a user's new files start with. Only those in a space have an author. */
export function authoredFilesPrefix(prefix: string, user: string | undefined): string {
  const hasAuthor = user !== undefined && isMemberName(user) && isFileOfSpace(prefix);
  return hasAuthor ? `${prefix}{${authoredId("", user)}}` : prefix;
}

/** @param key the key of a reference, or of a chunk or an index */
export function authorOfFileKey(key: string): string | undefined {
  // The app's prefix can have braces too, so this starts at the file's own id.
  const end = key.lastIndexOf("}{");
  const start = key.lastIndexOf("{~", end);
  const isAuthored = start >= 0 && start < end && !key.slice(start, end).includes("}");
  return isAuthored && isFileOfSpace(key) ? authorOfId(key.slice(start + 1, end)) : undefined;
}

/** Whether an update marks a file as deleted. */
export function isDeleteMark(key: string, { tag, bytes }: Value): boolean {
  const isNull = tag === ValueTag.msgpack && bytes.length === 1 && bytes[0] === MSGPACK_NULL;
  return isNull && key.endsWith("}/index") && isFileOfSpace(key);
}

function isFileOfSpace(key: string): boolean {
  return spaceKeyOf(key)?.part === "files";
}
