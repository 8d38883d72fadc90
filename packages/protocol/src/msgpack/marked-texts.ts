/**
 * Finds and keeps U+FEFF at the beginning of texts. msgpackr takes it for a byte order mark, and
 * drops it from texts of more than 64 bytes.
 */

/** The bytes of the mark. */
const FIRST = 0xef;
const SECOND = 0xbb;
const THIRD = 0xbf;

/** Every runtime provides this, but it is not part of ECMAScript. */
declare const TextDecoder: new (
  label: string,
  options: { readonly ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };
/** Created at its first use, so that an app can load a polyfill after this module. */
let decoder: InstanceType<typeof TextDecoder> | undefined;

/** Decodes UTF-8, and keeps U+FEFF. */
export function decodeText(bytes: Uint8Array): string {
  decoder ??= new TextDecoder("utf-8", { ignoreBOM: true });
  return decoder.decode(bytes);
}

/** Whether U+FEFF is at this place. */
export function isMark(bytes: Uint8Array, at: number): boolean {
  return bytes[at] === FIRST && bytes[at + 1] === SECOND && bytes[at + 2] === THIRD;
}

/** Whether U+FEFF is anywhere in the bytes. */
export function hasMark(bytes: Uint8Array): boolean {
  let at = bytes.indexOf(FIRST);
  while (at >= 0 && !isMark(bytes, at)) at = bytes.indexOf(FIRST, at + 1);
  return at >= 0;
}
