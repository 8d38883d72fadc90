/** Describes a value for an error message, briefly and on one line. */

const TEXT_LENGTH_MAX = 40;

/** Describes any value. Never throws. */
export function show(value: unknown): string {
  switch (typeof value) {
    case "string": {
      const shown = JSON.stringify(value.slice(0, TEXT_LENGTH_MAX));
      return value.length > TEXT_LENGTH_MAX ? `${shown}… (${value.length} characters)` : shown;
    }
    case "number":
    case "bigint":
    case "boolean":
      return String(value);
    case "undefined":
      return "nothing";
    case "object":
      if (value === null) return "nothing";
      if (value instanceof Uint8Array) return `${value.length} bytes`;
      return Array.isArray(value) ? `an array of ${value.length}` : "an object";
    default:
      return `a ${typeof value}`;
  }
}
