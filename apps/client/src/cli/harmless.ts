/**
 * Makes output safe for a terminal. `JSON.stringify` leaves DEL, C1 and changes of text direction as they are.
 */

/** One of the colours that `vc` prints itself, or a character that a terminal would obey. */
const CONTROL =
  // oxlint-disable-next-line no-control-regex -- they are what this looks for
  /\u001b\[(?:0;)?(?:[012]|22|3[1-69]|9[2-6])m|(?![\n\t])[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Escapes as JSON does, so a JSON text keeps its value. Keeps line breaks, tabs and our colours. */
export function harmless(text: string): string {
  return text.replace(CONTROL, (found) =>
    found.length > 1 ? found : `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}
