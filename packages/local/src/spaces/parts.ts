/** What the files of this folder share. */
import { isMemberName } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import type { Foundation, Write, WriteOptions } from "../foundation/index.js";
import type { MemberRole } from "./api.js";
import type { SpaceList } from "./list.js";

export interface SpaceParts {
  readonly foundation: Foundation;
  readonly local: Local;
  readonly list: SpaceList;
  /**
   * Stores these writes, and takes the space out of the user's list. They all form a series that
   * is named after the first key, so the space returns if that write fails.
   */
  readonly unlist: (space: string, writes: readonly Write[]) => Promise<void>;
}

/**
 * Stores writes in one step, each as a group of its own. They bypass the app's `schema`, and need
 * not be within the prefixes of the copy.
 */
export async function write(
  { foundation }: SpaceParts,
  writes: readonly Write[],
  options: Pick<WriteOptions, "usesReserve" | "onOutcome"> = {},
): Promise<void> {
  const groups = writes.map((each) => [each]);
  await foundation.transact((transaction) =>
    transaction.writeAll([groups], { ...options, isInternal: true }),
  );
}

export function checkRole(role: unknown): MemberRole {
  if (role === "reader" || role === "writer" || role === "admin") return role;
  throw new InvalidOptionError(
    `The role must be "reader", "writer" or "admin", not "${String(role)}"`,
  );
}

export function checkUser(user: string): void {
  if (!isMemberName(user))
    throw new InvalidOptionError(`${JSON.stringify(user)} is not a name such as "app:bob"`);
}
