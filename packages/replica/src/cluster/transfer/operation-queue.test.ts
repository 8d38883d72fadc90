import { nodeId, VersionVector } from "@vclock/clock";
import { describe, expect, it } from "vitest";
import { DEFAULT_TUNING } from "../../config.js";
import { valueOf } from "../../../test/support/values.js";
import type { CausalOperation } from "../../state/apply-operation.js";
import { OperationQueue } from "./operation-queue.js";

const a = nodeId("a~1");
const b = nodeId("b~1");

function operation(counter: number, deps: Record<string, number>, value = "v"): CausalOperation {
  return {
    key: "k",
    dot: { node: a, counter },
    value: valueOf(value),
    supersedes: [],
    deps: VersionVector.of(deps),
    run: "run",
  };
}

describe("the queue", () => {
  it("gives out an operation when its turn has come and what it depends on is there", () => {
    const queue = new OperationQueue(DEFAULT_TUNING);
    queue.hold(operation(2, { [a]: 1, [b]: 1 }));
    expect(queue.takeReady(VersionVector.of({ [b]: 1 }))).toBeUndefined();
    expect(queue.takeReady(VersionVector.of({ [a]: 1 }))).toBeUndefined();
    expect(queue.takeReady(VersionVector.of({ [a]: 1, [b]: 1 }))?.dot.counter).toBe(2);
    expect(queue.size).toBe(0);
  });

  it("takes no more than it has room for, by number and by bytes", () => {
    const few = new OperationQueue({ ...DEFAULT_TUNING, waitingOperationsMax: 2 });
    expect([2, 3, 4].map((counter) => few.hold(operation(counter, {})))).toEqual([
      true,
      true,
      false,
    ]);
    const small = new OperationQueue({ ...DEFAULT_TUNING, waitingOperationBytesMax: 1_000 });
    expect(small.hold(operation(2, {}, "x".repeat(900)))).toBe(false);
    expect(small.hold(operation(2, {}))).toBe(true);
  });

  it("holds an operation that comes twice once", () => {
    const queue = new OperationQueue(DEFAULT_TUNING);
    queue.hold(operation(2, {}));
    expect(queue.hold(operation(2, {}))).toBe(true);
    expect(queue.size).toBe(1);
  });

  it("gives back room for what is covered or dropped", () => {
    const queue = new OperationQueue({ ...DEFAULT_TUNING, waitingOperationsMax: 2 });
    queue.hold(operation(2, {}));
    queue.hold(operation(3, {}));
    queue.dropCovered(VersionVector.of({ [a]: 2 }));
    expect(queue.size).toBe(1);
    expect(queue.hold(operation(4, {}))).toBe(true);
    queue.dropNode(a);
    expect(queue.size).toBe(0);
  });

  it("counts the bytes of what it holds, and no others, when it was emptied too", () => {
    const bytes = 900;
    const queue = new OperationQueue({ ...DEFAULT_TUNING, waitingOperationBytesMax: 2 * bytes });
    const large = (counter: number): boolean =>
      queue.hold(operation(counter, {}, "x".repeat(bytes - 300)));
    for (let counter = 2; counter < 20; counter += 4) {
      expect([large(counter), large(counter + 1), large(counter + 2)]).toEqual([true, true, false]);
      queue.takeReady(VersionVector.of({ [a]: counter - 1 }));
      expect([large(counter + 2), large(counter + 3)]).toEqual([true, false]);
      queue.clear();
      expect(queue.size).toBe(0);
    }
  });

  it("tells whose operations it holds", () => {
    const queue = new OperationQueue(DEFAULT_TUNING);
    expect(queue.nodes()).toEqual([]);
    queue.hold(operation(2, {}));
    expect(queue.nodes()).toEqual([a]);
    queue.dropNode(b);
    expect(queue.nodes()).toEqual([a]);
    queue.dropNode(a);
    expect(queue.nodes()).toEqual([]);
  });
});
