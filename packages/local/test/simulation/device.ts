/** One device: its storage, clock, network and user, and the tabs that share them. */
import { type DeviceStorage, memoryStorage, type OwnEntry } from "../../src/storage/storage.js";
import { damagedCopy, flip, garble } from "../support/damage.js";
import { type Edge, tokenOf } from "./edge.js";
import type { Made } from "./history.js";
import { Link } from "./link.js";
import { Tab } from "./tab.js";
import type { World } from "./world.js";

const EPOCH_MS = 1_700_000_000_000;

export class Device {
  readonly link: Link;
  tabs: Tab[] = [];
  /** All that it has made or shown. */
  readonly known: Set<Made> = new Set();
  readonly bySerial: Map<number, Made> = new Map();
  /** The positions of its increments in the history. */
  readonly increments: number[] = [];
  token: string | undefined;
  aheadMs = 0;
  /** For how long the monotonic clocks have stood still. */
  suspendedMs = 0;
  isFull = false;
  /** Whether its user has ever lacked the permission for `b/`. */
  wasDenied = false;
  readonly pausedAfterLoss: Set<string> = new Set();
  readonly #world: World;
  #entries = memoryStorage();
  #backup: { entries: DeviceStorage; bySerial: Map<number, Made>; offsetMs: number } | undefined;

  /** @param prefixes of each tab */
  constructor(
    world: World,
    edge: Edge,
    readonly user: string,
    readonly prefixes: readonly (readonly string[])[],
    readonly options: { readonly isSlow: boolean; readonly resends: boolean },
  ) {
    this.#world = world;
    this.link = new Link(world, edge, options.isSlow);
    this.token = tokenOf(user);
  }

  get wallMs(): number {
    return EPOCH_MS + this.#world.nowMs + this.aheadMs;
  }

  get #offsetMs(): number {
    return this.tabs[0]?.engine.state.meta.time?.offsetMs ?? 0;
  }

  readonly storage: DeviceStorage = {
    last: () => this.#entries.last(),
    read: (after) => this.#entries.read(after),
    // As in IndexedDB, a lack of room shows only after the entry has got its turn.
    append: async (entry: OwnEntry) => {
      const { isFull } = this;
      const isNext = isFull
        ? entry.after === (await this.#entries.last())
        : await this.#entries.append(entry);
      if (isNext) entry.onTurn?.();
      if (isFull) throw new DOMException("no room", "QuotaExceededError");
      return isNext;
    },
    close: async () => {},
  };

  /** Ends all tabs, and opens new ones. @param between changes the storage */
  async reopen(between: () => unknown = () => {}): Promise<void> {
    const { tabs } = this;
    if (tabs.some(({ engine }) => engine.database.isFull)) this.#world.history.hasRewind = true;
    this.tabs = [];
    for (const tab of tabs) await tab.engine.close();
    await between();
    for (const prefixes of this.prefixes)
      this.tabs.push(await Tab.open(this.#world, this, prefixes));
  }

  async backUp(): Promise<void> {
    this.#backup = {
      entries: await copyOf(this.#entries),
      bySerial: new Map(this.bySerial),
      offsetMs: this.#offsetMs,
    };
  }

  /** Puts the backup in place of the storage. What was made since may be lost with it. */
  async restore(): Promise<void> {
    const backup = this.#backup;
    if (backup === undefined || this.isFull) return;
    const { history } = this.#world;
    history.count("restored device");
    history.hasRewind = true;
    // The time of the last push tells nothing if the clock was set back before it.
    history.hidesReceipts ||= this.#offsetMs < backup.offsetMs;
    this.#forfeit(new Set(backup.bySerial.values()));
    const entries = await copyOf(backup.entries);
    await this.reopen(() => {
      this.#entries = entries;
      this.bySerial.clear();
      for (const [serial, made] of backup.bySerial) this.bySerial.set(serial, made);
    });
  }

  /** Flips a bit of the storage, which must change nothing, or garbles some bytes. */
  async damage(mayMeetLoss: boolean): Promise<void> {
    const { history, random } = this.#world;
    const isFlip = random.chance(0.3);
    const { engine } = random.pick(this.tabs);
    // Only a compaction makes pages, and few runs write enough for one.
    if (random.chance(0.6)) await engine.run((delta) => (delta.purges = true), "sync");
    const change = (bytes: Buffer): void => {
      const at = random.below(bytes.length);
      if (isFlip) flip(bytes, at, random.below(8));
      else garble(bytes, at, random.pick([1, 8, 40]));
    };
    await this.reopen(async () => (this.#entries = await damagedCopy(this.#entries, change)));
    history.count(isFlip ? "flipped bit" : "garbled bytes");
    if (isFlip) return;
    this.tabs[0]?.engine.monitor.listen((event) => {
      if (event.type !== "damaged") return;
      history.count(event.mayHaveLostChanges ? "damaged changes" : "damaged versions");
      history.hasRewind = true;
      // Without its versions, the device cannot bring back what the servers lose.
      if (event.mayHaveLostChanges || mayMeetLoss) this.#forfeit(new Set());
    });
  }

  /** The user's edits so far may be lost, except these. */
  #forfeit(kept: ReadonlySet<Made>): void {
    const { history } = this.#world;
    for (const made of history.edits)
      if (made.user === this.user && !kept.has(made)) made.isForfeit = true;
    for (const at of this.increments)
      Object.assign(history.increments[at] ?? {}, { isForfeit: true });
  }

  /** The browser clears the storage, and tells the tabs, in any order. */
  async evict(): Promise<void> {
    if (this.isFull || this.tabs.some(({ engine }) => engine.database.isFull)) return;
    const { history, random } = this.#world;
    history.count("eviction");
    // One tab may send its older state before the other has added the rest.
    history.hidesReceipts ||= this.tabs.length > 1;
    history.hasRewind = true;
    this.#entries = memoryStorage();
    const tabs = random.chance(0.5) ? this.tabs : this.tabs.toReversed();
    for (const tab of [...tabs, ...tabs]) await tab.engine.database.refresh();
    for (const tab of tabs) tab.forget();
  }
}

function copyOf(storage: DeviceStorage): Promise<DeviceStorage> {
  return damagedCopy(storage, () => {});
}
