/**
 * Collections whose records have an author. The servers enforce that with a write rule. This file
 * only spares the app the rejections that are certain.
 *
 * @see SPEC.md A-8
 */
import { authoredId, authorOfId, headKey, isMemberName } from "@vclock/protocol/internal";
import { InvalidOptionError, NotAllowedError } from "@vclock/sdk";
import type { Table } from "./table.js";

/** The name of a client without a token. */
const ANONYMOUS = "anonymous";

/** What the library adds to a record. */
export function authorField({ hasAuthors }: Table, id: string): { readonly $author?: string } {
  const $author = hasAuthors ? authorOfId(id) : undefined;
  return $author === undefined ? {} : { $author };
}

/**
 * The id of a record, with its author if the collection has authors.
 *
 * @param author by default the user
 * @throws {NotAllowedError | InvalidOptionError}
 */
export function idIn(table: Table, name: string, author?: string): string {
  if (author === undefined) return table.hasAuthors ? authoredId(name, userOf(table)) : name;
  if (!table.hasAuthors)
    throw new InvalidOptionError("author needs a collection with the option authors");
  if (typeof author !== "string" || !isMemberName(author))
    throw new InvalidOptionError('author must be the name of an end user, such as "app:ann"');
  return authoredId(name, author);
}

/** Whether the user cannot set the keys of a record. No rule applies to a backend. */
export function isForeign({ hasAuthors, store }: Table, id: string): boolean {
  if (!hasAuthors) return false;
  const { user = ANONYMOUS } = store;
  const isBackend = user !== ANONYMOUS && !isMemberName(user);
  return !isBackend && authorOfId(id) !== user;
}

/** @throws {NotAllowedError} unless the user can set the keys of the record */
export function checkAuthor(table: Table, id: string): void {
  if (!isForeign(table, id)) return;
  const user = userOf(table);
  const author = authorOfId(id);
  const why = author === undefined ? "it has no author" : `its author is ${author}`;
  const message = `${user} may not change the record ${headKey(table.prefix, id)}: ${why}`;
  const hint =
    "An admin can delete it with { forever: true }. A new record needs an id from the collection's newId().";
  throw new NotAllowedError(message, { detail: "no-permission", hint });
}

function userOf({ store, prefix }: Table): string {
  const { user = ANONYMOUS } = store;
  if (user !== ANONYMOUS) return user;
  const message = `The records of ${prefix} have authors, but no server has named the user yet`;
  const hint = "Sign the user in. A new local copy must connect once: await local.synced().";
  throw new NotAllowedError(message, { detail: "not-signed-in", hint });
}
