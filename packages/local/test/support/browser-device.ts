/**
 * The setup of tests in browsers: the app's server, and devices whose network the test controls.
 */
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import {
  type BrowserKind,
  OTHER_BROWSERS,
  type OtherBrowser,
  type Preferences,
} from "@vclock/toolkit/browsers/other-browsers";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Browser, BrowserContext } from "playwright-core";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import {
  type BarePage,
  CHROMIUM_FLAGS,
  openTab,
  type Profile,
  serveApp,
  type TabOptions,
} from "./browser.js";

/** More bytes than any request but a push has. */
export const LARGE = 4_000;

/**
 * Call it in a `describe`. It serves the app, and starts Chromium for the first profile.
 * @param more as for `serveApp`
 */
export function useApp(more?: string) {
  let app: Awaited<ReturnType<typeof serveApp>>;
  let chromium: Promise<Browser> | undefined;
  beforeAll(async () => void (app = await serveApp(more)), 120_000);
  afterAll(async () => {
    await (await chromium)?.close();
    app?.server.close();
  }, 120_000);
  return {
    get origin() {
      return app.origin;
    },
    /** In Chromium. */
    async newProfile(this: void): Promise<BrowserContext> {
      const profile = await (await (chromium ??= launch(CHROMIUM_FLAGS))).newContext();
      onTestFinished(() => profile.close());
      return profile;
    },
  };
}

/** For tests that run in each browser. @param inChromium the `newProfile` of the app */
export function allBrowsers(inChromium: () => Promise<Profile>) {
  const others = OTHER_BROWSERS.map((kind) => ({
    name: kind.name,
    isInstalled: kind.isInstalled,
    newProfile: (): Promise<Profile> => profileIn(kind),
  }));
  const isInstalled = chromiumPath !== undefined;
  return [{ name: `Chromium${skipped}`, isInstalled, newProfile: inChromium }, ...others];
}

/** Firefox or WebKit, until the test ends. */
export async function profileIn(
  kind: BrowserKind,
  preferences?: Preferences,
): Promise<OtherBrowser> {
  const browser = await kind.launch(preferences);
  onTestFinished(() => browser.close());
  return browser;
}

/** A profile of a browser, which reaches each server through a link. */
export async function deviceOf<P extends BarePage>(
  profile: Profile<P>,
  origin: string,
  ports: readonly number[],
) {
  let isLosing = false;
  const linkTo = async (port: number): Promise<TcpLink> => {
    const link: TcpLink = await TcpLink.open({ host: LOOPBACK, port }, (emit) => ({
      toClient: undefined,
      toServer: {
        push(chunk) {
          if (isLosing && chunk.length >= LARGE) {
            link.set({ toServer: "pass", toClient: "drop" });
            isLosing = false;
          }
          emit.toServer(chunk);
        },
        isFull: false,
        flush() {},
        close() {},
      },
    }));
    onTestFinished(() => link.close());
    return link;
  };
  const links = await Promise.all(ports.map(linkTo));
  const linked = links.map(({ port }) => port);
  return {
    tab: (options?: TabOptions, of = profile) => openTab(of, origin, linked, options),
    links,
    /**
     * Begins with the next large request, on its link. Any earlier, and the device could go offline
     * before it has sent it.
     */
    loseReplies: () => void (isLosing = true),
    network(this: void, delivery: "pass" | "reset") {
      for (const link of links) {
        link.set(delivery);
        if (delivery === "reset") link.disconnect();
      }
    },
  };
}

/** Clears IndexedDB in Chromium, as an eviction does. */
export async function evict(profile: BrowserContext, origin: string): Promise<void> {
  const session = await profile.newCDPSession(await profile.newPage());
  await session.send("Storage.clearDataForOrigin", { origin, storageTypes: "indexeddb" });
}
