/** The roles that a restore of the servers has undone. @see SPEC.md A-11 */
import type { Foundation } from "../foundation/index.js";

/** The role that this device saw last for a user, and that the servers have lost. */
export interface LostMember {
  /** For `local.discard`, which forgets it, and ends a wait for it. */
  readonly id: number;
  readonly user: string;
  /** `none` if the user was removed, or has left. */
  readonly role: "reader" | "writer" | "admin" | "none";
}

/** An admin may remove such a user, although the servers do not know them. */
export async function isLostMember(
  foundation: Foundation,
  space: string,
  user: string,
): Promise<boolean> {
  return (await foundation.lostRoles(space)).some((each) => each.user === user);
}
