/** What `vc site restore` needs to read the data of workers. Not part of the API. */
export { readCopy } from "@vclock/store-lmdb/internal";
export { readReplaced, readRequired } from "./replaced.js";
