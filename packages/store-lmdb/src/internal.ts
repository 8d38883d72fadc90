/** What our other packages share with this one. Not part of the API. */
export {
  hasCompressedCopy,
  loadCompressedCopy,
  saveCompressedCopy,
  verifyCompressedCopy,
} from "./copy/compressed.js";
export { readCopy, rewriteCopy } from "./copy/format.js";
export { INCOMPLETE } from "./copy/incomplete.js";
export { verifyStore } from "./copy/verify.js";
export { replaceFile, syncDirectory, syncFile } from "./files.js";
export { diff } from "./journal/diff.js";
export { isFull } from "./room.js";
