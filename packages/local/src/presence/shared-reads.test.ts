import { nodeId, VersionVector } from "@vclock/clock";
import type { ChangesRequest } from "@vclock/protocol";
import { expect, it, vi } from "vitest";
import { FailureError, type RequestChannel, type RequestOptions } from "../foundation/index.js";
import { SharedReads } from "./shared-reads.js";

const node = nodeId("n");
const at = (counter: number) => VersionVector.empty.with(node, counter);
const EMPTY = { changes: [], next: at(9), clock: at(9) };

function start(answer: (request: ChangesRequest, options: RequestOptions) => Promise<object>) {
  const request = vi.fn<typeof answer>(answer);
  const after = (_: number, call: () => void) => {
    queueMicrotask(call);
    return () => {};
  };
  const reads = new SharedReads({ user: "ann", after, session: at(1) }, {
    request,
  } as unknown as RequestChannel);
  const read = (prefix: string, since = at(1), { signal } = new AbortController()) =>
    reads.read({ prefix, since, session: since, signal, isListing: false, isAlone: false });
  return { read, calls: request.mock.calls };
}

it("gives each space the changes beyond its own position", async () => {
  const [ofA, ofB] = ["a/1", "b/1"].map((key, more) => {
    return { key, versions: [{ dot: { node, counter: 3 + more } }] };
  });
  const { read, calls } = start(async () => ({ ...EMPTY, changes: [ofA, ofB], next: at(4) }));
  const [a, b] = await Promise.all([read("a/", at(5)), read("b/", at(2))]);
  expect(calls.map(([{ since }]) => since?.get(node))).toEqual([2]);
  expect([a.changes, a.next.get(node)]).toEqual([[], 5]);
  expect([b.changes, b.next.get(node)]).toEqual([[ofB], 4]);
});

it("finds a denied space with few requests", async () => {
  const { read, calls } = start(async ({ prefix, device }) => {
    if (prefix !== "20/" && !device?.prefixes.includes("20/")) return EMPTY;
    throw new FailureError({ code: "VC_NOT_ALLOWED", detail: "no-permission", message: "" });
  });
  const all = await Promise.allSettled(Array.from({ length: 100 }, (_, n) => read(`${n}/`)));
  expect(all.flatMap(({ status }, n) => (status === "rejected" ? [n] : []))).toEqual([20]);
  expect(calls).toHaveLength(2 + 8 + 8);
});

it("cancels a request only when no space needs it", async () => {
  const { read, calls } = start(() => new Promise(() => {}));
  const callers = [new AbortController(), new AbortController()];
  const reads = callers.map((caller, n) => read(`${n}/`, at(1), caller));
  await vi.waitFor(() => expect(calls).toHaveLength(1));
  for (const [n, caller] of callers.entries()) {
    caller.abort();
    await expect(reads[n]).rejects.toMatchObject({ code: "VC_ABORTED" });
    expect(calls[0]?.[1].signal?.aborted).toBe(n === 1);
  }
});
