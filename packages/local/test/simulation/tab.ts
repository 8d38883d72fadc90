/** One tab of a device: the real database and state machine, with a user who edits and looks. */
import { CausalContext } from "@vclock/clock";
import { packValue, ValueTag } from "@vclock/protocol";
import type { Random } from "@vclock/simulation";
import { edit } from "../../src/device/edit.js";
import { type Draft, type Edit, hasKey, type State } from "../../src/device/state.js";
import { contextOf, versionsOf } from "../../src/device/view.js";
import { Database } from "../../src/storage/database.js";
import type { DeviceStorage } from "../../src/storage/storage.js";
import type { Canary } from "./canaries.js";
import {
  COUNTER,
  type History,
  type Increment,
  INCREMENTS_MAX,
  type Made,
  type Sight,
  type View,
} from "./history.js";
import type { Servers } from "./servers.js";

export const KEYS: readonly string[] = ["a/1", "a/2", "a/3", "b/1", "b/2"];
/** No user may write it. */
export const FORBIDDEN = "a/forbidden";
export const SHORT_TTL_MS = 8_000;

export interface World {
  readonly random: Random;
  readonly servers: Servers;
  readonly history: History;
  readonly canary: Canary;
}

/** What the tabs of a device share. */
export interface Device {
  readonly number: number;
  readonly prefixes: readonly string[];
  readonly storage: DeviceStorage;
  /** All that it has made or shown. */
  readonly known: Set<Made>;
  readonly bySerial: Map<number, Made>;
  /** Several, if they were added up. */
  readonly incrementsIn: (amount: number) => Increment[];
}

interface Begun {
  readonly context: CausalContext;
  readonly sight: Sight;
}

export class Tab {
  readonly database: Database;
  view: View = { shown: [], total: 0 };
  readonly #world: World;
  readonly #gone = new Set<Made>();
  /** The edits that the user has begun, by key. */
  readonly #begun = new Map<string, Begun>();
  #resets = 0;

  constructor(
    world: World,
    readonly device: Device,
  ) {
    this.#world = world;
    this.database = new Database(device.storage, { changed: () => {}, evicted: () => {} });
  }

  get nowMs(): number {
    // Only differences of a device's clock matter.
    return this.#world.servers.cluster.nowMs + 1_000_000 * (1 + this.device.number);
  }

  async run<R>(step: (draft: Draft) => R): Promise<R> {
    const result = await this.database.run((draft) => {
      const own = step(draft);
      this.#world.canary.step?.(draft);
      return own;
    });
    this.look();
    return result;
  }

  async refresh(): Promise<void> {
    await this.database.refresh();
    this.look();
  }

  /** Opens a key for a later edit: all of its versions, or just one. */
  begin(): void {
    const { random } = this.#world;
    const key = random.pick(this.#keys());
    const begun = this.#see(this.database.state, key);
    const [one] = begun.sight.shown.slice(-1);
    if (one === undefined || random.chance(0.6)) this.#begun.set(key, begun);
    else {
      const sight = { shown: [one], known: new Set([one.made, ...one.made.sight.known]) };
      this.#begun.set(key, { context: CausalContext.empty.add(one.dot), sight });
    }
  }

  async edit(): Promise<void> {
    const { random, history } = this.#world;
    const { device, nowMs: atMs } = this;
    const keys = new Set([random.pick(this.#keys())]);
    while (random.chance(0.25)) keys.add(random.pick(this.#keys()));
    if (random.chance(0.03)) keys.add(FORBIDDEN);
    const edits = [...keys].map((key, at): Edit => {
      const bytes = packValue(`v${history.edits.length + at}`);
      const value = random.chance(0.2) ? undefined : { tag: ValueTag.msgpack, bytes };
      const ttlMs = value && random.chance(0.15) ? random.pick([SHORT_TTL_MS, 1e9]) : undefined;
      const { context } = this.#begun.get(key) ?? {};
      return { key, value, context, atMs, expiresAtMs: ttlMs && atMs + ttlMs };
    });
    const [sights, serial, contexts] = await this.database.run((draft) => {
      const seen = edits.map(
        ({ key }) => (this.#begun.get(key) ?? this.#see(draft.base, key)).sight,
      );
      const result = [seen, draft.meta.serial, edit(draft, edits)] as const;
      this.#world.canary.edited?.(draft, edits);
      return result;
    });
    const group = edits.map(({ key, value, expiresAtMs }, at): Made => {
      const name = `v${history.edits.length + at} (${value ? "update" : "delete"} of ${key} by d${device.number})`;
      const expires = expiresAtMs === atMs + SHORT_TTL_MS;
      const [isDelete, sight] = [value === undefined, sights[at] as Sight];
      return {
        name,
        device: device.number,
        key,
        isDelete,
        expires,
        sight,
        past: [],
        dots: new Set(),
      };
    });
    const past = [...device.known, ...group];
    for (const [at, made] of group.entries()) {
      made.past = past;
      history.edits.push(made);
      device.known.add(made);
      device.bySerial.set(serial + 1 + at, made);
      this.#begun.delete(made.key);
      if (!random.chance(0.3)) continue;
      // The user types on, with the context that the edit returned.
      const dot = { node: this.database.state.meta.node, counter: serial + 1 + at };
      const sight = { shown: [{ made, dot }], known: new Set([made, ...made.sight.known]) };
      this.#begun.set(made.key, { context: contexts[at] as CausalContext, sight });
    }
    this.look();
  }

  async increment(): Promise<void> {
    const { increments } = this.#world.history;
    if (increments.length === INCREMENTS_MAX) return;
    const amount = 4 ** (increments.push({}) - 1);
    await this.run((draft) => edit(draft, [{ key: COUNTER, amount, atMs: this.nowMs }]));
  }

  /** Checks what the tab shows now. */
  look(): void {
    const { history } = this.#world;
    const { device, database } = this;
    const { state } = database;
    for (const key of state.edited) {
      const { changes, rejected } = state.row(key);
      for (const { serial, receipt, dot } of changes) {
        const made = device.bySerial.get(serial);
        if (made && receipt) Object.assign(made, { isConfirmed: true, dot });
      }
      for (const { serial, amount } of rejected)
        for (const each of amount ? device.incrementsIn(amount) : [device.bySerial.get(serial)])
          if (each) each.isRejected = true;
    }
    const view = this.#viewOf(state, [...state.rows.keys()]);
    for (const { made } of view.shown) device.known.add(made);
    if (state.meta.resets === this.#resets)
      history.checkStep(device.number, this.view, view, this.#gone);
    else [history.hasLoss, this.#resets] = [true, state.meta.resets];
    if (history.hasLoss) this.#gone.clear();
    else history.checkOrder(device.number, view, (key) => hasKey(state.meta.copied, key));
    this.view = view;
  }

  #keys(): string[] {
    return KEYS.filter((key) => hasKey(this.device.prefixes, key));
  }

  #viewOf(state: State, keys: readonly string[]): View {
    const versions = (key: string) => versionsOf(state.meta, state.row(key), this.nowMs);
    return this.#world.history.viewOf(keys.map((key) => [key, versions(key)]));
  }

  #see(state: State, key: string): Begun {
    const { shown } = this.#viewOf(state, [key]);
    const known = new Set([...this.device.known].filter((made) => made.key === key));
    return { context: contextOf(state.meta, key, state.row(key)), sight: { shown, known } };
  }
}
