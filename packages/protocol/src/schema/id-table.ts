/**
 * Recently seen node ids. A cluster has few, and every message repeats them: this table checks each
 * once, and keeps one string of it however often it is decoded.
 */
import { isNodeId, type NodeId } from "@vclock/clock";

/** A bounded set of checked node ids. */
export class IdTable {
  private readonly known = new Map<unknown, NodeId>();

  constructor(private readonly idsMax: number) {}

  get size(): number {
    return this.known.size;
  }

  /**
   * Returns the value as a node id, or `undefined` if it is not one. O(1) for an id in the table,
   * else O(length).
   */
  find(value: unknown): NodeId | undefined {
    const known = this.known.get(value);
    if (known !== undefined) return known;
    if (!isNodeId(value)) return undefined;
    // Cleared all at once, so that a peer sending endless new ids costs CPU but never memory.
    if (this.known.size === this.idsMax) this.known.clear();
    this.known.set(value, value);
    return value;
  }
}
