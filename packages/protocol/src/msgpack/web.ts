/** What `#msgpack` is in browsers and at the edge, where size counts more than speed. `node.ts` describes the exports. */
import { unpackValue } from "../values/unpack-value.js";
import type * as Node from "./node.js";
import type { Plain } from "./plain.js";

export {
  writeAny as writeFrame,
  writeAny as writePlain,
  writeAny as writeValue,
} from "./write-any.js";

export const readShort: typeof Node.readShort = () => undefined;

export const readPlain: typeof Node.readPlain = (bytes) => withNumbers(unpackValue(bytes));

/** Scans accept only integers that a number holds exactly. */
function withNumbers(value: unknown): Plain {
  if (Array.isArray(value)) return value.map(withNumbers);
  return typeof value === "bigint" ? Number(value) : (value as Plain);
}
