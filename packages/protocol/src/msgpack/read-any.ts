import { unpackValue } from "./unpack-value.js";
import type { Plain } from "./plain.js";

/** Decodes a scanned message without msgpackr. */
export function readAny(bytes: Uint8Array): Plain {
  return withNumbers(unpackValue(bytes));
}

/** Scans accept only integers that a number holds exactly. */
function withNumbers(value: unknown): Plain {
  if (typeof value === "bigint") return Number(value);
  if (Array.isArray(value)) {
    // In place: a page of changes has tens of thousands of arrays.
    for (let at = 0; at < value.length; at++) value[at] = withNumbers(value[at]);
  }
  return value as Plain;
}
