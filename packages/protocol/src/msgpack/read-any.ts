import { unpackValue } from "../values/unpack-value.js";
import type { Plain } from "./plain.js";

/** Decodes a scanned message without msgpackr. */
export function readAny(bytes: Uint8Array): Plain {
  return withNumbers(unpackValue(bytes));
}

/** Scans accept only integers that a number holds exactly. */
function withNumbers(value: unknown): Plain {
  if (Array.isArray(value)) return value.map(withNumbers);
  return typeof value === "bigint" ? Number(value) : (value as Plain);
}
