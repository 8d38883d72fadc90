/** Finds the collection that a user means by a prefix. */
import { outline, recordsPrefix } from "@vclock/protocol/internal";
import type { Access } from "@vclock/sdk";

import type { RequestScope } from "../base/command.js";
import { isSdkError } from "../base/failure.js";
import { mayListAll } from "../base/permissions.js";

/** How many other keys and collections may sort before the first record. */
const OTHERS_MAX = 200;

/** Adds the slash that a user has left out, unless an app has records without one. */
export async function completePrefix(
  client: Access,
  given: string,
  signal: AbortSignal,
): Promise<string> {
  if (!/[\p{L}\p{N}}]$/u.test(given)) return given;
  return (await hasRecords(client, given, signal)) ? given : `${given}/`;
}

/** Whether the prefix has records of its own, even deleted ones. Spaces only look like records. */
export async function hasRecords(
  client: Access,
  prefix: string,
  signal: AbortSignal,
): Promise<boolean> {
  let others = 0;
  try {
    for await (const item of outline(client, recordsPrefix(prefix), signal)) {
      // An id may have an opening brace, which the outline takes for the end of a longer prefix.
      if (item.type === "collection" && !item.prefix.includes("}", prefix.length)) return true;
      others += 1;
      if (item.type === "space" || others === OTHERS_MAX) break;
    }
  } catch (error) {
    // The user's permission may start further down. If not, the next listing names their prefix.
    if (!isSdkError(error) || error.code !== "VC_NOT_ALLOWED") throw error;
  }
  return false;
}

/** A listing silently leaves out what the user may not list. So say it, even with --json. */
export async function notePartialListing(scope: RequestScope, prefix: string): Promise<void> {
  if (await mayListAll(scope, prefix)) return;
  scope.ui.note("You may list only some of the keys, so there can be more records.");
}
