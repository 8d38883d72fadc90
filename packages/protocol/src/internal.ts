/** What the other packages of vclock share, but users do not need. It can change in any minor release. */
export * from "./address.js";
export * from "./client-requests.js";
export { replaceNumbers } from "./values/json-text.js";
export * from "./values/marked-values.js";
export { withDetail } from "./legacy/details.js";
export { checkPacked, forEachItem } from "./values/unpack-value.js";
