/** What our other packages share with this one. Not part of the API. */
export { readCopy } from "./copy/format.js";
export { syncDirectory, syncFile } from "./files.js";
export { isFull } from "./room.js";
