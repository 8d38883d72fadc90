/** One tab of a device: the real engine and state machine, with a user who edits and looks. */
import { CausalContext } from "@vclock/clock";
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { isWithin } from "@vclock/protocol/internal";
import { StoreFullError } from "@vclock/sdk";
import { Violation } from "@vclock/simulation";
import { resend } from "../../src/rules/lost.js";
import { type Meta, timeOf } from "../../src/device/meta.js";
import { type Asked, Calls } from "../../src/device/outbox/calls.js";
import { checkEdits } from "../../src/device/outbox/check.js";
import { lease, unfollow } from "../../src/device/prefixes.js";
import type { Change, StateChanges, Rejected, State } from "../../src/device/state.js";
import { contextOf, versionsOf } from "../../src/device/view.js";
import type { DeviceStorage } from "../../src/storage/storage.js";
import { Engine } from "../../src/sync/engine.js";
import {
  COUNTERS,
  fail,
  FORBIDDEN,
  INCREMENTS_MAX,
  KEYS,
  type Made,
  type Sight,
  timesIn,
  TTL_MS,
  type View,
} from "./history.js";
import type { Link } from "./link.js";
import { Outcomes } from "./outcomes.js";
import type { World } from "./world.js";

export const TIMEOUT_MS = 2_000;
/** More than a slow link carries before it breaks. */
const LARGE_BYTES = 24_000;
const EMPTY: View = { shown: [], total: 0 };

/** An update that a scene or a story has chosen. */
interface Plain {
  readonly ttl?: "week";
  readonly bytes?: number;
}

interface Begun {
  readonly context: CausalContext;
  readonly sight: Sight;
}

/** What a tab shares with the others of its device. */
export interface Host {
  readonly user: string;
  readonly token: string | undefined;
  readonly link: Link;
  readonly storage: DeviceStorage;
  readonly options: { readonly resends: boolean };
  readonly tabs: readonly Tab[];
  readonly wallMs: number;
  readonly aheadMs: number;
  readonly suspendedMs: number;
  readonly wasDenied: boolean;
  readonly known: Set<Made>;
  readonly bySerial: Map<number, Made>;
  readonly increments: number[];
  readonly pausedAfterLoss: Set<string>;
}

export class Tab {
  readonly engine: Engine;
  view: View = EMPTY;
  readonly #world: World;
  readonly #calls: Calls;
  readonly #outcomes = new Outcomes();
  readonly #gone = new Set<Made>();
  /** The edits that the user has begun, by key. */
  readonly #begun = new Map<string, Begun>();
  #hasChanged = true;
  #resets: number | undefined;

  private constructor(
    world: World,
    readonly device: Host,
    prefixes: readonly string[],
  ) {
    const { random, servers, canary } = world;
    this.#world = world;
    const clock = `opening${random.below(2 ** 30)}`;
    const awakeMs = (): number => world.nowMs - device.suspendedMs;
    const originMs = awakeMs();
    const now = () => ({ clock, nowMs: awakeMs() - originMs, wallMs: device.wallMs });
    this.#calls = new Calls(clock, now);
    const limits = { timeoutMs: TIMEOUT_MS, valueBytesMax: VALUE_BYTES_MAX, pullBytesMax: 1 << 27 };
    const own = {
      storage: device.storage,
      prefixes,
      canSignIn: true,
      resends: device.options.resends,
    };
    const first = random.below(servers.names.length);
    this.engine = new Engine(
      { ...own, ...limits, servers: servers.names.length, random: () => random.fraction() },
      {
        now,
        after: (ms, call) => world.after(ms, call),
        token: async () => ({ token: device.token }),
        connect: (server, ...rest) =>
          device.link.connect((first + server) % servers.names.length, ...rest),
      },
    );
    world.checkProtocol(this.engine);
    const { database } = this.engine;
    const run = database.run.bind(database);
    database.run = (step, kind) =>
      run((delta) => {
        try {
          const result = step(delta);
          canary.step?.(delta);
          return result;
        } catch (error) {
          world.crash ??= error;
          throw new StoreFullError("the run has failed");
        }
      }, kind);
    this.engine.onChange = (rows) => this.#changed(rows.map(([key]) => key));
  }

