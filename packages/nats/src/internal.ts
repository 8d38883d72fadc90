/**
 * What other packages of vclock need. It is not part of the API, and can change in any release.
 *
 * @packageDocumentation
 */
export { backUpSite } from "./backup/back-up.js";
export type { Carrier } from "./backup/carry.js";
export {
  type Destination,
  moveIntoSite,
  type MoveReport,
  type MovingCluster,
} from "./backup/move.js";
export { openSiteBackup, verifySiteBackup } from "./backup/open.js";
export { restoreSite } from "./backup/restore.js";
export { type Retired, retireSites } from "./retire/retire.js";
