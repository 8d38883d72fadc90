/**
 * A worker of a site: serves some parts of the keys from a replicated log, which takes the place of
 * the other servers.
 *
 * @packageDocumentation
 */
export { fillBatches, fillStore, storedParts } from "./fill.js";
export type {
  LogCommand,
  LogInput,
  PartRange,
  RequestAt,
  SiteConfig,
  SiteEffects,
  SiteInput,
} from "./io.js";
export { hashOf, partOf, PARTS_MAX } from "./part-of.js";
export { SiteReplica } from "./site-replica.js";
export { type Stamp, storedStamps } from "./bookmarks.js";
export type { LogStatus, SiteStatus } from "./status.js";
export { counterAfter, dotOfChange, sequenceOf } from "./sequence.js";
