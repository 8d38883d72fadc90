/** When a comparison ends a pull, and which digests count for it. @see SPEC.md D-5, D-10 */
import { nodeId, VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { digestOf } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import { RULES } from "../../rules/index.js";
import type { Answer, Asked, Connection } from "../network/connection.js";
import type { Connector } from "../network/connector.js";
import type { Core } from "../network/core.js";
import { MessageSizer } from "../network/message-sizer.js";
import { Stream } from "../machine/stream.js";
import { firstMeta, type Meta } from "../meta.js";
import { State } from "../state.js";
import { type PageRequest, Pull } from "./pull.js";

const node = nodeId("s1~a");
const { empty } = VersionVector;
const upTo = (counter: number): VersionVector => VersionVector.of([[node, counter]]);
const NO_VERSIONS = digestOf([], empty, empty);

function replyAt(counter: number, fields: Partial<ChangesReply> = {}): ChangesReply {
  const clocks = { next: upTo(counter), clock: upTo(counter), floor: empty };
  return { type: "changesReply", id: 1, changes: [], server: "s1", ...clocks, ...fields };
}

function pullOfEmptyCopy(): Pull {
  const meta = { ...firstMeta("device"), copied: ["a/"], clock: upTo(3), runs: ["old"] };
  return new Pull({ state: new State(meta, RULES) }, ["a/"]);
}

describe("a comparison at a server that has moved on", () => {
  function comparing(): Pull {
    const pull = pullOfEmptyCopy();
    pull.take(replyAt(5), "new", 0);
    return pull;
  }

  it("ends the pull if no page differs", () => {
    const pull = comparing();
    expect(pull.isComplete).toBe(false);
    pull.take(replyAt(9, { digest: NO_VERSIONS }), "new", 0);
    expect(pull.isComplete).toBe(true);
    expect(pull.since).toEqual(upTo(5));
  });

  it("is followed by changes if a page has differed", () => {
    const pull = comparing();
    pull.take(replyAt(9, { digest: NO_VERSIONS + 1 }), "new", 0);
    pull.take(replyAt(9), "new", 0);
    expect(pull.isComplete).toBe(false);
    expect(pull.page(1, false).since).toEqual(upTo(5));
  });

  it("is followed by changes if a newer cut was required meanwhile", () => {
    const pull = comparing();
    pull.require(upTo(7));
    pull.take(replyAt(9, { digest: NO_VERSIONS }), "new", 0);
    expect(pull.isComplete).toBe(false);
  });

  it("is followed by changes if it has brought a newer receipt", () => {
    const pull = comparing();
    const receipts = [{ number: 1, print: 0, dot: { node, counter: 8 }, dots: [] }];
    pull.take(replyAt(9, { digest: NO_VERSIONS, receipts }), "new", 0);
    expect(pull.isComplete).toBe(false);
  });

  it("starts over at yet another boot id", () => {
    const pull = comparing();
    pull.take(replyAt(9, { digest: NO_VERSIONS }), "newer", 0);
    pull.take(replyAt(9), "newer", 0);
    expect(pull.page(1, false)).toMatchObject({ since: empty, wantsDigest: true });
  });
});

it.each([
  [["b/"], "old", ["b/", "b/1/"]],
  [["b/"], "new", ["a/", "b/", "b/1/"]],
  [undefined, "old", ["a/", "b/", "b/1/"]],
])("after a gap in %j, at the %s boot id, a pull compares %j", (gaps, run, compared) => {
  const copied = ["a/", "b/", "b/1/"];
  const meta = { ...firstMeta("device"), copied, clock: upTo(3), runs: ["old"] };
  const pull = new Pull({ state: new State(meta, RULES) }, copied);
  pull.take(replyAt(5, { floor: upTo(4), gaps }), run, 0);
  const [prefix, ...prefixes] = compared;
  expect(pull.page(1, false)).toMatchObject({ wantsDigest: true, prefix, device: { prefixes } });
  pull.take(replyAt(5, { digest: NO_VERSIONS }), run, 0);
  expect([pull.isComplete, pull.prefixes]).toEqual([true, copied]);
});

describe("a download", () => {
  const cut = { ...firstMeta("device"), copied: ["a/"], clock: upTo(3), runs: ["old"] };

  /** A complete download at the clock 5, and the pull that joins it to a cut that has moved on. */
  function joining(later: Partial<Meta>): Pull {
    const state = new State(cut, RULES);
    const download = new Pull({ state }, ["b/"]);
    download.take(replyAt(5), "old", 0);
    state.meta = { ...cut, ...later };
    const pull = new Pull({ state }, ["a/", "b/"]);
    pull.join(download);
    return pull;
  }

  it("joins an older cut with one request", () => {
    const pull = joining({ clock: upTo(4) });
    expect(pull.page(1, false)).toMatchObject({ since: upTo(4), device: { prefixes: ["b/"] } });
    pull.take(replyAt(6), "old", 0);
    expect(pull.isComplete).toBe(true);
  });

  it("first catches up with a newer cut", () => {
    const page = joining({ clock: upTo(7) }).page(1, false);
    expect(page).toMatchObject({ prefix: "b/", since: upTo(5), session: upTo(7) });
  });

  it("is compared if the cut has met a new boot id meanwhile", () => {
    const pull = joining({ runs: ["old", "new"] });
    pull.take(replyAt(6), "new", 0);
    expect(pull.page(1, false)).toMatchObject({ wantsDigest: true, device: { prefixes: ["b/"] } });
  });

  it("outlasts an install, but not a loss", () => {
    const download = new Pull({ state: new State(cut, RULES) }, ["b/"]);
    const later = [
      { cuts: 9, clock: upTo(9) },
      { resets: 1 },
      { forks: [{ serial: 2, safe: empty }] },
    ];
    const areOver = later.map((fields) => download.isOfOtherHistory({ ...cut, ...fields }));
    expect(areOver).toEqual([false, true, true]);
  });
});

it.each([
  [4, "disconnected"],
  [5, "reply"],
])("digests that left before the changes up to 5, and have the clock %i: %s", (counter, type) => {
  const request = pullOfEmptyCopy().firstDigests("new", 1) as PageRequest;
  const reply = replyAt(counter, { digest: NO_VERSIONS });
  const asked: Asked<ChangesReply>[] = [];
  const core = { nowMs: 0, now: { nowMs: 0 }, effects: [] } as unknown as Core;
  const stream = new Stream(core, request, {
    connector: { ask: (_: unknown, each: never) => asked.push(each) } as unknown as Connector,
    connection: { hasStreams: true, parts: { count: 1 } } as Connection,
    sizer: new MessageSizer(1 << 20),
  });
  asked[0]?.done({ type: "reply", reply, tookMs: 0, bytes: 1 });
  stream.require(upTo(5));
  const answers: Answer<ChangesReply>[] = [];
  stream.take((answer) => answers.push(answer));
  expect(answers).toMatchObject([{ type }]);
});
