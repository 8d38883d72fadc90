/**
 * Issuers, for programs that write or check a configuration. Loads no store.
 *
 * @packageDocumentation
 */
export { endUser } from "../issuers.js";
export { banWarning, banWarnings, dataWarning } from "../missing-issuers.js";
export { guardedSpace } from "../spaces.js";
export { prefixWarnings } from "./literal-prefixes.js";
export { type Ruling, rulingOf, userRules, whyRulesDeny } from "../write-rules.js";
export { download } from "./download.js";
export { readKeyFile } from "./key-file.js";
export { IssuerError, KeySet } from "./key-set.js";
export { TENANT } from "./tenants.js";
