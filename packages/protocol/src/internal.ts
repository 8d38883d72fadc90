/** What the other packages of vclock share, but users do not need. It can change in any minor release. */
export { replaceNumbers } from "./values/json-text.js";
export * from "./values/marked-values.js";
