import { nodeId } from "@vclock/clock";
import {
  CREDENTIALS_VERSION,
  encodeCredentials,
  encodeHello,
  PROTOCOL_VERSION,
} from "@vclock/protocol";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import {
  FrameFilter,
  type FrameFaults,
  type FrameTally,
  frameTally,
  NO_FRAME_FAULTS,
} from "./frames.js";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Frames with these texts. */
function stream(...texts: readonly string[]): Buffer {
  const frames = texts.map((text) => {
    const header = Buffer.alloc(4);
    header.writeUInt32BE(Buffer.byteLength(text));
    return Buffer.concat([header, Buffer.from(text)]);
  });
  return Buffer.concat(frames);
}

/** The text of a frame, which must be whole. */
function decodeFrame(frame: Uint8Array): string {
  const buffer = Buffer.from(frame);
  expect(buffer.readUInt32BE(0)).toBe(buffer.length - 4);
  return buffer.toString("utf8", 4);
}

interface Bench {
  readonly filter: FrameFilter;
  readonly out: string[];
  readonly tally: FrameTally;
  /** Ends all faults. */
  end(): void;
}

/** @param draws the random numbers, repeated; 0 hits every share, 0.99 none below 1 */
function bench(faults: Partial<FrameFaults>, draws: readonly number[] = [0]): Bench {
  const out: string[] = [];
  let drawn = 0;
  const random = { fraction: () => draws[drawn++ % draws.length] ?? 0 };
  const tally = frameTally();
  let current = { ...NO_FRAME_FAULTS, ...faults };
  const emit = (frame: Uint8Array): void => void out.push(decodeFrame(frame));
  const filter = new FrameFilter(emit, { random, tally }, () => current);
  // The first frame always passes.
  filter.push(stream("hello"), false);
  return { filter, out, tally, end: () => (current = NO_FRAME_FAULTS) };
}

describe("cutting", () => {
  test("frames are emitted whole, however they arrive", () => {
    const { filter, out } = bench({});
    const bytes = stream("one", "", "three", "x".repeat(70_000));
    for (const byte of bytes) filter.push(Uint8Array.of(byte), false);
    expect(out).toEqual(["hello", "one", "", "three", "x".repeat(70_000)]);
  });

  test("a chunk can have many frames, the last one incomplete", () => {
    const { filter, out } = bench({});
    const bytes = stream("one", "two", "three");
    filter.push(bytes.subarray(0, bytes.length - 2), false);
    expect(out).toEqual(["hello", "one", "two"]);
    filter.push(bytes.subarray(bytes.length - 2), false);
    expect(out.at(-1)).toBe("three");
  });

  test("lost frames vanish completely, even when they began before", () => {
    const { filter, out, tally } = bench({});
    const bytes = stream("one", "two");
    filter.push(bytes.subarray(0, 5), false);
    filter.push(bytes.subarray(5, 10), true);
    filter.push(bytes.subarray(10), false);
    expect(out).toEqual(["hello", "two"]);
    expect(tally.dropped).toBe(1);
  });

  test("a frame that is too large is an error", () => {
    const { filter } = bench({});
    expect(() => filter.push(Uint8Array.of(255, 255, 255, 255), false)).toThrow(/frame/i);
  });
});

describe("the hello always passes", () => {
  test("but no frame after it", () => {
    const { filter, out } = bench({ drop: 1, delayMs: 1_000 });
    filter.push(stream("lost"), false);
    expect(out).toEqual(["hello"]);
  });

  const nonce = Uint8Array.of(1);
  const version = CREDENTIALS_VERSION;
  const credentials = { type: "credentials", version } as const;
  const hello = { type: "hello", version: PROTOCOL_VERSION, cluster: "c" } as const;
  const clientHello = encodeHello({ ...hello, role: "client", agent: "a" });
  const server = { role: "server", name: "s1" } as const;
  const serverHello = encodeHello({ ...hello, ...server, node: nodeId("s1~x"), run: "r" });

  test.each<[string, Uint8Array[]]>([
    [
      "a client's credentials",
      [encodeCredentials({ ...credentials, role: "client", token: "t" }), clientHello],
    ],
    [
      "a server's credentials and proof",
      [
        encodeCredentials({ ...credentials, ...server, dialled: "s2", nonce }),
        encodeCredentials({ type: "proof", proofs: [nonce] }),
        serverHello,
      ],
    ],
    ["a challenge", [encodeCredentials({ type: "challenge", nonce, proofs: [] }), serverHello]],
  ])("with %s before it", (_, frames) => {
    const out: Uint8Array[] = [];
    const random = { fraction: () => 0 };
    const faults = { ...NO_FRAME_FAULTS, drop: 1 };
    const setup = { random, tally: frameTally() };
    const filter = new FrameFilter(
      (frame) => void out.push(frame),
      setup,
      () => faults,
    );
    filter.push(Buffer.concat([...frames, stream("lost")]), false);
    expect(Buffer.concat(out)).toEqual(Buffer.concat(frames));
  });
});

