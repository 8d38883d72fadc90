/** What our other packages share with this one. Not part of the API. */
export { Filling, storeRecords } from "./site/fill.js";
export { isLost } from "./site/stamps.js";
