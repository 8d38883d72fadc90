/**
 * Keeps U+FEFF at the beginning of texts. msgpackr takes it for a byte order mark, and drops it from texts of more than 64 bytes.
 *
 * The scan finds such texts, so that all other messages are decoded as they are. In a copy of the message, each becomes a value of an
 * extension type, and msgpackr calls the function below to read it. The copy is as long as the message: the text's first byte, 0xef,
 * becomes the number of the type. No message can contain this type itself, because scans reject extensions.
 */

const MARK = "\uFEFF";
/** The bytes of the mark. */
const [TYPE, SECOND, THIRD] = [0xef, 0xbb, 0xbf] as const;

const EXT8 = 0xc7;
const STR8 = 0xd9;

/** Every host has it, though it is not part of the language. */
declare const TextDecoder: new (
  label: string,
  options: { readonly ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** The extension for msgpackr. */
export const MARKED_TEXT = {
  type: TYPE as number,
  unpack: (rest: Uint8Array): string => MARK + decoder.decode(rest.subarray(2)),
};

/** Decodes UTF-8, and keeps U+FEFF. */
export function decodeText(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** Whether U+FEFF is at this place. */
export function isMark(bytes: Uint8Array, at: number): boolean {
  return bytes[at] === TYPE && bytes[at + 1] === SECOND && bytes[at + 2] === THIRD;
}

/** Whether U+FEFF is anywhere in the bytes. */
export function hasMark(bytes: Uint8Array): boolean {
  let at = bytes.indexOf(TYPE);
  while (at >= 0 && !isMark(bytes, at)) at = bytes.indexOf(TYPE, at + 1);
  return at >= 0;
}

/** Turns texts that begin with U+FEFF into values of the extension type, in place. @param starts where their headers are */
export function convertMarked(bytes: Uint8Array, starts: readonly number[]): void {
  for (const start of starts) {
    const size = (bytes[start] as number) - STR8;
    bytes[start] = EXT8 + size;
    // An extension's length leaves out the number of its type.
    let at = start + (1 << size);
    while (bytes[at] === 0) bytes[at--] = 0xff;
    bytes[at] = (bytes[at] as number) - 1;
  }
}
