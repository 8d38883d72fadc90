/**
 * A real browser for tests: starts it, opens pages, and lists their errors.
 *
 * @example
 * const browser = await launch();
 * const [page, wrong] = await open(browser, "http://127.0.0.1:9980/");
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";

import type { Result, RunOptions } from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";

/**
 * The browser in `VC_CHROMIUM`, or one on the `PATH`. Chrome comes first, because Ubuntu does not
 * allow every Chromium its sandbox.
 */
export const chromiumPath: string | undefined =
  process.env["VC_CHROMIUM"] ?? onPath("google-chrome") ?? onPath("chromium");

/**
 * Chromium without its own user interface, which needs less CPU. A full run uses the whole
 * browser.
 */
const shellPath =
  process.env["VC_CHROMIUM"] === undefined && process.env["FULL"] === undefined
    ? onPath("chromium-headless-shell")
    : undefined;

/** A suffix for the names of tests, which says why they are skipped. */
export const skipped: string =
  chromiumPath === undefined ? ", SKIPPED: no Chromium is installed here" : "";

function onPath(program: string): string | undefined {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  return folders.map((folder) => join(folder, program)).find((file) => existsSync(file));
}

const DISABLED_FEATURES = [
  // Even without a window, these load pages and processes that cost a second of CPU per profile.
  "InitialWebUI",
  "PreloadTopChromeWebUI",
  "SpareRendererForSitePerProcess",
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxFullPopup",
  "WebUIOmniboxPopup",
  "WebUIReloadButton",
  // Playwright disables these, but Chromium reads only the last such list.
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "ThirdPartyStoragePartitioning",
];

/** The flags that turn off what no test needs. */
export const LEAN_FLAGS: readonly string[] = [
  "--disable-gpu",
  "--disable-quic",
  `--disable-features=${DISABLED_FEATURES.join()}`,
];

/** @param flags more flags for Chromium */
export function launch(flags: readonly string[] = []): Promise<Browser> {
  return chromium.launch({
    executablePath: shellPath ?? chromiumPath ?? "",
    // Chromium's sandbox does not work for root.
    chromiumSandbox: process.getuid?.() !== 0,
    args: [...LEAN_FLAGS, ...flags],
  });
}

/**
 * Opens a page.
 * @returns also a list that gets its errors, its warnings, and its requests to other hosts
 */
export async function open(
  browser: Browser,
  address: string,
  { width = 1280, theme = "light" }: { width?: number; theme?: "light" | "dark" } = {},
): Promise<[Page, string[]]> {
  const page = await browser.newPage({ viewport: { width, height: 860 }, colorScheme: theme });
  // The machine may be busy.
  page.setDefaultTimeout(20_000);
  const wrong: string[] = [];
  page.on("pageerror", (error) => wrong.push(error.message));
  page.on("console", (message) => {
    // The page itself shows answers such as 503. On a page from a file, Chromium complains about
    // icons and styles that it does show.
    const isExpected = message.text().startsWith("Failed to load resource");
    if (!isExpected && address.startsWith("http")) wrong.push(message.text());
  });
  page.on("request", (request) => {
    const { origin, protocol } = new URL(request.url());
    if (protocol.startsWith("http") && origin !== new URL(address).origin) {
      wrong.push(request.url());
    }
  });
  await page.goto(address);
  return [page, wrong];
}

const axePath = createRequire(import.meta.url).resolve("axe-core/axe.min.js");
const AXE_OPTIONS: RunOptions = {
  runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
  // Describing the elements that pass takes about as long as checking them.
  resultTypes: ["violations"],
};

/**
 * What axe finds wrong by WCAG 2.2 AA, one line each, and whether the page needs a scroll bar
 * below.
 */
export async function axe(page: Page): Promise<string[]> {
  if (!(await page.evaluate<boolean>("'axe' in globalThis"))) {
    await page.evaluate(readFileSync(axePath, "utf8"));
  }
  const violations = await page.evaluate<Result[]>(
    `axe.run(document, ${JSON.stringify(AXE_OPTIONS)}).then(({ violations }) => violations)`,
  );
  const found = violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, failureSummary }) => `${id}: ${html.slice(0, 200)} ${failureSummary ?? ""}`),
  );
  const excess = await page.evaluate<number>("document.documentElement.scrollWidth - innerWidth");
  return excess > 0 ? [...found, `the page is ${excess} pixels too wide`] : found;
}
