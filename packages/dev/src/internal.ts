/**
 * For the command `vc dev`. It can change in any release.
 *
 * @packageDocumentation
 */
export { DevError } from "./errors.js";
export type { DevMode } from "./mode/dev-mode.js";
export { findRunning, resetData, usesDataIn } from "./mode/folder.js";
export { folderOf } from "./mode/project.js";
export { shareDevMode } from "./mode/shared-mode.js";
