/** Replies in an order that the simulator's sites cannot make. @see SPEC.md D-5, D-10 */
import { nodeId, VersionVector } from "@vclock/clock";
import {
  type ChangedKey,
  type ClientReply,
  encodeClientReply,
  FRAME_HEADER_BYTES,
  type ServerHello,
} from "@vclock/protocol";
import { DEVICES, STREAMS, unpackViews } from "@vclock/protocol/internal";
import { expect, it } from "vitest";
import { RULES } from "../../rules/index.js";
import { firstMeta } from "../meta.js";
import { StateChanges, State } from "../state.js";
import type { Input } from "../network/io.js";
import { Machine } from "./machine.js";

const KEY = "a/1";
const NOW = { clock: "tab", nowMs: 0, wallMs: 1_000_000 };
const node = nodeId("w1~a");
const upTo = (counter: number): VersionVector => VersionVector.of([[node, counter]]);

/** A device at a worker of a site. Its steps are stored at once. */
function deviceAtSite(capabilities: readonly string[]) {
  const prefixes = ["a/"];
  const copy = { followed: prefixes, copied: prefixes, runs: ["run"] };
  const state = new State({ ...firstMeta("device"), ...copy }, RULES);
  const limits = { timeoutMs: 5_000, valueBytesMax: 1_000, pullBytesMax: 1_000_000 };
  const app = { servers: 1, canSignIn: false, resends: false, openedAt: undefined };
  const machine = new Machine({ ...limits, ...app, random: () => 0.5 }, { state });
  const parts = { count: 2, first: 0 };
  const hello = { name: "w1", run: "run", parts, capabilities } as ServerHello;
  let lastId = 0;
  const input = (given: Input): void => {
    for (const effect of machine.step(NOW, given).effects) {
      if (effect.type === "askToken") input({ type: "token" });
      if (effect.type === "dial") input({ type: "opened", hello });
      if (effect.type === "send") lastId = Math.max(lastId, idOf(effect.frame));
      if (effect.type !== "store") continue;
      const delta = new StateChanges(state);
      const result = effect.step(delta);
      state.apply(delta);
      input({ type: "stored", id: effect.id, outcome: { result } });
    }
  };
  const receive = (reply: ClientReply): void =>
    input({ type: "received", bodies: [encodeClientReply(reply).subarray(FRAME_HEADER_BYTES)] });
  input({ type: "tick" });
  return { state, input, receive, lastId: () => lastId };
}

function idOf(frame: Uint8Array): number {
  return (unpackViews(frame.subarray(FRAME_HEADER_BYTES)) as number[])[1] as number;
}

/** A complete reply, in which the key has the version with this counter. */
function changesAt(id: number, clock: number, counter: number): ClientReply {
  const value = { tag: 0, bytes: Uint8Array.of(counter) };
  const versions = [{ dot: { node, counter }, value, ttlMs: undefined }];
  const changes: ChangedKey[] = [{ key: KEY, versions }];
  const clocks = { next: upTo(clock), clock: upTo(clock), floor: VersionVector.empty };
  const forDevice = { receipts: [], timeMs: NOW.wallMs };
  return { type: "changesReply", id, changes, server: "w1", ...clocks, ...forDevice };
}

it.each([{ more: [STREAMS] }, { more: [] }])(
  "a watch does not take back a key that a pull had newer than its clock: $more",
  ({ more }) => {
    const { state, input, receive, lastId } = deviceAtSite(["receipts", DEVICES, ...more]);
    const shown = (): number[] => state.row(KEY).versions.map(({ dot }) => dot.counter);
    receive(changesAt(lastId(), 1, 1));
    const watch = lastId();
    input({ type: "wait", id: 1, prefixes: [] });
    const read = { versions: [], clock: upTo(2), server: "w1", answered: [], unreachable: [] };
    receive({ type: "readReply", id: lastId(), ...read });
    const pull = lastId();
    receive(changesAt(watch, 2, 2));
    // The worker with the key has moved on, and another one has not.
    receive(changesAt(pull, 2, 3));
    expect(state.meta).toMatchObject({ resets: 0, lostCount: 0 });
    expect(shown()).toEqual([3]);
    receive(changesAt(lastId(), 4, 4));
    expect(shown()).toEqual([4]);
  },
);
