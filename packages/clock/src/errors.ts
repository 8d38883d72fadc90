/**
 * The errors of this package. All extend `ClockError` and have a stable `code`; those of decoders
 * also extend `InvalidBytesError`.
 *
 * @packageDocumentation
 */
import { show } from "./core/show.js";

/** Base class of the errors of this package. */
export abstract class ClockError extends Error {
  /** `"VC_CLOCK_…"`, stable across releases. */
  abstract readonly code: string;

  constructor(message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.name = new.target.name;
  }
}

/** The text is not a node id. The message says why. */
export class InvalidNodeIdError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_NODE_ID";

  constructor(value: unknown, reason: string) {
    super(`${show(value)} is not a node id: ${reason}.`);
  }
}

/**
 * The counter is not an integer from 1 to 2^53 - 1. For a node without events, leave the entry out.
 */
export class InvalidCounterError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_COUNTER";

  constructor(value: unknown) {
    super(`${show(value)} is not a counter: expected an integer from 1 to 2^53 - 1.`);
  }
}

/** The node has had 2^53 - 1 events. Give it a new id. */
export class CounterOverflowError extends ClockError {
  readonly code = "VC_CLOCK_COUNTER_OVERFLOW";

  constructor(readonly node: string) {
    super(`The counter of ${show(node)} has reached 2^53 - 1. Give the node a new id.`);
  }
}

/** A node id is repeated. */
export class DuplicateNodeIdError extends ClockError {
  readonly code = "VC_CLOCK_DUPLICATE_NODE_ID";

  constructor(readonly node: string) {
    super(`${show(node)} has more than one entry.`);
  }
}

/** The text has not the form `<node id>:<counter>`. */
export class InvalidDotError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_DOT";

  constructor(value: unknown, options?: { readonly cause?: unknown }) {
    super(`${show(value)} is not a dot: expected "<node id>:<counter>".`, options);
  }
}

/** The JSON value has another shape than the result of `toJSON`. */
export class InvalidJsonError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_JSON";

  constructor(value: unknown, expected: string) {
    super(`Expected ${expected}, found ${show(value)}.`);
  }
}

/** Base class of the errors of decoders. */
export abstract class InvalidBytesError extends ClockError {
  constructor(
    message: string,
    /** Where decoding stopped, in bytes from the start. */
    readonly offset: number,
    options?: { readonly cause?: unknown },
  ) {
    super(`${message} (at byte ${offset})`, options);
  }
}

/** The bytes end before the value does. */
export class TruncatedBytesError extends InvalidBytesError {
  readonly code = "VC_CLOCK_BYTES_TRUNCATED";

  constructor(offset: number) {
    super("The bytes end before the value does", offset);
  }
}

/** The bytes continue after the value. */
export class TrailingBytesError extends InvalidBytesError {
  readonly code = "VC_CLOCK_BYTES_TRAILING";

  constructor(offset: number, count: number) {
    super(`${count} bytes after the end of the value`, offset);
  }
}

/** The first byte names another type, or a format that this release does not know. */
export class UnknownFormatError extends InvalidBytesError {
  readonly code = "VC_CLOCK_BYTES_UNKNOWN_FORMAT";

  constructor(offset: number, found: number, expected: number) {
    super(`Expected format byte 0x${hex(expected)}, found 0x${hex(found)}`, offset);
  }
}

/**
 * The value is not encoded as the encoder does it: it is unsorted, repeated, padded or not in
 * normal form.
 */
export class NonCanonicalBytesError extends InvalidBytesError {
  readonly code = "VC_CLOCK_BYTES_NON_CANONICAL";

  constructor(offset: number, what: string) {
    super(`Not the canonical encoding: ${what}`, offset);
  }
}

/** The bytes contain an invalid node id, counter or value. `cause` says which rule it breaks. */
export class MalformedBytesError extends InvalidBytesError {
  readonly code = "VC_CLOCK_BYTES_MALFORMED";

  constructor(offset: number, what: string, options?: { readonly cause?: unknown }) {
    super(what, offset, options);
  }
}

