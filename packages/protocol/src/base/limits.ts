/** The limits of the wire format. A message beyond one is rejected, whoever sent it. */

const KIB = 1024;
const MIB = 1024 * KIB;

/** The size of the length before each frame's body: one unsigned integer, big-endian. */
export const FRAME_HEADER_BYTES = 4;

/**
 * The longest frame body before a hello is accepted, which bounds the memory that unknown clients
 * can take.
 */
export const HELLO_FRAME_BYTES_MAX: number = 16 * KIB;

/** The longest frame body from a server to a client: all versions of a key, or a page of keys. */
export const REPLY_FRAME_BYTES_MAX: number = 128 * MIB;

/** The most that all sections of a compressed reply expand to, and the most keys in them. */
export const INFLATED_BYTES_MAX: number = 4 * MIB;
export const COMPRESSED_KEYS_MAX = 65_536;

/**
 * The longest frame body between servers. High enough that a large container never stops
 * replication.
 */
export const PEER_FRAME_BYTES_MAX: number = 128 * MIB;

/** The default for the longest value: 1 MiB of text or bytes, and msgpack's header. */
export const VALUE_BYTES_MAX: number = 1 * MIB + 16;

/** The longest key, in bytes of UTF-8. The shortest has 1. */
export const KEY_BYTES_MAX = 1024;

/**
 * The space in a request for everything but key and value: context, session clock, small fields.
 */
export const REQUEST_SLACK_BYTES: number = 256 * KIB;

/** The longest name of a server or a cluster, in bytes of UTF-8. */
export const NAME_BYTES_MAX = 255;

/** The longest boot id, in bytes of UTF-8. */
export const RUN_BYTES_MAX = 255;

/** The longest token of a user that servers of all releases accept, in bytes of UTF-8. */
export const TOKEN_BYTES_MAX = 1024;

/**
 * The longest token of a user. Entra's JWTs with 200 groups need about 12 KiB. A token must fit
 * into a frame before the hello, and into the 16 KiB of an HTTP request's headers.
 */
export const JWT_BYTES_MAX: number = 14 * KIB;

/** The longest id of an increment to a counter, in bytes of UTF-8. */
export const ADDITION_ID_BYTES_MAX = 64;

/** The longest id of a writer, in bytes of UTF-8. */
export const WRITER_ID_BYTES_MAX = 255;

/** The most prefixes that a device follows beside the first. */
export const DEVICE_PREFIXES_MAX = 255;

/** The same, at servers without the capability `devices`. */
export const FEW_PREFIXES_MAX = 15;

/** The longest text for people: a refusal, an error, an agent. Encoding shortens longer ones. */
export const PROSE_BYTES_MAX: number = 4 * KIB;

/** The longest timeout of a request, in milliseconds: the most that a timer can hold. */
export const TIMEOUT_MS_MAX: number = 2 ** 31 - 1;

/** The longest TTL, in milliseconds: about 100 years. */
export const TTL_MS_MAX: number = 36_525 * 24 * 60 * 60 * 1000;

/** The longest page of keys that a request may ask for. Servers may send shorter ones. */
export const PAGE_KEYS_MAX: number = 2 ** 31 - 1;

/**
 * The longest frame body that a server accepts from a client after its hello. About 1.25 MiB by
 * default.
 *
 * @param valueBytesMax the server's limit for one value
 * @example
 * requestFrameBytesMax() //=> 1311744
 */
export function requestFrameBytesMax(valueBytesMax: number = VALUE_BYTES_MAX): number {
  return valueBytesMax + KEY_BYTES_MAX + REQUEST_SLACK_BYTES;
}

/** The most entries of a stamp: boot ids of servers that one server can know of. */
export const STAMP_ENTRIES_MAX = 64;

/** The most events that a `trace` request may ask for, and a reply may list. */
export const TRACE_EVENTS_MAX = 10_000;

/** The most changes in one entry of a site's log: each has a dot, and an entry has this many. */
export const ENTRY_CHANGES_MAX = 1_000;

/** What `scanStructure` accepts. */
export interface ScanLimits {
  /** The deepest nesting of arrays and maps that are not empty; 0 allows none. At most 1,024. */
  readonly depthMax: number;
  /** The most scalars, arrays and maps in total, a map's keys included. */
  readonly itemsMax: number;
  /** Whether maps are allowed. Messages and stored records have none. */
  readonly maps: boolean;
  /**
   * Whether the timestamp extension (type -1) is allowed. Messages and stored records have none.
   */
  readonly timestamps: boolean;
}

/** For a hello and its answer. Wide enough to read, and then refuse, those of later versions. */
export const HELLO_SCAN: ScanLimits = { depthMax: 8, itemsMax: 1024, maps: true, timestamps: true };

/** For requests: the largest context that fits a token has fewer than 64 Ki numbers. */
export const REQUEST_SCAN: ScanLimits = {
  depthMax: 6,
  itemsMax: 2 ** 17,
  maps: false,
  timestamps: false,
};

/** For replies and for messages between servers: millions of entries at most. */
export const SERVER_SCAN: ScanLimits = {
  depthMax: 8,
  itemsMax: 2 ** 22,
  maps: false,
  timestamps: false,
};

/** For records from a store. */
export const RECORD_SCAN: ScanLimits = {
  depthMax: 16,
  itemsMax: 2 ** 24,
  maps: false,
  timestamps: false,
};
