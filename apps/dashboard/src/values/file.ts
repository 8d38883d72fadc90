/** Values as files, and on the clipboard: exactly what `vc read` writes. */
import type { RawValue } from "../api/types.js";
import { fromBase64 } from "./bytes.js";
import { writePlain } from "./notation.js";
import { dataOf } from "./show.js";

/** The content of the file that `vc read -o` writes: a text; or bytes, if the value is bytes. */
export function contentOf(value: RawValue): string | Uint8Array {
  const data = dataOf(value);
  if (data === undefined) return fromBase64(value.base64);
  if (typeof data === "string" || data instanceof Uint8Array) return data;
  if (typeof data === "bigint" || typeof data === "number") return String(data);
  return writePlain(data);
}

/** A name for the file of a key: its last part, with an ending that says what is in it. */
export function fileNameOf(key: string, value: RawValue): string {
  const name =
    key
      .split(/[/:]/)
      .at(-1)
      ?.replaceAll(/[\p{Cc}\\*?"<>|]/gu, "_") ?? "";
  if (/.\.\w+$/.test(name)) return name;
  const content = dataOf(value);
  const ending = content === undefined ? "bin" : typeof content === "string" ? "txt" : "json";
  return `${name === "" ? "value" : name}.${ending}`;
}
