/** What our other packages share with this one. Not part of the API. */
export { readCopy, rewriteCopy } from "./copy/format.js";
export { verifyStore } from "./copy/verify.js";
export { replaceFile, syncDirectory, syncFile } from "./files.js";
export { isFull } from "./room.js";
