/**
 * Writes with a writer: decides whether one was applied before, and makes its receipt.
 *
 * @see SPEC.md R-17
 */
import { CausalContext, type Dot, dotsEqual, type VersionVector } from "@vclock/clock";
import { ENTRY_CHANGES_MAX, type Receipt, type Value, type Writer } from "@vclock/protocol";
import {
  Fingerprint,
  receiptsOf,
  receiptValue,
  valueKeepingTtl,
  type WriteRequest,
} from "@vclock/protocol/internal";
import type { Container } from "../state/container.js";
import type { Core } from "../state/core.js";
import { allows, whyNot } from "../state/format-limit.js";
import { readable } from "../state/salvage.js";
import { view } from "../values/view.js";
import { batchedIncrements, DELETION, isIncrement } from "./changes-of.js";
import type { Coordinated, Excess } from "./outcome.js";
import { unhidden } from "./replies/shown.js";
import { type Author, withStamp } from "./stamping.js";
import { contextOf, stored } from "./stored.js";

const DAY_MS = 24 * 60 * 60 * 1_000;
const DEVICE_TTL_MS = 90 * DAY_MS;
/** The most receipts under one key that a writer may leave unhandled. */
const UNHANDLED_MAX = 64;

/** The write was applied before. */
export interface Repeat {
  readonly receipt: Receipt;
  /**
   * Whether a clock covers all receipts with its number. The reply waits until enough disks have
   * them.
   */
  readonly isIn: (clock: VersionVector) => boolean;
}

/** The write is new. This is the receipt to store after its changes. */
export interface NewReceipt {
  readonly key: string;
  readonly before: Container;
  /** Exactly the receipts that it supersedes. */
  readonly context: CausalContext;
  /**
   * @param distances for each change, how many dots it comes before the receipt; 0 for one without
   *   a dot
   */
  readonly value: (distances: readonly number[]) => Value;
}

/** Decides by the receipts under a key, on disk or not. @throws StoreReadError */
export function decide(
  core: Core,
  key: string,
  request: WriteRequest,
  writer: Writer,
  author: Author,
): Repeat | NewReceipt | Excess {
  const { number, handled } = writer;
  const fault = faultOfWriter(request, writer);
  if (fault !== undefined) return { code: "bad-request", message: fault };
  const before = readable(core.state.container(key));
  const receipts = receiptsIn(core, before);
  const fingerprint = fingerprintOf(request);
  const used = useOf(receipts, number, fingerprint);
  if (used !== undefined) return used;
  if (!allows(core.formatLimit, "receipts")) {
    const message = whyNot(core.formatLimit, "receipts", "requests with an id");
    return { code: "bad-request", detail: "no-receipts", message };
  }
  const superseded = receipts.filter(({ dot }) => handled?.covers(dot));
  if (receipts.length - superseded.length >= UNHANDLED_MAX) {
    const message = `the writer has ${UNHANDLED_MAX} receipts that it has not handled, the most allowed`;
    return { code: "too-many-siblings", message };
  }
  const ttlMs = handled === undefined ? DAY_MS : DEVICE_TTL_MS;
  const value = (distances: readonly number[]): Value => {
    // A device deletes duplicates by these dots. The version of an increment has others in it.
    const increments = batchedIncrements(request);
    const named = distances.map((distance, at) => (increments.has(at) ? 0 : distance));
    const plain = receiptValue(number, fingerprint, isIncrement(request) ? [0] : named);
    const expiring = stored(core, plain, ttlMs);
    // The stamp charges the receipt to its sender, whoever the request names as authors.
    const sender = { ...author, named: undefined };
    return sender.user === undefined ? expiring : withStamp(core, expiring, [], [], sender);
  };
  return { key, before, context: contextOf(superseded), value };
}

/**
 * Like {@link decide}, for a key that takes no more receipts.
 *
 * @returns `undefined` if the write is new to this key
 */
export function findRepeat(
  core: Core,
  key: string,
  request: WriteRequest,
  { number }: Writer,
): Repeat | Excess | undefined {
  const receipts = receiptsIn(core, readable(core.state.container(key)));
  return receipts.length === 0 ? undefined : useOf(receipts, number, fingerprintOf(request));
}

function receiptsIn(core: Core, container: Container): Receipt[] {
  return receiptsOf(view(unhidden(core, container), 0));
}

/** @returns `undefined` if the writer has not used this number or a later one */
function useOf(
  receipts: readonly Receipt[],
  number: number,
  fingerprint: number,
): Repeat | Excess | undefined {
  const duplicates = receipts.filter((each) => each.number === number);
  const receipt = duplicates.find((each) => each.print === fingerprint);
  if (receipt !== undefined)
    return { receipt, isIn: (clock) => duplicates.every(({ dot }) => clock.covers(dot)) };
  if (receipts.every((each) => each.number < number)) return undefined;
  const message = "the id was already used for a different request: give each its own id";
  return { code: "bad-request", detail: "id-reused", message };
}

/** The receipt with this dot in the container of a receipt key. */
export function receiptAt(container: Container, dot: Dot | undefined): Receipt | undefined {
  const versions = container.filter((version) => dot !== undefined && dotsEqual(version.dot, dot));
  return receiptsOf(view(versions, 0))[0];
}

/**
 * The outcome of a repeat: the dots of the first time, and what its keys have on disk now.
 * @throws StoreReadError
 */
export function repeated({ state }: Core, request: WriteRequest, receipt: Receipt): Coordinated {
  const outcomeOf = (
    { key, context = CausalContext.empty }: Pick<WriteRequest, "key" | "context">,
    dot: Dot | undefined,
  ): Coordinated & { readonly key: string } => {
    const container = state.durableContainer(key);
    return { key, dot, container, context: dot === undefined ? context : context.add(dot) };
  };
  const first = outcomeOf(request, receipt.dots[0]);
  // The version of an increment may have been merged into another. So the receipt's dot stands for
  // it.
  if (isIncrement(request))
    return { ...first, dot: receipt.dot, context: contextOf(first.container), receipt };
  const others = (request.others ?? []).map((each, at) => outcomeOf(each, receipt.dots[at + 1]));
  return { ...first, group: { first: first.dot, others }, receipt };
}

/** A hash of what a request writes. Stored in receipts, so it never changes. */
export function fingerprintOf(request: WriteRequest): number {
  const { value: own, add } = request.type === "update" ? request : DELETION;
  const fingerprint = new Fingerprint();
  const changes = [{ key: request.key, value: add ? undefined : own }, ...(request.others ?? [])];
  for (const { key, value: sent } of changes) {
    const value = sent && (valueKeepingTtl(sent) ?? sent);
    fingerprint.add([key, add?.amount, value?.tag, value?.bytes.length], value?.bytes);
  }
  return fingerprint.value;
}

function faultOfWriter({ others = [] }: WriteRequest, { agesMs }: Writer): string | undefined {
  const changes = 1 + others.length;
  // In a site, the receipt is one of the changes of the entry.
  if (changes >= ENTRY_CHANGES_MAX)
    return `a request with an id can change at most ${ENTRY_CHANGES_MAX - 1} keys`;
  if (agesMs !== undefined && agesMs.length !== changes)
    return `the writer has ${agesMs.length} ages for ${changes} changes`;
  return undefined;
}
