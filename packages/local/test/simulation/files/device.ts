/** A device whose tabs run the real copy, files and channel. Only the platform is simulated. */
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { openParts } from "@vclock/sdk/internal";
import { type Files, openFiles, type PendingFile } from "../../../src/files.js";
import { type Local, memoryStorage } from "../../../src/index.js";
import { LocalCopy } from "../../../src/local.js";
import { Engine } from "../../../src/sync/engine.js";
import type { Platform } from "../../../src/sync/runner.js";
import { tokenOf } from "../edge.js";
import { Link } from "../link.js";
import { SPACE } from "../spaces/edge.js";
import type { World } from "../world.js";
import type { FileEdge } from "./edge.js";

const EPOCH_MS = 1_700_000_000_000;
const LIMITS = { timeoutMs: 1_000, valueBytesMax: VALUE_BYTES_MAX, pullBytesMax: 1 << 27 };
/** Longer than a device waits at first. */
const LATE_MS = 2_300;
/** A chunk takes more than a second. */
const NARROW_BYTES_PER_MS = 200;
const { values } = await openParts({});

/** A link stays slow, narrow or late after healing. */
export type Network = "fast" | "slow" | "narrow" | "late";

export interface Tab {
  readonly engine: Engine;
  readonly local: Local;
  readonly files: Files;
  /** Holds back its timers and messages, as a browser does with a hidden tab. */
  freeze(ms: number): void;
}

export class FileDevice {
  readonly link: Link;
  readonly tabs: Tab[] = [];
  /** The user whose token the app returns. */
  signedIn: string;
  aheadMs = 0;
  hasRemovedBob = false;
  readonly #world: World;
  readonly #storage = memoryStorage();

  constructor(
    world: World,
    edge: FileEdge,
    readonly user: string,
    network: Network,
  ) {
    this.#world = world;
    this.signedIn = user;
    const accept: FileEdge["accept"] = (name, token, send) =>
      edge.accept(name, token, (frame) => void world.after(LATE_MS, () => send(frame)));
    const bytesPerMs = network === "narrow" ? NARROW_BYTES_PER_MS : undefined;
    this.link = new Link(
      world,
      network === "late" ? { accept } : edge,
      network === "slow",
      bytesPerMs,
    );
    world.history.count(`${network} link`);
  }

  /** As any of its tabs shows them. */
  get pending(): PendingFile[] {
    return this.tabs.flatMap(({ files }) => files.pending);
  }

  async openTab(): Promise<Tab> {
    const { random, servers } = this.#world;
    const freezer = new Freezer(this.#world);
    const own = { storage: this.#storage, prefixes: [SPACE], canSignIn: true, resends: true };
    const engine = new Engine(
      { ...own, ...LIMITS, servers: servers.names.length, random: () => random.fraction() },
      this.#platform(freezer),
    );
    await engine.open();
    const local = new LocalCopy(engine, values);
    const tab: Tab = { engine, local, files: openFiles(local), freeze: (ms) => freezer.freeze(ms) };
    this.tabs.push(tab);
    return tab;
  }

  /** Ends a tab in the middle of its work, and opens another. */
  async crash(tab: Tab): Promise<void> {
    this.tabs.splice(this.tabs.indexOf(tab), 1);
    await tab.engine.close();
    await this.openTab();
  }

  /** Lets each tab see what the others have stored. */
  async refresh(): Promise<void> {
    for (const { engine } of this.tabs) await engine.database.refresh();
  }

  #platform(freezer: Freezer): Platform {
    const world = this.#world;
    const servers = world.servers.names.length;
    const first = world.random.below(servers);
    return {
      now: () => ({
        nowMs: world.nowMs,
        wallMs: EPOCH_MS + world.nowMs + this.aheadMs,
        clock: "world",
      }),
      after: (ms, call) => {
        let isCancelled = false;
        const cancel = world.after(ms, () => freezer.run(() => isCancelled || call()));
        return () => {
          isCancelled = true;
          cancel();
        };
      },
      token: async () => ({ token: tokenOf(this.signedIn) }),
      connect: (server, token, events, signal) => {
        const received = (bodies: readonly Uint8Array[]): void =>
          freezer.run(() => events.received(bodies));
        return this.link.connect(
          (first + server) % servers,
          token,
          { ...events, received },
          signal,
        );
      },
    };
  }
}

class Freezer {
  #held: (() => unknown)[] | undefined;

  constructor(readonly world: World) {}

  run(call: () => unknown): void {
    if (this.#held === undefined) call();
    else this.#held.push(call);
  }

  freeze(ms: number): void {
    this.#held ??= [];
    this.world.after(ms, () => {
      const held = this.#held ?? [];
      this.#held = undefined;
      for (const call of held) call();
    });
  }
}