/** What is wrong with a token: the `reason` of an `InvalidTokenError`. */
export type TokenFault =
  | "prefix"
  | "version"
  | "too-long"
  | "alphabet"
  | "truncated"
  | "checksum"
  | "content";

/** The text is not a context token, or was changed. Read the key again to get a new token. */
export class InvalidTokenError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_TOKEN";

  constructor(
    readonly reason: TokenFault,
    detail: string,
    options?: { readonly cause?: unknown },
  ) {
    super(`Invalid context token: ${detail}.`, options);
  }
}

/** The context has too many entries for a token. Send it as bytes. */
export class TokenTooLongError extends ClockError {
  readonly code = "VC_CLOCK_TOKEN_TOO_LONG";

  constructor(length: number, lengthMax: number) {
    super(`The context makes a token of ${length} characters; at most ${lengthMax} are allowed.`);
  }
}

/** The value is not a logical or physical time. The message says which was expected. */
export class InvalidTimeError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_TIME";

  constructor(value: unknown, expected: string) {
    super(`Expected ${expected}, found ${show(value)}.`);
  }
}

/**
 * The time is the greatest possible one and cannot advance. Reject stamps from far ahead, which
 * cause this.
 */
export class TimeOverflowError extends ClockError {
  readonly code = "VC_CLOCK_TIME_OVERFLOW";

  constructor(time: number) {
    super(
      `The time has reached ${time} and cannot advance. Restart from a time that no faulty peer has set.`,
    );
  }
}

/** More than 65,536 events in one millisecond of a hybrid logical clock. */
export class LogicalOverflowError extends ClockError {
  readonly code = "VC_CLOCK_LOGICAL_OVERFLOW";

  constructor(readonly physicalMs: number) {
    super(
      `The logical part has reached 65535 at ${physicalMs} ms. ` +
        `Wait until the wall clock has passed that, or set \`overflow: "carry"\`.`,
    );
  }
}

/**
 * A hybrid logical clock would run further ahead of the wall clock than allowed. Nothing was
 * changed.
 */
export class ClockDriftError extends ClockError {
  readonly code = "VC_CLOCK_DRIFT";

  constructor(
    /** How far ahead of the wall clock, in milliseconds. */
    readonly driftMs: number,
    readonly driftMsMax: number,
  ) {
    super(
      `The stamp is ${driftMs} ms ahead of the wall clock; at most ${driftMsMax} ms are allowed. ` +
        `Reject the message, and compare the wall clocks of both nodes.`,
    );
  }
}

/** The range is not of two counters, the smaller first. */
export class InvalidRangeError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_RANGE";

  constructor(from: unknown, to: unknown) {
    super(
      `${show(from)} to ${show(to)} is not a range: expected two integers from 1 to 2^53 - 1, the smaller first.`,
    );
  }
}

/**
 * The bitmap is not an integer from 0, or reaches past counter 2^53 - 1. Pass bitmaps above 2^53 -
 * 1 as bigint.
 */
export class InvalidBitmapError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_BITMAP";

  constructor(value: unknown) {
    super(
      `${show(value)} is not a bitmap: expected a bigint or a safe integer from 0, with no event past 2^53 - 1.`,
    );
  }
}

/** The dot of a version is in its past: an event cannot happen before itself. */
export class DotInPastError extends ClockError {
  readonly code = "VC_CLOCK_DOT_IN_PAST";

  constructor(node: string, counter: number) {
    super(`The dot ${show(`${node}:${counter}`)} is in its own past.`);
  }
}

/** A node has more values than events. Each value needs its own event. */
export class TooManyValuesError extends ClockError {
  readonly code = "VC_CLOCK_TOO_MANY_VALUES";

  constructor(node: string, values: number, counter: number) {
    super(`${show(node)} has ${values} values but only ${counter} events.`);
  }
}

/** An anonymous interval tree clock cannot count events. Use a clock from `fork`. */
export class AnonymousClockError extends ClockError {
  readonly code = "VC_CLOCK_ANONYMOUS";

