/** What our other packages share with this one. Not part of the API. */
export { formatCapability } from "./cluster/members/member-formats.js";
export { contextOf } from "./requests/stored.js";
export { carryBatches } from "./restore/carry.js";
export { type Membership, membershipOf, type StoredMembership } from "./restore/membership.js";
export { type CarriedSummary, planCarry, summarise } from "./restore/plan.js";
export { SiteMembership } from "./restore/site-membership.js";
export { refusalOf, type Replaced, type Sources, sourcesAmong } from "./restore/sources.js";
export { StoreFiller, storeRecords } from "./site/fill.js";
export { readParts } from "./site/parts-record.js";
export { isLost } from "./site/bookmarks.js";
export { clockOfCopy, hasChangesIn, skipEntries } from "./site/trimming/lost-entries.js";
export { removable } from "./site/trimming/removable.js";
export { lowestLimit } from "./state/format-limit.js";
export { FORMATS } from "./state/layout/format.js";
export { type ClockReply, Clocks, LOG_CLOCK } from "./time/clocks.js";
export type { Question, Reading, WallTime } from "./time/clocks.js";
export { ALL_RULES } from "./values/merge-rules.js";
export { bare, timeOf, userOf } from "./values/stamp.js";
