/**
 * What `#msgpack` is in browsers and at the edge, where size counts more than speed. `node.ts`
 * describes the exports.
 */
import type * as Node from "./node.js";

export { readAny as readPlain } from "./read-any.js";
export {
  writeAny as writeFrame,
  writeAny as writePlain,
  writeAny as writeValue,
} from "./write-any.js";

export const readShort: typeof Node.readShort = () => undefined;