  constructor() {
    super("An anonymous clock cannot count events. Use a clock from `fork`.");
  }
}

/**
 * Two interval tree clocks own a common part: one was used again after a fork, a join or a copy.
 */
export class OverlappingIdsError extends ClockError {
  readonly code = "VC_CLOCK_OVERLAPPING_IDS";

  constructor() {
    super(
      "Both clocks own a common part of the interval: one was used again after a fork, a join or a copy. " +
        "To learn its events only, join its `peek()`.",
    );
  }
}

/** The text or nested array is not an interval tree clock. The message says why. */
export class InvalidIntervalTreeError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_INTERVAL_TREE";

  constructor(reason: string) {
    super(`Not an interval tree clock: ${reason}.`);
  }
}

/**
 * An id or event tree would be deeper than `TREE_DEPTH_MAX`. Join clocks that are not needed any
 * more.
 */
export class TreeTooDeepError extends ClockError {
  readonly code = "VC_CLOCK_TREE_TOO_DEEP";

  constructor(readonly depthMax: number) {
    super(`The tree is deeper than ${depthMax} levels. Join clocks that are not needed any more.`);
  }
}

/** The value is not a causal message. Nothing was changed. */
export class InvalidMessageError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_MESSAGE";

  constructor(reason: string, options?: { readonly cause?: unknown }) {
    super(`Not a causal message: ${reason}.`, options);
  }
}

/**
 * The message comes from, or follows a message of, a node that is not a member. Nothing was
 * changed.
 */
export class UnknownMemberError extends ClockError {
  readonly code = "VC_CLOCK_UNKNOWN_MEMBER";

  constructor(readonly node: string) {
    super(
      `${show(node)} is not a member. Add it to the \`members\` of the buffer, or reject the message.`,
    );
  }
}

/** The message follows a message of this node that it has not sent. Nothing was changed. */
export class UnsentMessageError extends ClockError {
  readonly code = "VC_CLOCK_UNSENT_MESSAGE";

  constructor(
    readonly node: string,
    readonly counter: number,
    readonly sent: number,
  ) {
    super(
      `The message follows message ${counter} of ${show(node)}, which has sent only ${sent}. ` +
        "Its state is older than the messages it has sent, or another node uses its id.",
    );
  }
}

/** More messages are missing before the message than allowed. Nothing was changed. */
export class MessageTooFarError extends ClockError {
  readonly code = "VC_CLOCK_MESSAGE_TOO_FAR";

  constructor(
    readonly node: string,
    /** How many messages of the node are missing. */
    readonly gap: number,
    readonly gapMax: number,
  ) {
    super(
      `${gap} messages of ${show(node)} are missing before the message; at most ${gapMax} are allowed. ` +
        "Start from the state and `clock` of an up-to-date member, or raise `gapMax`.",
    );
  }
}

/** Another message with the same sender and number, but another stamp, waits. It is kept. */
export class ConflictingMessageError extends ClockError {
  readonly code = "VC_CLOCK_CONFLICTING_MESSAGE";

  constructor(readonly dot: string) {
    super(
      `Another message with the name ${show(dot)} waits. Two nodes use the same id, or one message is forged.`,
    );
  }
}

/**
 * The message would have to wait, and the buffer is full. Nothing was changed; receive it again
 * later.
 */
export class CausalBufferFullError extends ClockError {
  readonly code = "VC_CLOCK_BUFFER_FULL";

  constructor(readonly capacity: number) {
    super(
      `${capacity} messages wait for others, and the buffer is full. ` +
        "Request the messages that `missing()` returns, then receive this one again.",
    );
  }
}

/** The value of an option is not an integer in its range. */
export class InvalidLimitError extends ClockError {
  readonly code = "VC_CLOCK_INVALID_LIMIT";

  constructor(name: string, value: unknown) {
    super(`${name} is ${show(value)}: expected an integer from 1 to 2^53 - 1.`);
  }
}

function hex(byte: number): string {
  return byte.toString(16).padStart(2, "0");
}
