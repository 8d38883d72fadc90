/**
 * A user with a device, which runs the real copy and all layers. Only the platform is simulated.
 */
import { createCollection } from "@tanstack/db";
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { openParts } from "@vclock/sdk/internal";
import * as Y from "yjs";
import { type Files, openFiles } from "../../../src/files.js";
import { type Local, type LocalEvent, memoryStorage } from "../../../src/index.js";
import { LocalCopy } from "../../../src/local.js";
import { collection } from "../../../src/records.js";
import { Engine } from "../../../src/sync/engine.js";
import type { Platform } from "../../../src/sync/runner.js";
import { collectionOptions } from "../../../src/tanstack.js";
import { type DocProvider, syncDoc } from "../../../src/yjs.js";
import { type Edge, tokenOf } from "../edge.js";
import { Link } from "../link.js";
import type { World } from "../world.js";
import { type App, type Card, CARDS, type Cards } from "./cards.js";
import type { Editor, Rows } from "./editors.js";
import { releasedCards } from "./release.js";

export const DOCUMENT = "a/document/";
const LIMITS = { timeoutMs: 1_000, valueBytesMax: VALUE_BYTES_MAX, pullBytesMax: 1 << 27 };
const { values } = await openParts({});

/** What the app does with the versions that the servers have lost. */
export type Resends = "at once" | "later" | "never";

export interface OpenDocument {
  readonly text: Y.Text;
  readonly provider: DocProvider;
}

/** What ends when the app is closed. The app opens each layer when it first needs it. */
interface Tab {
  readonly engine: Engine;
  readonly local: Local;
  cards?: Cards;
  rows?: Rows;
  files?: Files;
  document?: OpenDocument | undefined;
}

export class User {
  readonly link: Link;
  /** The form that is open. */
  editor: Editor | undefined;
  hasMetQuota = false;
  /** The keys of all changes that the servers have refused, as the events have reported them. */
  readonly refusedKeys: string[] = [];
  readonly #world: World;
  readonly #storage = memoryStorage();
  #tab!: Tab;

  constructor(
    world: World,
    edge: Edge,
    readonly name: string,
    readonly app: App,
    readonly resends: Resends,
  ) {
    this.#world = world;
    this.link = new Link(world, edge, false);
  }

  get isReleased(): boolean {
    return this.app.version === "released";
  }

  get local(): Local {
    return this.#tab.local;
  }

  get cards(): Cards {
    const { local, app } = this;
    this.#tab.cards ??= this.isReleased
      ? releasedCards(local, app)
      : collection(local, CARDS, app.options);
    return this.#tab.cards;
  }

  get files(): Files {
    return (this.#tab.files ??= openFiles(this.local));
  }

  get openRows(): Rows | undefined {
    return this.#tab.rows;
  }

  async rows(): Promise<Rows> {
    // TanStack's garbage collection would start a real timer.
    this.#tab.rows ??= createCollection({
      ...collectionOptions(this.cards),
      gcTime: 0,
    }) as unknown as Rows;
    await this.#tab.rows.preload();
    return this.#tab.rows;
  }

  async document(): Promise<OpenDocument> {
    if (this.#tab.document === undefined) {
      const doc = new Y.Doc();
      // Yjs has a source of randomness that cannot be replaced.
      doc.clientID = this.#world.random.below(2 ** 32);
      this.#tab.document = { text: doc.getText(), provider: syncDoc(this.local, DOCUMENT, doc) };
    }
    await this.#tab.document.provider.loaded;
    return this.#tab.document;
  }

  async closeDocument(): Promise<void> {
    const { document } = this.#tab;
    this.#tab.document = undefined;
    await document?.provider.close();
  }

  /** The records as the app lists them, with those that fail the schema. */
  async list(id?: string): Promise<Card[]> {
    const { cards } = this;
    const listing = this.isReleased ? cards.list({ id }) : cards.list({ id, includeInvalid: true });
    const all: Card[] = [];
    for await (const card of listing) all.push(card);
    return all;
  }

  async read(id: string): Promise<Card | undefined> {
    return (await this.list(id))[0];
  }

  setOnline(isOnline: boolean): void {
    this.link.state = isOnline ? "up" : "down";
    // A browser reports both.
    if (isOnline) this.#tab.engine.retry();
    else this.link.disconnect();
  }

  async open(): Promise<void> {
    const { random, servers } = this.#world;
    const options = {
      ...LIMITS,
      storage: this.#storage,
      prefixes: ["a/"],
      canSignIn: true,
      resends: this.resends === "at once",
      servers: servers.names.length,
      random: () => random.fraction(),
    };
    const engine = new Engine(options, this.#platform());
    await engine.open();
    this.#tab = { engine, local: new LocalCopy(engine, values) };
    this.local.onEvent((event) => this.#heard(event));
  }

  async close(): Promise<void> {
    this.closeEditor();
    await this.#tab.rows?.cleanup();
    await this.closeDocument();
    await this.local.close();
  }

  closeEditor(): void {
    this.editor?.close();
    this.editor = undefined;
  }

  /** Ends the device without waiting for anything, even after a failure. */
  async stop(): Promise<void> {
    this.closeEditor();
    await this.#tab.engine.close();
  }

  #heard(event: LocalEvent): void {
    if (event.type === "status") this.hasMetQuota ||= event.status.error?.detail === "quota";
    else this.#world.history.count(`event ${event.type}`);
    if (event.type === "rejected") this.refusedKeys.push(event.change.key);
    if (event.type === "lost") this.refusedKeys.push(event.key);
  }

  #platform(): Platform {
    const world = this.#world;
    const servers = world.servers.names.length;
    const first = world.random.below(servers);
    return {
      now: () => ({ nowMs: world.nowMs, wallMs: Date.now(), clock: "world" }),
      after: (ms, call) => world.after(ms, call),
      token: async () => ({ token: tokenOf(this.name) }),
      connect: (server, ...others) => this.link.connect((first + server) % servers, ...others),
    };
  }
}