describe("faults", () => {
  test("drop: a frame vanishes, and its neighbours pass", () => {
    const { filter, out, tally } = bench({ drop: 0.5 }, [0.9, 0.1, 0.9]);
    filter.push(stream("one", "two", "three"), false);
    expect(out).toEqual(["hello", "one", "three"]);
    expect(tally.dropped).toBe(1);
  });

  test("double: a frame arrives again later", () => {
    // Doubled, and its copy half of `lateMs` later; the next one is not.
    const { filter, out, tally } = bench({ double: 0.6, lateMs: 100 }, [0.5, 0.5, 0.9]);
    filter.push(stream("one", "two"), false);
    expect(out).toEqual(["hello", "one", "two"]);
    vi.advanceTimersByTime(49);
    expect(out).toHaveLength(3);
    vi.advanceTimersByTime(2);
    expect(out).toEqual(["hello", "one", "two", "one"]);
    expect(tally.doubled).toBe(1);
  });

  test("swap: two frames change places", () => {
    const { filter, out, tally } = bench({ swap: 0.5 }, [0.1, 0.9]);
    filter.push(stream("one"), false);
    expect(out).toEqual(["hello"]);
    filter.push(stream("two", "three"), false);
    expect(out).toEqual(["hello", "two", "one", "three"]);
    expect(tally.swapped).toBe(1);
  });

  test("swap: the last frame does not wait for ever", () => {
    const { filter, out } = bench({ swap: 1 });
    filter.push(stream("last"), false);
    expect(out).toEqual(["hello"]);
    vi.advanceTimersByTime(200);
    expect(out).toEqual(["hello", "last"]);
  });

  test("late: the frames behind it arrive first", () => {
    const { filter, out } = bench({ late: 0.6, lateMs: 100 }, [0.5, 0.5, 0.9]);
    filter.push(stream("one", "two"), false);
    vi.advanceTimersByTime(60);
    expect(out).toEqual(["hello", "two", "one"]);
  });

  test("delay: all frames arrive later, in order", () => {
    const { filter, out, tally } = bench({ delayMs: 100 }, [0.9, 0.1]);
    filter.push(stream("slow", "fast"), false);
    expect(out).toEqual(["hello"]);
    vi.advanceTimersByTime(50);
    expect(out).toEqual(["hello"]);
    vi.advanceTimersByTime(50);
    expect(out).toEqual(["hello", "slow", "fast"]);
    expect(tally.delayed).toBe(2);
  });

  test("delay: when it ends, new frames still wait for delayed ones", () => {
    const { filter, out, end } = bench({ delayMs: 100 }, [0.9]);
    filter.push(stream("slow"), false);
    end();
    filter.push(stream("next"), false);
    expect(out).toEqual(["hello"]);
    vi.advanceTimersByTime(100);
    expect(out).toEqual(["hello", "slow", "next"]);
    filter.push(stream("at once"), false);
    expect(out.at(-1)).toBe("at once");
  });
});

describe("the end of a stream", () => {
  test("held frames are emitted before it", () => {
    const { filter, out } = bench({ delayMs: 100, double: 0.5, lateMs: 100 }, [0.4]);
    filter.push(stream("one"), false);
    filter.flush();
    expect(out).toEqual(["hello", "one", "one"]);
    vi.advanceTimersByTime(1_000);
    expect(out).toHaveLength(3);
  });

  test("held frames are discarded when the connection is reset", () => {
    const { filter, out } = bench({ delayMs: 100 }, [0.5]);
    filter.push(stream("one"), false);
    filter.close();
    vi.advanceTimersByTime(1_000);
    expect(out).toEqual(["hello"]);
  });
});

test("a filter with many held frames is full", () => {
  const { filter } = bench({ delayMs: 1_000 }, [0.9]);
  expect(filter.isFull).toBe(false);
  for (let sent = 0; sent < 5; sent += 1) filter.push(stream("x".repeat(1 << 20)), false);
  expect(filter.isFull).toBe(true);
  vi.advanceTimersByTime(1_000);
  expect(filter.isFull).toBe(false);
});
