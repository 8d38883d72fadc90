/**
 * Keeps a device's own values out of the replies on its connection. `echo-restorer.ts` is the other
 * end.
 *
 * @see SPEC.md R-21
 */
import type { Dot, NodeId } from "@vclock/clock";
import { JOIN, spaceKeyOf } from "../base/space-key.js";
import type {
  ChangedKey,
  ChangesReply,
  ClientReply,
  OwnRun,
  Receipt,
  Writer,
} from "../messages/client-messages.js";
import type { WriteRequest } from "../messages/client-requests.js";
import type { Value, Version } from "../messages/value.js";
import { stubOf } from "./abridge.js";
import { changesOfPush, PUSHES_KEPT, printOfOwn, shortReceipt } from "./echo.js";

/** Limits the memory of a connection. Most pushes need one span. */
const SPANS_MAX = 256;

/** A change, by the number of its push and its position there. */
type Place = Pick<OwnRun, "number" | "index">;

/** Successive changes of a push, which have got successive dots. */
interface Span extends Place {
  /** Counts the acknowledged pushes. */
  readonly turn: number;
  readonly node: NodeId;
  readonly counter: number;
  count: number;
}

interface Flight {
  readonly id: number;
  readonly writer: Writer;
  readonly values: ReadonlyMap<string, { index: number; value: Value | undefined }>;
  /** Bob pushes the secret of a link, and the server stores his role, under another key. */
  readonly isRewritten: boolean;
}

export class EchoFilter {
  /** The push without a reply. Its dots are not known, so its values are compared. */
  #flight: Flight | undefined;
  #spans: Span[] = [];
  #turns = 0;

  /** @param request has `isKept` */
  arrived(request: WriteRequest): void {
    const values = changesOfPush(request).map(
      ({ key, value }, index) => [key, { index, value }] as const,
    );
    const { id, writer } = request;
    const isRewritten = spaceKeyOf(request.key)?.path === JOIN;
    this.#flight = writer && { id, writer, values: new Map(values), isRewritten };
  }

  /** The reply to send. Call it for each reply of the connection, in their order. */
  shorten(reply: ClientReply): ClientReply {
    if (reply.type === "changesReply") return this.#withoutOwn(reply);
    const flight = this.#flight;
    if (reply.id !== flight?.id) return reply;
    this.#flight = undefined;
    if (reply.type !== "writeReply" || reply.receipt === undefined) return reply;
    this.#remember(flight, reply.receipt);
    return { ...reply, others: [], receipt: shortReceipt(reply.receipt) };
  }

  #remember({ writer, isRewritten }: Flight, { number, dots }: Receipt): void {
    const { handled } = writer;
    const turn = ++this.#turns;
    const spans = this.#spans.filter(
      (span) => span.turn > turn - PUSHES_KEPT && handled?.cut.covers(span) !== true,
    );
    for (const [index, dot] of dots.entries()) {
      if (dot === undefined || isRewritten) continue;
      const last = spans.at(-1);
      const isNext = last?.turn === turn && last.index + last.count === index;
      if (isNext && last.counter + last.count === dot.counter) last.count++;
      else spans.push({ turn, number, index, node: dot.node, counter: dot.counter, count: 1 });
    }
    this.#spans = spans.slice(-SPANS_MAX);
  }

  #withoutOwn(reply: ChangesReply): ChangesReply {
    const merged = new Set(reply.merged?.map(([key]) => key));
    const changes: ChangedKey[] = [];
    const own: ChangedKey[] = [];
    const runs: OwnRun[] = [];
    for (const change of reply.changes) {
      const { key, versions } = change;
      const version = versions.length === 1 && !merged.has(key) ? versions[0] : undefined;
      const place = version && (this.#inFlight(key, version) ?? this.#acknowledged(version));
      if (version === undefined || place === undefined) {
        changes.push(change);
      } else {
        own.push(change);
        addTo(runs, place, version);
      }
    }
    const receipts = reply.receipts?.map(shortReceipt);
    if (own.length > 0)
      return { ...reply, changes, receipts, own: { runs, print: printOfOwn(own) } };
    // Replies that stay the same object can share their encoding.
    return receipts?.length ? { ...reply, receipts } : reply;
  }

  #inFlight(key: string, { value }: Version): Place | undefined {
    const sent = this.#flight?.values.get(key);
    if (this.#flight === undefined || sent?.value === undefined) return undefined;
    const { tag, bytes } = sent.value;
    const isSame =
      tag === value.tag &&
      bytes.length === value.bytes.length &&
      bytes.every((byte, at) => byte === value.bytes[at]);
    return isSame ? { number: this.#flight.writer.number, index: sent.index } : undefined;
  }

  #acknowledged({ dot, value }: Version): Place | undefined {
    const span = this.#spans.findLast((each) => isInSpan(dot, each));
    if (span === undefined || stubOf(value) !== undefined) return undefined;
    return { number: span.number, index: span.index + dot.counter - span.counter };
  }
}

function isInSpan({ node, counter }: Dot, span: Span): boolean {
  return counter >= span.counter && counter < span.counter + span.count && node === span.node;
}

/** Extends the last run by a version, or starts a new one. */
function addTo(runs: OwnRun[], { number, index }: Place, version: Version): void {
  const { dot, ttlMs, writtenAtMs, user } = version;
  const last = runs.at(-1);
  const isNext =
    last?.number === number &&
    last.index + last.count === index &&
    last.dot.node === dot.node &&
    last.dot.counter + last.count === dot.counter;
  if (isNext && last.writtenAtMs === writtenAtMs && last.user === user && last.ttlMs === ttlMs)
    runs[runs.length - 1] = { ...last, count: last.count + 1 };
  else runs.push({ number, index, count: 1, dot, ttlMs, writtenAtMs, user });
}
