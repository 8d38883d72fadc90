import { isCounter, nextCounter } from "../core/counter.js";
import { formatDot, type Dot } from "../core/dot.js";
import { inspectAsText } from "../core/inspect.js";
import { isRecord, revive } from "../core/json.js";
import { nodeId, type NodeId } from "../core/node-id.js";
import {
  CausalBufferFullError,
  ConflictingMessageError,
  InvalidLimitError,
  MessageTooFarError,
  UnknownMemberError,
  UnsentMessageError,
} from "../errors.js";
import { entriesOf, fromEntries, VersionVector } from "../version-vector/version-vector.js";
import { CausalMessage, checkSender } from "./causal-message.js";
import { MessageQueue, type Waiting } from "./message-queue.js";

/** Options of a buffer. */
export interface CausalBufferOptions {
  /**
   * How many messages may wait for others; 100,000 by default. Messages that can be delivered at
   * once are always accepted.
   */
  readonly capacity?: number;
  /**
   * How many messages of one node may be missing before a message; 1,000,000 by default. A message
   * with a larger gap is probably forged, or this node started without the state that it needs.
   */
  readonly gapMax?: number;
  /** The nodes whose messages are accepted; by default all. */
  readonly members?: Iterable<NodeId | string>;
  /**
   * What was delivered and sent before; it belongs to the state that those messages made. May be
   * parsed JSON. Nothing by default.
   */
  readonly clock?: VersionVector;
}

/** Missing messages of one node: numbers `from` to `to`. */
export interface MissingMessages {
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
}

/**
 * Delivers broadcast messages in causal order: each after all messages that its sender had sent or
 * delivered before it.
 *
 * Each node has one. Messages may arrive in any order and more than once; one that arrives too
 * early waits. The transport sends messages, and requests again what `missing()` returns. A step
 * that throws changes nothing.
 *
 * A process that does not store its `clock` needs a new id each time it starts: under its old id it
 * counts from 1 again, and other nodes ignore its messages as duplicates.
 *
 * @see Birman, Schiper, Stephenson 1991, Lightweight Causal and Atomic Group Multicast, §5.1
 * @example
 * const [a, b, c] = ["a", "b", "c"].map((node) => new CausalBuffer(node));
 * const question = a.send("lunch?");
 * b.receive(question) //=> ["lunch?"]
 * const answer = b.send("yes");
 * c.receive(answer) //=> []
 * c.missing() //=> [{ node: "a", from: 1, to: 1 }]
 * c.receive(question) //=> ["lunch?", "yes"]
 */
export class CausalBuffer<M> {
  static {
    inspectAsText(CausalBuffer);
  }

  readonly node: NodeId;
  readonly capacity: number;
  readonly gapMax: number;
  private readonly members: ReadonlySet<NodeId> | undefined;
  private readonly delivered: Map<NodeId, number>;
  private readonly queue = new MessageQueue<M>();
  private current: VersionVector | undefined;
  private ids: readonly NodeId[] = [];

  /**
   * @throws {InvalidNodeIdError} when the node or a member is not a node id.
   * @throws {InvalidLimitError} when `capacity` or `gapMax` is not an integer from 1 to 2^53 - 1.
   */
  constructor(node: NodeId | string, options: CausalBufferOptions = {}) {
    const { members } = options;
    const clock = revive(VersionVector, options.clock ?? VersionVector.empty);
    this.node = nodeId(node);
    this.capacity = checkLimit("capacity", options.capacity ?? 100_000);
    this.gapMax = checkLimit("gapMax", options.gapMax ?? 1_000_000);
    if (members !== undefined) this.members = new Set([this.node, ...Array.from(members, nodeId)]);
    this.delivered = new Map(clock);
    this.current = clock;
  }

  /**
   * How many messages of each node were delivered, own ones included. O(n) after a change, else
   * O(1).
   */
  get clock(): VersionVector {
    return (this.current ??= this.snapshot());
  }

  /** How many messages wait for others. */
  get pending(): number {
    return this.queue.size;
  }

  /**
   * Stamps a message, for the transport to send to every other node. It counts as delivered here.
   * O(n).
   *
   * @throws {CounterOverflowError} when this node has sent 2^53 - 1 messages.
   * @example
   * new CausalBuffer("a").send("hello").toString() //=> "a:1 after {}"
   */
  send(payload: M): CausalMessage<M> {
    const counter = nextCounter(this.node, this.deliveredOf(this.node));
    this.setDelivered({ node: this.node, counter });
    return CausalMessage.of(this.node, this.clock, payload);
  }

  /**
   * Accepts a message, and returns the payloads that can be delivered, in causal order: none when
   * it waits or is a duplicate, several when others waited for it. O(|stamp|), and as much for each
   * that is delivered. The message may be parsed JSON; its payload is not converted.
   *
   * A rejected message changes nothing; it may be received again.
   *
   * @throws {InvalidMessageError} when it has no sender, or a stamp without the sender.
   * @throws {UnknownMemberError} when it comes from, or follows a message of, a node that is not a
   *   member.
   * @throws {UnsentMessageError} when it follows a message of this node that this node has not
   *   sent.
   * @throws {MessageTooFarError} when more than `gapMax` messages of a node are missing before it.
   * @throws {ConflictingMessageError} when another message with the same sender and number waits.
   * @throws {CausalBufferFullError} when it would have to wait and `capacity` messages wait
   *   already.
   */
  receive(message: CausalMessage<M>): M[] {
    if (isRecord(message) && isRecord(message.stamp)) {
      return this.receive(CausalMessage.fromJSON(message) as CausalMessage<M>);
    }
    const node = checkSender(message?.sender, message?.stamp);
    const dot = { node, counter: message.stamp.get(node) };
    if (dot.counter <= this.deliveredOf(node) || this.isHeld(dot, message)) return [];
    this.check(message);
    const waiting = { message, dot, entry: 0, awaited: dot };
    if (this.isDeliverable(waiting)) return this.deliver(waiting);
    if (this.queue.size >= this.capacity) throw new CausalBufferFullError(this.capacity);
    this.queue.add(waiting);
    return [];
  }

