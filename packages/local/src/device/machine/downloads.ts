/**
 * Lists new prefixes beside the cut, so that the copied ones stay current meanwhile. While Ann's
 * new phone fetches her 50 spaces, it shows the one that she has opened, and Bob's edits there.
 *
 * A _download_ is a pull of new prefixes alone. It does not build on the cut, so it outlasts
 * installs. When it is complete, the puller joins it to the cut.
 *
 * @see SPEC.md D-20
 */
import { Pull } from "../cut/pull.js";
import { needsOtherWorker } from "../failure.js";
import { timeOf } from "../meta.js";
import type { Connection } from "../network/connection.js";
import type { Connector } from "../network/connector.js";
import { Backoff, type Core } from "../network/core.js";
import { MessageSizer } from "../network/message-sizer.js";
import { refuse } from "../prefixes.js";
import type { Failure } from "../state.js";
import type { Access } from "./access.js";
import { PAGE_BYTES_MAX, type PageAnswer, Pages } from "./pages.js";
import type { Reach } from "./reach.js";

/**
 * Each download costs a few round trips and a rewrite of the storage, but a reload loses a whole
 * one. So a first sync has up to this many groups, each with at least this many prefixes.
 */
const GROUPS_MAX = 5;
const GROUP_PREFIXES_MIN = 8;
/** A download waits, with what it has, while later ones go first. So many may have begun. */
const DOWNLOADS_MAX = 4;
/** A copy takes downloads until it has as much as so many full pulls, and then only small ones. */
const COPY_PULLS_MAX = 2;
const SMALL_PULLS = 1 / 128;
/** Other users' edits queue behind the pages that are on their way. So these are few and short. */
const USUAL_PAGE_BYTES_MAX = 256 * 1024;
const WINDOW_SHARE = 0.4;

interface Download {
  readonly pull: Pull;
  readonly pages: Pages;
  /** Whether it awaits a page or the storage. */
  isBusy: boolean;
}

export class Downloads {
  error: Failure | undefined;
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #access: Access;
  readonly #reach: Reach;
  readonly #sizer = new MessageSizer(PAGE_BYTES_MAX, USUAL_PAGE_BYTES_MAX);
  readonly #backoff: Backoff;
  /** Only the first one runs. */
  #all: Download[] = [];
  /** The prefixes that the app has read, the latest first. */
  #preferred: readonly string[] = [];

  constructor(core: Core, connector: Connector, access: Access, reach: Reach) {
    this.#core = core;
    this.#connector = connector;
    this.#access = access;
    this.#reach = reach;
    this.#backoff = new Backoff(core);
  }

  /** The download that runs, or awaits its join. */
  get current(): Pull | undefined {
    return this.#all[0]?.pull;
  }

  /**
   * The download that can join the cut. One that compares is not run here at all, because it builds
   * on versions that the device has.
   */
  get ready(): Pull | undefined {
    const [first] = this.#all;
    if (first === undefined || first.isBusy) return undefined;
    return first.pull.isComplete || first.pull.beginsWithData ? first.pull : undefined;
  }

  prefer(prefixes: readonly string[]): void {
    this.#preferred = prefixes;
  }

  retry(): void {
    this.#backoff.reset();
  }

