/** Conflicting values as documents that can be compared and merged. */
import type { RawValue } from "../api/types.js";
import { fromBase64, toPlainText } from "./bytes.js";
import type { Data } from "./msgpack.js";
import { dataOf } from "./show.js";

export interface Documents {
  readonly data: readonly Data[];
  /** Whether all of them are texts that are stored as bytes. */
  readonly areBytes: boolean;
}

/** @returns `undefined` if one of them is neither data nor a text */
export function documentsOf(values: readonly RawValue[]): Documents | undefined {
  const stored = values.map(dataOf);
  const data = stored.map((data, i) => data ?? decodePlainText(values[i]));
  return data.every((each) => each !== undefined)
    ? { data, areBytes: stored.every((data) => data === undefined) }
    : undefined;
}

function decodePlainText(value: RawValue | undefined): string | undefined {
  return value?.tag === 0 ? toPlainText(fromBase64(value.base64)) : undefined;
}
