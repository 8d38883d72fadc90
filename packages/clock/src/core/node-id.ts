import { utf8Length } from "../bytes/utf8.js";
import { InvalidNodeIdError } from "../errors.js";

/**
 * Identifies one incarnation of a data directory: the server's name and some random bits, such as
 * `s1~k3q9x7`.
 *
 * The brand says that the text was checked. Only `nodeId` and `isNodeId` make one.
 */
export type NodeId = string & { readonly __nodeId: true };

/** Longest node id, in bytes of UTF-8. */
export const NODE_ID_BYTES_MAX = 255;

/**
 * Checks a text and brands it.
 *
 * A node id is well-formed Unicode of 1 to 255 bytes in UTF-8, without control characters (U+0000
 * to U+001F, U+007F) and lone surrogates. It is not normalised: two spellings of one accented
 * letter are two ids. O(length), at most 256 steps.
 *
 * @throws {InvalidNodeIdError} with the broken rule in its message.
 * @example
 * nodeId("s1~k3q9x7") //=> "s1~k3q9x7"
 */
export function nodeId(text: string): NodeId {
  const fault = nodeIdFault(text);
  if (fault !== undefined) throw new InvalidNodeIdError(text, fault);
  return text as NodeId;
}

/**
 * Whether `nodeId` accepts the value.
 *
 * @example
 * isNodeId("s1\n") //=> false
 */
export function isNodeId(value: unknown): value is NodeId {
  return nodeIdFault(value) === undefined;
}

/**
 * Sorts node ids by UTF-16 code units, as `<` on strings, so that the order is the same on every
 * server. Negative, 0 or positive.
 *
 * @example
 * [nodeId("b"), nodeId("B"), nodeId("a")].sort(compareNodeIds) //=> ["B", "a", "b"]
 */
export function compareNodeIds(a: NodeId, b: NodeId): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

const TOO_LONG = `it is longer than ${NODE_ID_BYTES_MAX} bytes`;

/** Why the value is not a node id; `undefined` when it is one. */
function nodeIdFault(value: unknown): string | undefined {
  if (typeof value !== "string") return "it is not a string";
  if (value.length === 0) return "it is empty";
  // Every character has at least one byte: a long text is rejected before it is read.
  if (value.length > NODE_ID_BYTES_MAX) return TOO_LONG;
  if (hasControlCharacter(value)) return "it has a control character";
  const bytes = utf8Length(value);
  if (bytes < 0) return "it has a lone surrogate";
  return bytes > NODE_ID_BYTES_MAX ? TOO_LONG : undefined;
}

function hasControlCharacter(text: string): boolean {
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x20 || unit === 0x7f) return true;
  }
  return false;
}
