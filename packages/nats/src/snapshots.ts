/**
 * Copies of workers' stores, in an object store of NATS.
 *
 * Each range of parts has two slots. A new copy replaces the older one, so that the newest can be
 * loaded meanwhile.
 */
import { Readable } from "node:stream";
import { type NodeId, VersionVector } from "@vclock/clock";
import { Objm, type ObjectInfo, type ObjectStore } from "@nats-io/obj";
import { type Attempts, repeat } from "./attempts.js";
import type { Nats } from "./connection.js";
import { SnapshotGoneError } from "./errors.js";
import { BUCKET, type Range } from "./names.js";
import { reaches, Reader, STALL_MS } from "./reader.js";

/** A copy of a worker's store. */
export interface Snapshot extends Range {
  readonly id: string;
  /**
   * When it was complete, in milliseconds since 1970 by this machine's clock. 0 if wrong clocks
   * have dated it in the future.
   */
  readonly savedMs: number;
  readonly bytes: number;
  /** The store had at least this clock. Logs are not trimmed while a snapshot has none. */
  readonly clock?: VersionVector | undefined;
  /** If the store went on without entries that were lost: its clock before that. */
  readonly skippedFrom?: VersionVector | undefined;
  /** Its clock after that, if this is not `clock`. */
  readonly skippedTo?: VersionVector | undefined;
}

/** The description of a copy, and when NATS stored it, by this machine's clock. */
type Stored = ObjectInfo & { readonly storedMs: number };

const STREAM = `OBJ_${BUCKET}`;
/** Pieces of a copy that were never completed are deleted after this time. */
const ABANDONED_MS = 24 * 60 * 60 * 1000;
/** Clocks that differ by less than this count as equal. */
export const SKEW_MS = 60_000;
export const PLACES = 2;
/** Pieces of 128 KiB that wait in memory. */
const PIECES_MAX = 64;

export class Snapshots {
  readonly #nats: Nats;
  readonly #site: NodeId;
  readonly #attempt: Attempts;

  /** @internal */
  constructor(nats: Nats, site: NodeId, attempt: Attempts = repeat) {
    this.#attempt = attempt;
    this.#nats = nats;
    this.#site = site;
  }

  /** Saves a copy of a store that has some parts. If it fails, earlier copies are still there. */
  save({ first, last }: Range, pieces: AsyncIterable<Uint8Array>): Promise<void>;
  /** Saves a copy together with its clock. The logs are trimmed only if snapshots have clocks. */
  save(
    what: Omit<Snapshot, "id" | "savedMs" | "bytes">,
    pieces: AsyncIterable<Uint8Array>,
  ): Promise<void>;
  async save(what: Partial<Snapshot>, pieces: AsyncIterable<Uint8Array>): Promise<void> {
    const { first, last, clock, skippedFrom, skippedTo } = what;
    const store = await this.#store();
    const saved = await this.list();
    const names = Array.from({ length: PLACES }, (_, at) => `${this.#site}/${first}-${last}/${at}`);
    // The newest come first.
    const age = (name: string): number => saved.findIndex(({ id }) => id === name);
    const name =
      names.find((each) => age(each) === -1) ?? names.toSorted((a, b) => age(b) - age(a))[0];
    const description = JSON.stringify(
      [clock, skippedFrom, skippedTo].map((each) => each && Array.from(each)),
    );
    const stream = Readable.toWeb(Readable.from(pieces)) as ReadableStream<Uint8Array>;
    await store.put({ name: name as string, description }, stream);
    await this.#clean(store);
  }

  /** The copies that there are, the newest first: by the order in NATS, not by any clock. */
  async list(): Promise<Snapshot[]> {
    const { infos, subjects } = await this.#attempt(() => this.#contents());
    // Leaves out snapshots without pieces. The NATS client deletes the pieces if it misses the
    // acknowledgement of the description, which NATS may still have stored.
    const whole = infos.filter((info) => info.chunks === 0 || subjects.has(piecesOf(info)));
    return whole.flatMap((info) => this.#parse(info)).toReversed();
  }

  /**
   * Reads a copy.
   *
   * @throws {SnapshotGoneError} if it was replaced, even meanwhile
   */
  async *load(id: string): AsyncGenerator<Uint8Array, void> {
    const store = await this.#store();
    const info = await this.#attempt(() => store.info(id));
    if (info === null || info.deleted) throw new SnapshotGoneError(`there is no snapshot ${id}`);
    const pieces: Uint8Array[] = [];
    let isOver = false;
    let wake: () => void = () => undefined;
    const end = (): void => {
      isOver = true;
      wake();
    };
    const take = ({ data }: { readonly data: Uint8Array }): void => {
      if (pieces.push(data) >= PIECES_MAX) reader.pause(true);
      wake();
    };
    const reader = await Reader.open({
      nats: this.#nats,
      stream: STREAM,
      filters: [piecesOf(info)],
      take,
      failed: end,
    });
    // The description of a copy comes after its pieces.
    void reader.reach(info.revision).then(end);
    try {
      for (let left = info.chunks; left > 0; left--) {
        while (pieces.length === 0) {
          if (isOver) throw new SnapshotGoneError(`the snapshot ${id} was replaced`);
          await new Promise<void>((resolve) => (wake = resolve));
        }
        yield pieces.shift() as Uint8Array;
        if (pieces.length === 0) reader.pause(false);
      }
    } finally {
      reader.close();
    }
  }

  /** Deletes all snapshots of the site. @internal */
  async clear(): Promise<void> {
    const store = await this.#store();
    for (const { id } of await this.list()) await this.#attempt(() => store.delete(id));
  }

  #store(): Promise<ObjectStore> {
    return this.#attempt(() => new Objm(this.#nats.client).open(BUCKET));
  }