  static async open(world: World, device: Host, prefixes: readonly string[]): Promise<Tab> {
    const tab = new Tab(world, device, prefixes);
    await tab.engine.open();
    return tab;
  }

  get #state(): State {
    return this.engine.state;
  }

  get #nowMs(): number {
    return timeOf(this.#state.meta, this.device.wallMs);
  }

  /** Opens a key for a later edit: all of its versions, or just one. */
  begin(given?: string): void {
    const { random } = this.#world;
    const key = given ?? random.pick(this.#keys());
    const begun = this.#see(key);
    const [one] = given === undefined ? begun.sight.shown.slice(-1) : [];
    // A context of single dots does not tell its age, so it cannot outlast a rollback.
    if (one === undefined || this.#world.history.hidesReceipts || random.chance(0.6))
      this.#begun.set(key, begun);
    else {
      const sight = { shown: [one], known: new Set([one.made, ...one.made.sight.known]) };
      this.#begun.set(key, { context: CausalContext.empty.add(one.dot), sight });
    }
  }

  async edit(): Promise<void> {
    const { random } = this.#world;
    const keys = new Set([random.pick(this.#keys())]);
    const isDivided = this.#world.servers.parts > 1;
    if (!isDivided) {
      while (random.chance(0.25)) keys.add(random.pick(this.#keys()));
      if (random.chance(0.03)) keys.add(FORBIDDEN);
    }
    await this.#change([...keys]);
  }

  /** Updates a key, with the context of {@link begin} if there is one. */
  replace(key: string, plain: Plain = {}): Promise<void> {
    return this.#change([key], plain);
  }

  async #change(keys: readonly string[], plain?: Plain): Promise<void> {
    const isPlain = plain !== undefined;
    const { random, history, canary } = this.#world;
    const { device } = this;
    // Dropping a prefix removes the dots that an older context stands for.
    const mayHaveDropped = device.wasDenied || this.engine.own.length === 1;
    for (const key of keys) if (mayHaveDropped && key.startsWith("b/")) this.#begun.delete(key);
    const group = keys.map((key, at): Made => {
      const isDelete = !isPlain && random.chance(0.2);
      const expires = !isPlain && !isDelete && random.chance(0.15);
      const ttl = expires ? random.pick(["short", "long", "long"] as const) : plain?.ttl;
      const name = `v${history.edits.length + at} (${isDelete ? "delete" : "update"} of ${key} by ${device.user})`;
      const { sight } = this.#begun.get(key) ?? this.#see(key);
      const atMs = this.#world.nowMs;
      return { name, user: device.user, key, isDelete, ttl, atMs, sight, past: [], arrivals: 0 };
    });
    const asked = group.map(({ key, ttl }) => ({
      key,
      context: this.#begun.get(key)?.context,
      ttlMs: ttl && TTL_MS[ttl],
    }));
    const bytes =
      device.link.isSlow && random.chance(0.06) ? LARGE_BYTES : random.pick([0, 0, 100]);
    const values = group.map(({ isDelete }, at) =>
      isDelete
        ? undefined
        : history.valueOf(history.edits.length + at, at ? 0 : (plain?.bytes ?? bytes)),
    );
    const stored = await this.#write(asked, values, (delta) => canary.edited?.(delta, asked));
    if (stored === undefined) return;
    this.#outcomes.track(stored.meta, group);
    const past = [...device.known, ...group];
    for (const [at, made] of group.entries()) {
      const serial = stored.meta.serial - group.length + 1 + at;
      made.past = past;
      history.edits.push(made);
      device.known.add(made);
      device.bySerial.set(serial, made);
      this.#begun.delete(made.key);
      if (isPlain || !random.chance(0.3)) continue;
      // The user types on, with the context that the edit returned.
      const dot = { node: this.#state.meta.node, counter: serial };
      const sight = { shown: [{ made, dot }], known: new Set([made, ...made.sight.known]) };
      this.#begun.set(made.key, { context: stored.contexts[at] as CausalContext, sight });
    }
  }

  async increment(): Promise<void> {
    const { increments } = this.#world.history;
    if (increments.length === INCREMENTS_MAX) return;
    const key = COUNTERS[increments.length % COUNTERS.length] as string;
    const stored = await this.#write([{ key, amount: 4 ** increments.length }], []);
    if (stored !== undefined) this.device.increments.push(increments.push({}) - 1);
  }

  /** Follows `b/`, or stops to. */
  async toggle(): Promise<void> {
    const { engine, device } = this;
    const isFollowed = this.#state.meta.followed.includes("b/");
    const step = (delta: StateChanges): unknown =>
      isFollowed
        ? unfollow(delta, "b/")
        : lease(delta, engine.own, device.wallMs, { followed: ["b/"], mayEvict: true });
    await engine.run(step, "edit").catch(unlessFull);
  }

  async resend(): Promise<number> {
    return (
      (await this.engine.run((delta) => resend(delta, this.#nowMs), "edit").catch(unlessFull)) ?? 0
    );
  }

  endEdits(): void {
    this.#begun.clear();
  }

  /** The state went back, so what the tab has shown no longer counts. */
  forget(): void {
    this.view = EMPTY;
    this.#gone.clear();
    this.endEdits();
  }

  /** Checks what the tab shows now. */
  look(always = false): void {
    if (!this.#hasChanged && !always) return;
    this.#hasChanged = false;
    const { history, servers } = this.#world;
    const { device, engine } = this;
    const { meta, rows } = this.#state;
    if (meta.resets > (this.#resets ?? Infinity)) {
      history.count("reset");
      if (!servers.hasFailed && !history.hasLoss)
        fail("reset", `${device.user} reports a loss, although no server has failed`);
      history.hasLoss = true;
    }
    this.#resets = meta.resets;
    this.#notePaused();
    const view = this.#viewOf(
      Array.from(rows, ([key]) => key).filter((key) => isWithin(engine.prefixes, key)),
    );
    for (const { made } of view.shown) device.known.add(made);
    const isExcused = (made: Made): boolean => {
      if (rows.get(made.key).lost.some(({ version }) => history.madeOf(version.value) === made))
        return true;
      const isRevoked =
        device.wasDenied && made.key.startsWith("b/") && !meta.copied.includes("b/");
      if (isWithin([...device.pausedAfterLoss], made.key)) return true;
      const isDropped = !isWithin(engine.prefixes, made.key) || isRevoked;
      return isDropped || (made.ttl !== undefined && device.aheadMs !== 0) || this.#isUnsure(made);
    };
    history.checkStep(device.user, this.view, view, this.#gone, isExcused);
    history.checkOrder(
      device.user,
      view,
      (key) => isWithin(meta.copied, key) && isWithin(engine.prefixes, key),
    );
    this.#outcomes.check(history, this.#state);
    this.view = view;
  }

  /** The versions of a paused prefix cause no reset, which is a limit of D-21. */
  #notePaused(): void {
    const { history } = this.#world;
    const { user, pausedAfterLoss } = this.device;
    for (const { prefix } of this.#state.meta.paused ?? []) {
      history.count("paused prefix");
      if (!history.hasLoss) continue;
      history.count("limit: a prefix that is paused after a loss");
      pausedAfterLoss.add(prefix);
      for (const made of history.edits)
        if (made.user === user && made.key.startsWith(prefix)) made.isForfeit = true;
    }
  }

  /**
   * Whether the tab may have missed that the version was replaced, dropped or rejected: it was in
   * a state that another tab has left behind, or it is of another user and was rolled back.
   */
  #isUnsure(made: Made): boolean {
    const { history } = this.#world;
    const { user, tabs } = this.device;
    const isOthers = history.hasLoss && made.user !== user && history.hidesReceipts;
    return (
      isOthers ||
      (tabs.length > 1 && (made.key.startsWith("b/") || history.hasLoss || history.hasRewind))
    );
  }

  async #write(
    asked: readonly Asked[],
    values: readonly Change["value"][],
    after?: (delta: StateChanges) => void,
  ): Promise<{ readonly contexts: CausalContext[]; readonly meta: Meta } | undefined> {
    const calls = this.#calls.begin(this.#state, asked);
    for (const [at, call] of calls.entries()) call.value = values[at];
    const step = (delta: StateChanges) => {
      const contexts = this.#calls.apply(delta, calls, (own, edits) =>
        checkEdits(own, edits, VALUE_BYTES_MAX),
      );
      after?.(delta);
      return { contexts, meta: delta.meta };
    };
    const stored = await this.engine.edit(step, "edit").catch(unlessFull);
    this.#calls.end(calls, stored !== undefined);
    return stored;
  }

  /** Notes what becomes of the changes of these keys. */
  #changed(keys: readonly string[]): void {
    const { history } = this.#world;
    const { device } = this;
    this.#hasChanged = true;
    if (this.engine.database.isFull) history.count("steps in memory");
    // Two tabs that both sync in memory are like two copies of one storage.
    if (this.engine.database.isFull && device.tabs.length > 1)
      history.hasRewind = history.hidesReceipts = true;
    for (const key of keys) {
      const { changes, rejected } = this.#state.row(key);
      for (const change of changes)
        Object.assign(this.#madeOf(change) ?? {}, { isSent: change.push !== undefined });
      for (const change of rejected) this.#rejected(change);
    }
  }

  #madeOf({ value, serial, key, isCleanup }: Change): Made | undefined {
    const made = value ? this.#world.history.madeOf(value) : this.device.bySerial.get(serial);
    return made?.key === key && !isCleanup ? made : undefined;
  }

  #rejected(change: Rejected): void {
    const { history } = this.#world;
    const { key, amount = 0, group, error } = change;
    for (const [at, each] of history.increments.entries())
      if (timesIn(amount, at) > 0) each.isRejected = true;
    const made = this.#madeOf(change);
    const keys = [...this.#state.rows].filter(([, row]) =>
      row.rejected.some((each) => each.group[0] === group[0]),
    );
    // Damage can later drop the key that was the reason.
    const isDenied =
      made?.wasDenied === true ||
      keys.some(([own]) => own === FORBIDDEN || (this.device.wasDenied && own.startsWith("b/")));
    Object.assign(made ?? {}, { isRejected: true, wasDenied: isDenied });
    const isJust =
      error.detail === "no-permission"
        ? isDenied
        : error.detail === "maybe-applied"
          ? history.hasRewind
          : true;
    if (!isJust)
      this.#world.crash ??= new Violation("rejected", `a change of ${key}: ${error.detail}`);
    history.count(`rejected: ${error.detail ?? error.code}`);
  }

  #keys(): string[] {
    return KEYS.filter((key) => isWithin(this.engine.prefixes, key));
  }

  #viewOf(keys: readonly string[]): View {
    const state = this.#state;
    return this.#world.history.viewOf(
      keys.map((key) => [key, versionsOf(state.meta, state.row(key), this.#nowMs)]),
    );
  }

  #see(key: string): Begun {
    const state = this.#state;
    const { shown } = this.#viewOf([key]);
    for (const { made } of shown) this.device.known.add(made);
    const known = new Set([...this.device.known].filter((made) => made.key === key));
    return {
      context: contextOf(state.meta, key, state.row(key), this.#nowMs),
      sight: { shown, known },
    };
  }
}

function unlessFull(error: unknown): undefined {
  if (!(error instanceof StoreFullError)) throw error;
  return undefined;
}
