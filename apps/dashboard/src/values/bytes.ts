/** Bytes as the page receives them, and as texts. */

/** @throws DOMException if the text is not base64 */
export function fromBase64(text: string): Uint8Array {
  const characters = atob(text);
  // `Uint8Array.from` iterates over the string, which is many times slower.
  const bytes = new Uint8Array(characters.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = characters.codePointAt(i) ?? 0;
  return bytes;
}

export function toBase64(bytes: Uint8Array): string {
  let text = "";
  for (const byte of bytes) text += String.fromCodePoint(byte);
  return btoa(text);
}

/** Two digits for each byte, and spaces between them. */
export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join(" ");
}

/**
 * The inverse of {@link toHex}, with or without spaces.
 * @returns `undefined` if a digit is missing or wrong
 */
export function fromHex(text: string): Uint8Array | undefined {
  const digits = text.replaceAll(/\s+/g, "");
  if (!/^(?:[\da-f]{2})*$/i.test(digits)) return undefined;
  return Uint8Array.from(digits.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
}

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * Bytes that are a text without control characters, so that a text field keeps them; else
 * `undefined`.
 */
export function toPlainText(bytes: Uint8Array): string | undefined {
  try {
    const text = decoder.decode(bytes);
    // oxlint-disable-next-line no-control-regex -- they are what this looks for
    return text === "" || /[^\P{Cc}\n\t]/u.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}
