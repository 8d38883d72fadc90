/**
 * Everything that can go wrong between the two ends of a connection, one class each.
 *
 * All classes extend `ProtocolError` and have a stable `code`. Faults in the msgpack below a
 * message also extend `StructureError`. After an error from a `FrameDecoder` or a `decode…`
 * function, close the connection: the other end is faulty, hostile, or not a vclock program.
 */
import { KEY_BYTES_MAX, PROSE_BYTES_MAX } from "./limits.js";
import type { Refusal } from "../messages/hello.js";
import { show } from "./show.js";
import { truncateToBytes } from "./utf8.js";

/** The base of this package's errors. */
export abstract class ProtocolError extends Error {
  /** Stable across releases: `"VC_…"`. */
  abstract readonly code: string;

  constructor(message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.name = new.target.name;
  }
}

/**
 * A frame's header announces more bytes than allowed. Close the connection: the next frame cannot
 * be found.
 */
export class FrameTooLargeError extends ProtocolError {
  readonly code = "VC_FRAME_TOO_LARGE";

  constructor(
    /** The size that the header announces, or that the message would have. */
    readonly frameBytes: number,
    readonly frameBytesMax: number,
  ) {
    super(`Frame too large: ${frameBytes} bytes. The limit here is ${frameBytesMax}.`);
  }
}

/** The base of faults in msgpack, whatever the message. */
export abstract class StructureError extends ProtocolError {
  constructor(
    message: string,
    /** The position of the fault, in bytes from the start. */
    readonly offset: number,
    options?: { readonly cause?: unknown },
  ) {
    super(`${message} (at byte ${offset})`, options);
  }
}

/** The bytes end too early, or announce more than could follow. */
export class TruncatedError extends StructureError {
  readonly code = "VC_STRUCTURE_TRUNCATED";

  constructor(offset: number) {
    super("The bytes end too early", offset);
  }
}

/** Bytes are left over after a complete value. */
export class TrailingBytesError extends StructureError {
  readonly code = "VC_STRUCTURE_TRAILING";

  constructor(offset: number, count: number) {
    super(`${count} bytes follow the end of the value`, offset);
  }
}

/**
 * A type that is not allowed at this position: an extension, a map, the byte 0xc1, or an array
 * where the message has none.
 */
export class ForbiddenTypeError extends StructureError {
  readonly code = "VC_STRUCTURE_FORBIDDEN_TYPE";

  constructor(offset: number, what: string) {
    super(`${what} is not allowed`, offset);
  }
}

/** Arrays nested deeper than allowed. */
export class TooDeepError extends StructureError {
  readonly code = "VC_STRUCTURE_TOO_DEEP";

  constructor(offset: number, depthMax: number) {
    super(`Nested deeper than ${depthMax}`, offset);
  }
}

/** More values in total than allowed. */
export class TooManyItemsError extends StructureError {
  readonly code = "VC_STRUCTURE_TOO_MANY_ITEMS";

  constructor(offset: number, itemsMax: number) {
    super(`More than ${itemsMax} values`, offset);
  }
}

/** A string that is not UTF-8. */
export class InvalidUtf8Error extends StructureError {
  readonly code = "VC_STRUCTURE_INVALID_UTF8";

  constructor(offset: number) {
    super("Invalid UTF-8", offset);
  }
}

/** An integer beyond ±(2^53 - 1), which a JavaScript number cannot hold exactly. */
export class UnsafeIntegerError extends StructureError {
  readonly code = "VC_STRUCTURE_UNSAFE_INTEGER";

  constructor(offset: number) {
    super("Integer beyond ±(2^53 - 1)", offset);
  }
}

/** Unscanned bytes that cannot be decoded. `cause` is the decoder's error. */
export class UndecodableError extends StructureError {
  readonly code = "VC_STRUCTURE_UNDECODABLE";

  constructor(cause: unknown) {
    super("Invalid msgpack", 0, { cause });
  }
}

/** A field of a message has the wrong type or value. */
export class ShapeError extends ProtocolError {
  readonly code = "VC_SHAPE";
  /** Private, because loggers write out public properties and this may be a whole value. */
  readonly #found: unknown;

  constructor(
    /** The message's `type`, or the kind of message that was expected. */
    readonly messageType: string,
    /** The field's path, such as `"versions[3].dot.counter"`; empty for the message itself. */
    readonly field: string,
    readonly expected: string,
    found: unknown,
    options?: { readonly cause?: unknown },
  ) {
    const where = field === "" ? messageType : `${messageType}.${field}`;
    super(`${where}: expected ${expected}, found ${show(found)}.`, options);
    this.#found = found;
  }

  /** The value that the field had instead. */
  get found(): unknown {
    return this.#found;
  }
}

/** An unknown message code, or one that is not allowed in this direction. */
export class UnknownMessageError extends ProtocolError {
  readonly code = "VC_UNKNOWN_MESSAGE";
  /** The code, if it is a number. */
  readonly messageCode: number | undefined;

  constructor(
    /** What was expected: `"client request"`. */
    readonly expected: string,
    messageCode: unknown,
  ) {
    super(
      messageCode === undefined
        ? `A ${expected} must start with an integer code.`
        : `Unknown code ${show(messageCode)} for a ${expected}.`,
    );
    this.messageCode = typeof messageCode === "number" ? messageCode : undefined;
  }
}

/**
 * The other end uses another version of the protocol. An accepting server answers with `refusal`
 * and closes.
 */
export class UnsupportedVersionError extends ProtocolError {
  readonly code = "VC_UNSUPPORTED_VERSION";
  readonly refusal: Refusal;

  constructor(
    readonly version: number,
    readonly supported: number,
  ) {
    const message = `Protocol version ${version} is not supported. This program uses version ${supported}.`;
    super(message);
    this.refusal = { type: "refusal", code: "version", message };
  }
}

/** The other end answered a hello with a refusal. */
export class HelloRejectedError extends ProtocolError {
  readonly code = "VC_HELLO_REJECTED";

  constructor(readonly refusal: Refusal) {
    super(`Refused (${refusal.code}): ${truncateToBytes(refusal.message, PROSE_BYTES_MAX)}`);
  }
}

/** Not a valid key. The message says why. */
export class InvalidKeyError extends ProtocolError {
  readonly code = "VC_INVALID_KEY";

  constructor(key: unknown, reason: string) {
    super(`Invalid key ${show(key)}: ${reason}. A key has 1 to ${KEY_BYTES_MAX} bytes of UTF-8.`);
  }
}
