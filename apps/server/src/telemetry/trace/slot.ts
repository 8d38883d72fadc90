/**
 * A place in the ring of events. It is used again and again.
 *
 * Each update is an event at each server. Its objects would stay in the ring just long enough to reach V8's old generation, and
 * that would be most of the garbage collector's work. So a slot copies the parts of these events into its own fields.
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { Happening } from "./happening.js";

export class Slot {
  /** What was known of others. Shared by all events between two frames. */
  known: VersionVector = VersionVector.empty;
  atMs = 0;
  /** The happening itself, or the kind of one whose parts are in the other fields. */
  #kept: Happening | "accepted" | "applied" = "applied";
  #key = "";
  #node = "" as NodeId;
  #counter = 0;
  #isDelete = false;
  /** The dot that it supersedes, if there is one. */
  #formerNode: NodeId | undefined;
  #formerCounter = 0;

  get happening(): Happening {
    const kind = this.#kept;
    if (typeof kind === "object") return kind;
    const [key, dot] = [this.#key, { node: this.#node, counter: this.#counter }];
    if (kind === "applied") return { kind, key, dot };
    const node = this.#formerNode;
    const supersedes = node === undefined ? [] : [{ node, counter: this.#formerCounter }];
    return { kind, key, dot, isDelete: this.#isDelete, supersedes };
  }

  set happening(happening: Happening) {
    if (happening.kind === "accepted" && happening.supersedes.length <= 1) {
      const [former] = happening.supersedes;
      this.#isDelete = happening.isDelete;
      this.#formerNode = former?.node;
      this.#formerCounter = former?.counter ?? 0;
    } else if (happening.kind !== "applied") {
      this.#kept = happening;
      return;
    }
    this.#kept = happening.kind;
    this.#key = happening.key;
    this.#node = happening.dot.node;
    this.#counter = happening.dot.counter;
  }
}
