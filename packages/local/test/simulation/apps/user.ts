/**
 * A user with a device, which runs the real copy and all layers. Only the platform is simulated.
 */
import { createCollection } from "@tanstack/db";
import { VALUE_BYTES_MAX } from "@vclock/protocol";
import { openParts } from "@vclock/sdk/internal";
import * as Y from "yjs";
import { type Files, openFiles } from "../../../src/files.js";
import type { Local, LocalEvent } from "../../../src/index.js";
import { LocalCopy } from "../../../src/local.js";
import { collection } from "../../../src/records.js";
import { Engine } from "../../../src/sync/engine.js";
import type { Platform } from "../../../src/sync/runner.js";
import { collectionOptions } from "../../../src/tanstack.js";
import { type DocProvider, syncDoc } from "../../../src/yjs.js";
import { type Edge, tokenOf } from "../edge.js";
import { Link } from "../link.js";
import type { World } from "../world.js";
import { Actor } from "./actor.js";
import { Browser, type BrowserOptions } from "./browser.js";
import { type App, CARDS, type Cards } from "./cards.js";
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

export interface Tabs extends BrowserOptions {
  /** In how many tabs the user works. */
  readonly apps: number;
  /** When a further tab opens, which has the copy but never opens a collection. */
  readonly bare: "first" | "last" | "none";
}

export const ONE_TAB: Tabs = { apps: 1, bare: "none", messageMs: 0, hasLocks: true };

/** What ends when the app is closed. The app opens each layer when it first needs it. */
interface Tab {
  readonly engine: Engine;
  readonly local: Local;
  editor?: Editor | undefined;
  cards?: Cards;
  rows?: Rows;
  files?: Files;
  document?: OpenDocument | undefined;
}

export class User extends Actor {
  readonly isBackend = false;
  readonly link: Link;
  readonly resends: Resends;
  readonly tabs: Tabs;
  readonly #world: World;
  readonly #browser: Browser;
  /** The user works in the first one. */
  readonly #appTabs: Tab[] = [];
  #bareTab: Tab | undefined;

  constructor(
    world: World,
    edge: Edge,
    name: string,
    app: App,
    { resends, tabs }: Pick<User, "resends" | "tabs">,
  ) {
    super(name, app);
    this.resends = resends;
    this.tabs = tabs;
    this.#world = world;
    this.#browser = new Browser(world, tabs);
    this.link = new Link(world, edge, false);
  }

  get program(): object {
    return this.#tab;
  }

  get editor(): Editor | undefined {
    return this.#tab.editor;
  }

  set editor(editor: Editor | undefined) {
    this.#tab.editor = editor;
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

  setOnline(isOnline: boolean): void {
    this.link.state = isOnline ? "up" : "down";
    // A browser reports both.
    if (isOnline) for (const { engine } of this.#allTabs) engine.retry();
    else this.link.disconnect();
  }

  /** Waits in the tab without collections if there is one, so that it installs the pulls. */
  async synced(options?: { readonly signal: AbortSignal }): Promise<void> {
    await (this.#bareTab ?? this.#tab).local.synced(options);
    await this.refresh();
  }

  /** Waits until each tab has what the others have stored. */
  refresh(): Promise<void> {
    return this.#browser.refresh();
  }

  /** Moves on to the next tab. A form stays open in its tab. */
  async switchTab(): Promise<void> {
    this.#appTabs.push(this.#appTabs.shift() as Tab);
    await this.refresh();
  }

  async open(): Promise<void> {
    const { apps, bare } = this.tabs;
    if (bare === "first") this.#bareTab = await this.#openTab();
    while (this.#appTabs.length < apps) this.#appTabs.push(await this.#openTab());
    if (bare === "last") this.#bareTab = await this.#openTab();
  }

  /** Closes the tab in which the user works. Call {@link reopenTab} next. */
  async closeTab(): Promise<void> {
    this.closeEditor();
    await this.#tab.rows?.cleanup();
    await this.closeDocument();
    this.#browser.remove(this.#tab.engine);
    await this.local.close();
  }

  async reopenTab(): Promise<void> {
    this.#appTabs[0] = await this.#openTab();
  }

  closeEditors(): void {
    for (const tab of this.#appTabs) {
      tab.editor?.close();
      tab.editor = undefined;
    }
  }

  /** Ends the device without waiting for anything, even after a failure. */
  async stop(): Promise<void> {
    this.closeEditors();
    await Promise.all(this.#allTabs.map(({ engine }) => engine.close()));
  }

  get #tab(): Tab {
    return this.#appTabs[0] as Tab;
  }

  get #allTabs(): Tab[] {
    return this.#appTabs.concat(this.#bareTab ?? []);
  }

  async #openTab(): Promise<Tab> {
    const { random, servers } = this.#world;
    const options = {
      ...LIMITS,
      storage: this.#browser.storage,
      prefixes: ["a/"],
      canSignIn: true,
      resends: this.resends === "at once",
      servers: servers.names.length,
      random: () => random.fraction(),
    };
    const engine = new Engine(options, this.#platform());
    this.#world.checkProtocol(engine);
    await engine.open();
    const local = new LocalCopy(engine, values);
    local.onEvent((event) => this.#heard(event));
    this.#browser.add(engine);
    return { engine, local };
  }

  #heard(event: LocalEvent): void {
    if (event.type === "status") this.hasMetQuota ||= event.status.error?.detail === "quota";
    else this.#world.history.count(`event ${event.type}`);
    if (event.type === "rejected") this.refusedKeys.push(event.change.key);
    if (event.type !== "lost") return;
    this.refusedKeys.push(event.key);
    this.hasMetFullKey = event.error.code === "VC_TOO_MANY_SIBLINGS";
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
