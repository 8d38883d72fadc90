/** The servers that the benchmark `network` compares, each with two devices. */
import { randomUUID } from "node:crypto";
import type { ServerOptions } from "@vclock/server";
import type { BrowserContext } from "playwright-core";
import type { Run } from "../benchmark.js";
import { bundle } from "../browser/tab.js";
import { isWanted } from "../systems/start.js";
import { startCompressingYjs, startYjs } from "../systems/yjs.js";
import { type Board, BoardServer } from "./board-server.js";
import type { Card } from "./cards.js";
import type { Pair } from "./cases.js";
import { RemoteTab } from "./remote-tab.js";

export class Stage {
  /** The first is vclock with its defaults. */
  readonly sides: (Pair & { readonly title: string })[] = [];
  readonly #run: Run;
  readonly #browsers: readonly [BrowserContext, BrowserContext];
  readonly #devices: RemoteTab[] = [];

  constructor(run: Run, browsers: readonly [BrowserContext, BrowserContext]) {
    this.#run = run;
    this.#browsers = browsers;
  }

  async start(): Promise<void> {
    const { settings, workspace } = this.#run;
    const add = (title: string, pair: Pair): void => void this.sides.push({ title, ...pair });
    add("vclock", await this.vclock({ dataDir: null }));
    if (isWanted(settings, "yjs")) {
      add("Yjs", await this.#yjs(await startYjs(workspace)));
      add("Yjs, compressed", await this.#yjs(await startCompressingYjs(workspace)));
    }
    add("vclock, not compressed", await this.vclock({ dataDir: null, compression: false }));
  }

  async vclock(options: Partial<ServerOptions>): Promise<Pair & { readonly server: BoardServer }> {
    const server = await BoardServer.start(this.#run.workspace, options);
    const devices = await this.#open(server.url, "network-vclock");
    return { ...devices, server, addBoard: (cards) => server.addBoard(cards) };
  }

  async close(): Promise<void> {
    await Promise.all(this.#devices.map(({ link }) => link.close()));
  }

  async #yjs({ url }: { readonly url: string }): Promise<Pair> {
    const devices = await this.#open(url, "network-yjs");
    const addBoard = async (cards: readonly Card[] = []): Promise<Board> => {
      const seat = { space: randomUUID(), token: "" };
      if (cards.length > 0) await devices.writer.tab.call("fill", seat, cards);
      return { owner: seat, member: seat };
    };
    return { ...devices, addBoard };
  }

  async #open(url: string, page: string): Promise<Omit<Pair, "addBoard">> {
    const code = await bundle(page, this.#run.settings);
    const writer = await RemoteTab.open(this.#browsers[0], url, code);
    const reader = await RemoteTab.open(this.#browsers[1], url, code);
    this.#devices.push(writer, reader);
    return { writer, reader, host: new URL(url).host };
  }
}
