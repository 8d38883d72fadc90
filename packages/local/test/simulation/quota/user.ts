/** A user with two tabs of the real engine. One syncs, and the other looks only now and then. */
import { CausalContext } from "@vclock/clock";
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { BadRequestError } from "@vclock/sdk";
import { localDot, timeOf } from "../../../src/device/meta.js";
import { edit } from "../../../src/device/outbox/edit.js";
import { Tracker } from "../../../src/device/outbox/tracking.js";
import type { StoredVersion, StateChanges, State } from "../../../src/device/state.js";
import { versionsOf } from "../../../src/device/view.js";
import { memoryStorage } from "../../../src/storage/storage.js";
import { Engine } from "../../../src/sync/engine.js";
import { PendingChanges } from "../../../src/sync/pending.js";
import { tokenOf } from "../edge.js";
import { COUNTER } from "../history.js";
import type { Link } from "../link.js";
import type { World } from "../world.js";
import { type Ledger, valueOf, type Written } from "./ledger.js";

const EPOCH_MS = 1_700_000_000_000;

export interface Wish {
  readonly key: string;
  /** `undefined` deletes the key. */
  readonly bytes: number | undefined;
  readonly isExpendable?: boolean;
  readonly context?: CausalContext | undefined;
}

interface Tracked {
  readonly group: readonly Written[];
  /** One for each tab, and one that is asked only at the end. */
  readonly trackers: readonly Tracker[];
}

export class User {
  tabs: Engine[] = [];
  /** How many calls of `discard` have not ended. */
  discarding = 0;
  readonly #storage = memoryStorage();
  readonly #tracked: Tracked[] = [];
  #increments = 0;

  constructor(
    readonly world: World,
    readonly link: Link,
    readonly ledger: Ledger,
  ) {}

  get leader(): Engine {
    return this.tabs[0] as Engine;
  }

  async reopen(): Promise<void> {
    await this.close();
    this.tabs = [this.#newTab(this.world.servers.names.length), this.#newTab(0)];
    for (const [at, tab] of this.tabs.entries()) {
      await tab.open();
      tab.onChange = () => this.checkOutcomes(at, tab.state, false);
    }
  }

  async close(): Promise<void> {
    for (const tab of this.tabs) await tab.close();
  }

  shown(key: string): readonly StoredVersion[] {
    const { state } = this.leader;
    return versionsOf(state.meta, state.row(key), 0);
  }

  async write(wishes: readonly Wish[]): Promise<void> {
    const { writes } = this.ledger;
    const group: Written[] = [];
    for (const { key, bytes, isExpendable = false } of wishes) {
      const id = writes.length + group.length;
      const value = bytes === undefined ? undefined : valueOf(id, bytes);
      group.push({ id, key, value, isExpendable, group, covers: new Set() });
    }
    const { meta, contexts } = await this.#edit((delta, atMs) => {
      const edits = group.map(({ key, value, isExpendable }, at) => ({
        key,
        value,
        isExpendable,
        atMs,
        context: wishes[at]?.context,
      }));
      return { contexts: edit(delta, edits), meta: delta.meta };
    });
    const ids = group.map((write, at) => {
      const context = (contexts[at] as CausalContext).merge(
        wishes[at]?.context ?? CausalContext.empty,
      );
      for (const each of writes.filter(({ key }) => key === write.key))
        if (context.covers(localDot(meta, { serial: each.serial as number })))
          write.covers.add(each);
      write.serial = meta.serial - group.length + 1 + at;
      return { key: write.key, serial: write.serial };
    });
    writes.push(...group);
    this.#tracked.push({ group, trackers: [0, 1, 2].map(() => new Tracker(meta, ids)) });
  }

  async increment(): Promise<void> {
    const id = `opening.${++this.#increments}`;
    await this.#edit((delta, atMs) => edit(delta, [{ key: COUNTER, amount: 1, id, atMs }]));
  }

  /** Starts to discard a pending or rejected change. */
  async discard(): Promise<void> {
    const { world, ledger } = this;
    const tab = world.random.pick(this.tabs);
    const pending = new PendingChanges(tab);
    const changes = await tab.run((it) => [...pending.list(it), ...it.list("rejected")], "sync");
    if (changes.length === 0) return;
    const inFlight = changes.filter((each) => each.push === tab.state.meta.push);
    const { serial, push } = world.random.pick(inFlight.length > 0 ? inFlight : changes);
    const write = ledger.writes.find((each) => each.serial === serial);
    this.discarding++;
    void pending
      .discard(serial, (step) => tab.edit(step, "free"))
      .then(() => {
        world.history.count(push === undefined ? "discard" : "discard in flight");
        return write && ledger.discarded(write);
      })
      .catch((error: unknown) => {
        if (error instanceof BadRequestError) world.history.count("discard too late");
        else world.crash ??= error;
      })
      .finally(() => this.discarding--);
  }

  checkOutcomes(at: number, state: State, isEnd: boolean): void {
    try {
      for (const { group, trackers } of this.#tracked) {
        const outcome = (trackers[at] as Tracker).outcome(state);
        this.world.history.count(outcome.type);
        this.ledger.checkOutcome(group, outcome, isEnd);
      }
    } catch (error) {
      this.world.crash ??= error;
    }
  }

  async #edit<R>(step: (delta: StateChanges, atMs: number) => R): Promise<R> {
    const { random, nowMs } = this.world;
    const tab = random.chance(0.8) ? this.leader : random.pick(this.tabs);
    return tab.edit((delta) => step(delta, timeOf(delta.meta, EPOCH_MS + nowMs)), "edit");
  }

  #newTab(servers: number): Engine {
    const { world } = this;
    const limits = { timeoutMs: 2_000, valueBytesMax: VALUE_BYTES_MAX, pullBytesMax: 1 << 27 };
    const own = { storage: this.#storage, prefixes: ["a/"], canSignIn: true, resends: false };
    return new Engine(
      { ...own, ...limits, servers, random: () => world.random.fraction() },
      {
        now: () => ({ clock: "world", nowMs: world.nowMs, wallMs: EPOCH_MS + world.nowMs }),
        after: (ms, call) => world.after(ms, call),
        token: async () => ({ token: tokenOf("ann") }),
        connect: (...args) => this.link.connect(...args),
      },
    );
  }
}
