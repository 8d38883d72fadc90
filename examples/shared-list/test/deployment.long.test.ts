/** The app beside a tab that runs its release c9607f31, with one IndexedDB. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";

import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import type { BrowserContext, Page } from "playwright-core";
import { build } from "vite";
import { afterEach, beforeAll, describe, expect, it } from "vitest";
import { type Demo, startDemo } from "./support/demo.js";
import {
  add,
  createProject,
  edit,
  expectNote,
  expectStatus,
  expectTitles,
  noteOf,
  PATIENT,
  rowOf,
  signIn,
} from "./support/steps.js";

type Release = "today" | "c9607f31";

const root = join(import.meta.dirname, "..");
const BUNDLE = join(root, "../../packages/local/testdata/bundle-c9607f31.min.js");
/** The text of each source file of that release, by its path. */
const SOURCES = join(root, "test/testdata/app-c9607f31.json");

let demo: Demo;
let oldSite: string;

async function buildOldSite(): Promise<void> {
  const sources: Record<string, string> = JSON.parse(await readFile(SOURCES, "utf8"));
  const load = (id: string) => sources[relative(root, id).replaceAll("\\", "/")];
  const alias = [{ find: /^@vclock\/local(?:\/\w+)?$/, replacement: BUNDLE }];
  const banner = 'document.documentElement.dataset.release = "c9607f31";';
  const output = { entryFileNames: "app.js", codeSplitting: false, banner };
  await build({
    root,
    logLevel: "silent",
    plugins: [{ name: "old-app", enforce: "pre", load }],
    resolve: { alias, dedupe: ["react", "yjs"] },
    build: {
      outDir: oldSite,
      minify: false,
      rolldownOptions: { output },
    },
  });
}

/** Without a service worker, which would serve one release to all tabs. */
async function newProfile(): Promise<BrowserContext> {
  return (await demo.newDevice({ serviceWorkers: "block" })).context();
}

async function newTab(profile: BrowserContext, release: Release): Promise<Page> {
  const page = await profile.newPage();
  if (release === "today") return page;
  await page.route("/assets/*.js", (route) => route.fulfill({ path: join(oldSite, "app.js") }));
  return page;
}

async function releaseOf(page: Page): Promise<string> {
  return (await page.locator("html").getAttribute("data-release")) ?? "today";
}

/** The width of a photo tells whose it is. */
const widthOf = (word: string): number => 20 * word.length;

/** Adds a record, a file and some text. */
async function write(page: Page, word: string): Promise<void> {
  await page.bringToFront();
  await noteOf(page).press("ControlOrMeta+End");
  await page.keyboard.insertText(`${word}.`);
  await add(page, word);
  const photo = await page.screenshot({ clip: { x: 0, y: 0, width: widthOf(word), height: 60 } });
  await edit(page, word, { photo });
}

async function expectWords(page: Page, words: readonly string[]): Promise<void> {
  await page.bringToFront();
  await expectTitles(page, words.toReversed());
  await expectNote(page, `${words.join(".")}.`);
  for (const word of words) {
    const image = rowOf(page, word).locator("img");
    const width = () => image.evaluate((each: HTMLImageElement) => each.naturalWidth);
    await expect.poll(width, PATIENT).toBe(widthOf(word));
  }
}

describe.skipIf(chromiumPath === undefined)(`a deployment${skipped}`, { timeout: 300_000 }, () => {
  beforeAll(async () => {
    oldSite = await mkdtemp(join(tmpdir(), "vclock-old-site-"));
    await buildOldSite();
    demo = await startDemo();
    return () => Promise.all([demo.stop(), rm(oldSite, { recursive: true })]);
  }, 180_000);

  afterEach(async () => {
    for (const profile of demo.browser.contexts()) await profile.close();
    expect(demo.uncaught.splice(0)).toEqual([]);
  });

  it.each<[Release, Release, string]>([
    ["c9607f31", "today", "ann"],
    ["today", "c9607f31", "bob"],
  ])("a tab of %s syncs for one of %s", async (first, second, user) => {
    const profile = await newProfile();
    const leader = await signIn(await newTab(profile, first), user);
    await createProject(leader, "Groceries");
    await write(leader, "Tea");
    const follower = await newTab(profile, second);
    await follower.goto(leader.url());
    expect([await releaseOf(leader), await releaseOf(follower)]).toEqual([first, second]);
    await expectWords(follower, ["Tea"]);
    await write(follower, "Milk");
    await expectWords(leader, ["Tea", "Milk"]);
    await write(leader, "Bread");
    await expectWords(follower, ["Tea", "Milk", "Bread"]);
    await expectStatus(follower, "Online");
    const lock = { name: `vclock:shared-list-${user}#4` };
    expect(await leader.evaluate(() => navigator.locks.query())).toMatchObject({
      held: [lock],
      pending: [lock],
    });

    await leader.close();
    await write(follower, "Apples");
    const other = await signIn(await demo.newDevice(), user, follower.url());
    await expectWords(other, ["Tea", "Milk", "Bread", "Apples"]);
  });

  it("a rolled-back app sends the pending records, text and files", async () => {
    const profile = await newProfile();
    const today = await signIn(await newTab(profile, "today"), "cyd");
    await createProject(today, "Groceries");
    await write(today, "Tea");
    const url = today.url();
    const other = await signIn(await demo.newDevice(), "cyd", url);
    await expectWords(other, ["Tea"]);
    await today.getByRole("switch").check();
    await expectStatus(today, /^Offline/);
    await write(today, "Milk");
    // The form closes before its photo is stored.
    await expectWords(today, ["Tea", "Milk"]);
    await expectStatus(today, /^Offline · \d+ to sync$/);
    await today.close();
    await expectWords(other, ["Tea"]);

    const old = await newTab(profile, "c9607f31");
    await old.goto(url);
    expect(await releaseOf(old)).toBe("c9607f31");
    await expectWords(old, ["Tea", "Milk"]);
    await expectStatus(old, "Online");
    await expectWords(other, ["Tea", "Milk"]);
  });
});
