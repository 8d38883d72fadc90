/** Finds out what the user may do. The servers do not say it, but reject a request. */
import type { VclockError } from "@vclock/sdk";

import type { RequestScope } from "./command.js";
import { isSdkError } from "./failure.js";

/** A key that only a user with access to all keys can read. */
export const ONLY_WITH_ALL = "\0";

/** Whether the user may list every key with a prefix. */
export async function mayListAll(scope: RequestScope, prefix: string): Promise<boolean> {
  try {
    await scope.client.keys(prefix + ONLY_WITH_ALL, { signal: scope.signal }).next();
    return true;
  } catch (error) {
    if (isDenied(error)) return false;
    throw error;
  }
}

export function isDenied(error: unknown): error is VclockError {
  return isSdkError(error) && error.detail === "no-permission";
}
