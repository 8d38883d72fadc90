import type { VersionVector } from "@vclock/clock";
import type { HistoryOperation } from "@vclock/checker";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { ServerAddress } from "./address.js";
import { Conversation, type Listener } from "./conversation.js";
import type { HistoryFile } from "./history-file.js";

/** The most keys to remember for the final reads, and the most characters in them. */
const KEYS_MAX = 1_000_000;
const KEY_CHARACTERS_MAX = 64 << 20;

export interface Counts {
  operations: number;
  failed: number;
  unknown: number;
  connections: number;
  /** Connections of which operations are missing. */
  lost: number;
}

/** Proxies in front of all servers, which write one history. */
export class Recorder {
  readonly counts: Counts = { operations: 0, failed: 0, unknown: 0, connections: 0, lost: 0 };
  /** The keys that were used, up to a limit. */
  readonly keys = new Set<string>();
  /** The cluster that clients connect to. */
  cluster: string | undefined;
  /** Why operations are missing. */
  lostReason: string | undefined;
  /** Whether a server has answered. */
  hasAnswer = false;
  /** The clock that all servers have in the end. Reads that show it are final. */
  agreed: VersionVector | undefined;
  #keyCharacters = 0;
  readonly #file: HistoryFile;
  readonly #proxies: TcpLink[] = [];
  readonly #startMs = performance.now();

  constructor(file: HistoryFile) {
    this.#file = file;
  }

  /** Starts the proxies. @returns their addresses as a value for `VC_SERVERS` */
  async open(servers: readonly ServerAddress[]): Promise<string> {
    const listener: Listener = {
      connected: (cluster) => (this.cluster ??= cluster),
      answered: () => (this.hasAnswer = true),
      operations: (operations) => operations.forEach((operation) => this.#add(operation)),
      lost: (reason) => {
        this.counts.lost += 1;
        this.lostReason ??= reason;
      },
    };
    for (const server of servers) {
      const proxy = await TcpLink.open(server, (emit) => {
        this.counts.connections += 1;
        const session = `c${this.counts.connections}`;
        return new Conversation(session, listener, () => this.now()).filters(emit);
      });
      this.#proxies.push(proxy);
    }
    return servers
      .map(({ name, named }, index) => `${named ? `${name}=` : ""}${this.addresses[index] ?? ""}`)
      .join(",");
  }

  /** The proxies' addresses. */
  get addresses(): readonly string[] {
    return this.#proxies.map(({ address }) => address);
  }

  /** Milliseconds since the start, to the microsecond. */
  now(): number {
    return Math.round((performance.now() - this.#startMs) * 1_000) / 1_000;
  }

  /** Closes the proxies. Pending requests get no answer. */
  async close(): Promise<void> {
    await Promise.all(this.#proxies.splice(0).map((proxy) => proxy.close()));
  }

  #add(given: HistoryOperation): void {
    const isFinal = given.operation === "read" && this.agreed && given.clock?.equals(this.agreed);
    const operation = isFinal ? { ...given, final: true } : given;
    this.counts.operations += 1;
    if (operation.outcome !== "ok") this.counts[operation.outcome] += 1;
    this.#touch(operation.key);
    this.#file.append(operation);
  }

  #touch(key: string): void {
    if (this.keys.size >= KEYS_MAX || this.#keyCharacters >= KEY_CHARACTERS_MAX) return;
    if (this.keys.has(key)) return;
    this.keys.add(key);
    this.#keyCharacters += key.length;
  }
}