  /** Gives up the prefixes that are no longer loading, and the downloads that a loss has spoilt. */
  narrow(loading: readonly string[]): void {
    for (const download of this.#all) {
      const { pull, isBusy } = download;
      if (!isBusy) pull.narrow(loading);
      const isWanted = pull.prefixes.some((prefix) => loading.includes(prefix));
      if (!isWanted || pull.isOfOtherHistory(this.#core.meta)) this.#drop(download);
    }
    if (loading.length === 0) this.error = undefined;
  }

  /** @param connection the cut must have been compared with its server */
  advance(connection: Connection, loading: readonly string[]): void {
    this.#choose(loading);
    const [download] = this.#all;
    if (download === undefined) return;
    // Pages that have arrived already are answered at once.
    while (download === this.#all[0] && !download.isBusy && this.ready === undefined) {
      if (!this.#backoff.isOver) return;
      download.isBusy = true;
      download.pages.next(download.pull, {
        connection,
        done: (answer) => this.#answered(download, connection, answer),
      });
    }
  }

  /** The prefix that the app has read last goes alone, and the others in groups. */
  #choose(loading: readonly string[]): void {
    if (this.ready !== undefined) return;
    const read = this.#preferred.filter((prefix) => loading.includes(prefix));
    const [latest] = this.#preferred;
    if (latest !== undefined && latest === read[0]) this.#putFirst(latest);
    if (this.#all.length > 0 || loading.length === 0) return;
    const total = this.#core.meta.copied.length + loading.length;
    const size = Math.max(GROUP_PREFIXES_MIN, Math.ceil(total / GROUPS_MAX));
    this.#all = [this.#begin([...new Set([...read, ...loading])].slice(0, size))];
  }

  #putFirst(prefix: string): void {
    const own = this.#all.find(({ pull }) => pull.prefixes.every((each) => each === prefix));
    if (own === undefined && this.#all.length >= DOWNLOADS_MAX) {
      const empty = this.#all.find(({ pull }) => pull.overlay.received === 0);
      if (empty === undefined) return;
      this.#drop(empty);
    }
    const first = own ?? this.#begin([prefix]);
    if (first !== this.#all[0]) this.#all[0]?.pages.end();
    this.#all = [first, ...this.#all.filter((each) => each !== first)];
  }

  #begin(prefixes: readonly string[]): Download {
    const pages = new Pages(this.#core, this.#connector, this.#sizer, WINDOW_SHARE);
    return { pull: new Pull(this.#core, prefixes), pages, isBusy: false };
  }

  #drop(download: Download): void {
    download.pages.end();
    this.#all = this.#all.filter((each) => each !== download);
  }

  #answered(download: Download, { hasDevices, hello }: Connection, answer: PageAnswer): void {
    const { pull } = download;
    const { meta, wallMs } = this.#core;
    download.isBusy = false;
    if (answer.type === "disconnected" || !this.#all.includes(download)) return;
    if (answer.type === "error") return this.#failed(download, answer.failure);
    const { reply } = answer;
    this.error = undefined;
    this.#backoff.reset();
    if (reply.type === "readReply") pull.fill(reply);
    else pull.take(reply, hasDevices ? hello.run : undefined, reply.timeMs ?? timeOf(meta, wallMs));
    const prefix = pull.findTooLarge(this.#bytesMax());
    if (prefix === undefined) return;
    download.isBusy = true;
    this.#core.store(
      (delta) => refuse(delta, { prefix, state: "too-large", atMs: wallMs }),
      () => (download.isBusy = false),
    );
  }

  /** How much a download may hold. The copy is in memory, so all of them together have a limit. */
  #bytesMax(): number {
    const { config, state } = this.#core;
    const { pullBytesMax } = config;
    const stored = state.rows.pages.reduce((sum, [, { bytes }]) => sum + bytes.length, 0);
    const room = COPY_PULLS_MAX * pullBytesMax - stored;
    return Math.min(pullBytesMax, Math.max(room, SMALL_PULLS * pullBytesMax));
  }

  #failed(download: Download, failure: Failure): void {
    this.#backoff.fail();
    if (needsOtherWorker(failure)) this.#reach.suspect(download.pull.prefixes);
    if (failure.detail === "no-permission") this.#access.suspect(download.pull.prefixes);
    // The server lacks what an earlier one has listed. If it also lacks a part of the cut, the
    // puller finds that out by itself.
    else if (failure.code === "VC_BEHIND" || failure.code === "VC_LOST") this.#drop(download);
    else this.error = failure;
  }
}