  /**
   * The messages that others wait for and that have not arrived, as ranges, by node. O(waiting ·
   * |stamp|), however large the gaps.
   */
  missing(): MissingMessages[] {
    const needed = new Map<NodeId, number>();
    for (const { message, dot } of this.queue.values()) {
      for (const [node, counter] of message.stamp) {
        const last = node === dot.node ? counter - 1 : counter;
        if (last > (needed.get(node) ?? this.deliveredOf(node))) needed.set(node, last);
      }
    }
    return [...needed.keys()].sort().flatMap((node) => this.gaps(node, needed.get(node) as number));
  }

  /** The messages that wait, by sender, then by number. */
  *held(): IterableIterator<CausalMessage<M>> {
    for (const { message } of this.queue.values()) yield message;
  }

  /**
   * Removes a message that waits, such as a forged one. The correct one may be received later.
   * O(1).
   *
   * @returns the message; `undefined` when none with this name waits.
   */
  discard(dot: Dot): CausalMessage<M> | undefined {
    const waiting = this.queue.get(dot);
    if (waiting !== undefined) this.queue.delete(waiting);
    return waiting?.message;
  }

  /** Text for people, such as `c {a: 1}, 2 waiting`. */
  toString(): string {
    return `${this.node} ${this.clock.toString()}, ${this.pending} waiting`;
  }

  private deliveredOf(node: NodeId): number {
    return this.delivered.get(node) ?? 0;
  }

  private setDelivered({ node, counter }: Dot): void {
    this.delivered.set(node, counter);
    this.current = undefined;
  }

  private snapshot(): VersionVector {
    const { delivered } = this;
    if (this.ids.length !== delivered.size) this.ids = [...delivered.keys()].sort();
    return fromEntries({
      ids: this.ids,
      values: this.ids.map((id) => delivered.get(id) as number),
    });
  }

  private isHeld(dot: Dot, message: CausalMessage<M>): boolean {
    const held = this.queue.get(dot);
    if (held === undefined) return false;
    if (held.message.stamp.equals(message.stamp)) return true;
    throw new ConflictingMessageError(formatDot(dot));
  }

  /** Rejects messages that can never be delivered, or must not be. */
  private check({ sender, stamp }: CausalMessage<M>): void {
    for (const [node, counter] of stamp) {
      if (this.members?.has(node) === false) throw new UnknownMemberError(node);
      const delivered = this.deliveredOf(node);
      if (node === this.node && counter > delivered) {
        throw new UnsentMessageError(node, counter, delivered);
      }
      const gap = counter - delivered - (node === sender ? 1 : 0);
      if (gap > this.gapMax) throw new MessageTooFarError(node, gap, this.gapMax);
    }
  }

  /**
   * The paper's rule. It continues at the entry where it failed before, and sets what to wait for
   * when it fails.
   */
  private isDeliverable(waiting: Waiting<M>): boolean {
    const { ids, values } = entriesOf(waiting.message.stamp);
    for (; waiting.entry < ids.length; waiting.entry++) {
      const node = ids[waiting.entry] as NodeId;
      const counter = values[waiting.entry] as number;
      const needed = node === waiting.dot.node ? counter - 1 : counter;
      if (this.deliveredOf(node) >= needed) continue;
      waiting.awaited = { node, counter: needed };
      return false;
    }
    return true;
  }

  /** Delivers a message, then those that waited for it, and so on. */
  private deliver(first: Waiting<M>): M[] {
    const payloads: M[] = [];
    const deliverable = [first];
    for (let i = 0; i < deliverable.length; i++) {
      const { dot, message } = deliverable[i] as Waiting<M>;
      this.setDelivered(dot);
      payloads.push(message.payload);
      for (const woken of this.queue.wake(dot)) {
        if (this.isDeliverable(woken)) {
          this.queue.delete(woken);
          deliverable.push(woken);
        } else {
          this.queue.await(woken);
        }
      }
    }
    return payloads;
  }

  /** The numbers up to `last` that were neither delivered nor wait. */
  private gaps(node: NodeId, last: number): MissingMessages[] {
    const gaps: MissingMessages[] = [];
    let from = this.deliveredOf(node) + 1;
    for (const counter of this.queue.countersOf(node)) {
      if (counter > last) break;
      if (counter > from) gaps.push({ node, from, to: counter - 1 });
      from = counter + 1;
    }
    if (from <= last) gaps.push({ node, from, to: last });
    return gaps;
  }
}

function checkLimit(name: string, value: unknown): number {
  if (!isCounter(value)) throw new InvalidLimitError(name, value);
  return value;
}
