/**
 * Presence: who is online in a space, with a small state each.
 *
 * @packageDocumentation
 */
export type * from "./presence/api.js";
export { openPresence } from "./presence/presence.js";
