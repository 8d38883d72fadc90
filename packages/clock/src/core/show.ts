const SHOWN_LENGTH_MAX = 60;

/**
 * An untrusted value for an error message, short and on one line: `"s1"`, `0`, `undefined`,
 * `an object`. Never throws.
 */
export function show(value: unknown): string {
  switch (typeof value) {
    case "string": {
      // JSON escapes control characters and lone surrogates.
      const shown = JSON.stringify(value.slice(0, SHOWN_LENGTH_MAX));
      return value.length > SHOWN_LENGTH_MAX ? `${shown}… (${value.length} characters)` : shown;
    }
    case "number":
    case "boolean":
    case "undefined":
      return String(value);
    case "object":
      return value === null ? "null" : Array.isArray(value) ? "an array" : "an object";
    default:
      return `a ${typeof value}`;
  }
}
