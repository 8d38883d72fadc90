/** What our other packages share with this one. Not part of the API. */
export { readCopy } from "./copy/format.js";
export { isFull } from "./room.js";
