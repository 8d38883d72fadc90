/** The parts of the client that `@vclock/local` is built from. */
export { isEqual, unref } from "#platform";
export { KeyMap, KeySet, type MemberStore } from "./collections/set-and-map.js";
export type { Plan } from "./connection/pending.js";
export { checkChanges } from "./keys/many.js";
export { changesPlan, contextOf, keyOf, prefixOf, readPlan, ttlOf } from "./keys/plans.js";
export { readResult } from "./keys/results.js";
export { type Settings, settingsOf } from "./options/settings.js";
export { Pool } from "./routing/pool.js";
export { AnyServer } from "./routing/route.js";
export { Budget, budgetFor } from "./time/deadline.js";
export { onAbort, pause } from "./time/on-abort.js";
export { omitUndefined } from "./values/codec.js";
export { resolverOf, resolveValue } from "./values/resolve-value.js";