  /**
   * The objects, the oldest first, and the subjects of pieces. It reads the stream itself, because
   * the NATS client's `list` may come from a lagging server, and fails if full servers elect no
   * leader.
   */
  async #contents(): Promise<{ infos: Stored[]; subjects: Set<string>; lastMs: number }> {
    const subjects_filter = piecesOf({ nuid: ">" });
    const { state, ts } = await this.#nats.manager.streams.info(STREAM, { subjects_filter });
    const skewMs = ts ? Date.parse(ts) - Date.now() : 0;
    const infos = new Map<string, Stored>();
    const reader = await Reader.open({
      nats: this.#nats,
      stream: STREAM,
      filters: [`$O.${BUCKET}.M.>`],
      take: ({ subject, data, timeMs }) => {
        const info = JSON.parse(Buffer.from(data).toString()) as ObjectInfo;
        infos.delete(subject);
        infos.set(subject, { ...info, storedMs: timeMs - skewMs });
      },
      failed: () => undefined,
    });
    const isComplete = await reaches(reader, state.last_seq, STALL_MS);
    reader.close();
    if (!isComplete) throw new Error(`a server of ${STREAM} lags behind`);
    const subjects = new Set(Object.keys(state.subjects ?? {}));
    const live = [...infos.values()].filter(({ deleted }) => !deleted);
    return { infos: live, subjects, lastMs: Date.parse(state.last_ts) };
  }

  #parse(info: Stored): Snapshot[] {
    const { name, size, description } = info;
    const [site, range = ""] = name.split("/");
    if (site !== this.#site) return [];
    const [first = 0, last = 0] = range.split("-").map(Number);
    const clocks = JSON.parse(description || "[]") as ([NodeId, number][] | null)[];
    const [clock, skippedFrom, skippedTo] = clocks.map((each) =>
      each ? VersionVector.of(each) : undefined,
    );
    const savedMs = savedMsOf(info);
    return [{ id: name, first, last, savedMs, bytes: size, clock, skippedFrom, skippedTo }];
  }

  /**
   * Deletes copies all of whose parts have newer ones, and pieces that workers have left when they
   * were killed.
   */
  async #clean(store: ObjectStore): Promise<void> {
    const newer = new Map<number, number>();
    for (const { id, first, last } of await this.list()) {
      const parts = Array.from({ length: last - first + 1 }, (_, at) => first + at);
      if (parts.every((part) => (newer.get(part) ?? 0) >= PLACES)) await store.delete(id);
      for (const part of parts) newer.set(part, (newer.get(part) ?? 0) + 1);
    }
    const { streams } = this.#nats.manager;
    const { infos, subjects, lastMs } = await this.#attempt(() => this.#contents());
    // Takes the earlier of two clocks, so that one fast clock cannot delete the pieces of a copy
    // that another worker is saving.
    const nowMs = Math.min(Date.now(), lastMs);
    for (const info of infos) subjects.delete(piecesOf(info));
    for (const subject of subjects) {
      const last = await streams.getMessage(STREAM, { last_by_subj: subject });
      const isOld = last !== null && nowMs - last.time.getTime() > ABANDONED_MS;
      if (isOld) await streams.purge(STREAM, { filter: subject });
    }
  }
}

/** `mtime` is by the clock of the worker that saved the copy, so NATS must confirm it. */
function savedMsOf({ mtime, storedMs }: Stored): number {
  const claimedMs = Date.parse(mtime);
  const savedMs = Math.abs(claimedMs - storedMs) < SKEW_MS ? claimedMs : storedMs;
  return [savedMs, claimedMs].find((ms) => ms <= Date.now() + SKEW_MS) ?? 0;
}

function piecesOf({ nuid }: Pick<ObjectInfo, "nuid">): string {
  return `$O.${BUCKET}.C.${nuid}`;
}
