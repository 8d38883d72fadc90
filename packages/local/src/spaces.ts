/**
 * Spaces: data that a user shares with others, by a link and with roles.
 *
 * @packageDocumentation
 */
export type * from "./spaces/api.js";
export { addMembers } from "./spaces/add-members.js";
export type { LostMember } from "./spaces/lost-members.js";
export { openSpaces } from "./spaces/spaces.js";
