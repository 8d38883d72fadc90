/** A device that reaches its server over a link of its own, as a phone or a laptop does. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { BrowserContext } from "playwright-core";
import { type Bundle, Tab } from "../browser/tab.js";

export const ROUND_TRIP_MS = 100;
export const BITS_PER_SECOND = 10_000_000;

export class RemoteTab {
  private constructor(
    readonly tab: Tab,
    readonly link: TcpLink,
  ) {}

  /** @param url any page of the server */
  static async open(browser: BrowserContext, url: string, code: Bundle): Promise<RemoteTab> {
    const { port, pathname } = new URL(url);
    const link = await TcpLink.open({ host: LOOPBACK, port: Number(port) });
    link.delay(ROUND_TRIP_MS);
    link.limit(BITS_PER_SECOND / 8);
    return new RemoteTab(await Tab.open(browser, `http://${link.address}${pathname}`, code), link);
  }

  /** Calls a method that times itself. @returns its time, and what the server sent meanwhile */
  async measure(
    method: string,
    ...args: readonly unknown[]
  ): Promise<{ readonly ms: number; readonly downloadKB: number }> {
    const before = this.link.bytes.toClient;
    const ms = await this.tab.step(method, () => this.tab.call(method, ...args));
    return { ms, downloadKB: (this.link.bytes.toClient - before) / 1_000 };
  }

  /** Closes the copy, and reloads the page. */
  async reset(): Promise<void> {
    await this.tab.call("close");
    await this.tab.reload();
  }
}
