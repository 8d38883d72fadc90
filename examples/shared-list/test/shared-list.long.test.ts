/** Plays the story of the README in Chromium, against what `npm start` runs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { axe, chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts } from "@vclock/toolkit/ports";
import type { BrowserContext, Page } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";

const dir = join(import.meta.dirname, "..");

/** Starts the demo with an empty list, and a browser. */
async function start() {
  const [port] = await freePorts(1);
  const cwd = await mkdtemp(join(tmpdir(), "vclock-shared-list-"));
  const demo = spawn(process.execPath, [join(dir, "dist/start.js")], {
    cwd,
    env: { ...process.env, PORT: `${port}` },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(demo, "exit");
  onTestFinished(async () => {
    demo.kill("SIGKILL");
    await exited;
    await rm(cwd, { recursive: true });
  });
  let printed = "";
  demo.stdout.on("data", (data) => (printed += data));
  const baseURL = `http://localhost:${port}`;
  await expect.poll(() => printed).toContain(`Open ${baseURL} `);
  const browser = await launch();
  onTestFinished(() => browser.close());
  return { newProfile: () => browser.newContext({ baseURL, locale: "en-GB" }) };
}

async function signIn(profile: BrowserContext, user: string): Promise<Page> {
  const page = await profile.newPage();
  page.setDefaultTimeout(60_000);
  await page.goto("/");
  await page.getByLabel("Your name").fill(user);
  await page.keyboard.press("Enter");
  await expectStatus(page, `${user} is online`);
  return page;
}

const itemOf = (page: Page) => page.getByLabel("Item", { exact: true });
const versionsOf = (page: Page) => page.getByRole("group").getByRole("button");
const expectStatus = (page: Page, status: string) =>
  expect.poll(() => page.getByRole("status").innerText()).toBe(status);

async function enter(page: Page, label: "Item" | "New item", text: string): Promise<void> {
  await page.getByLabel(label, { exact: true }).fill(text);
  await page.keyboard.press("Enter");
}

async function expectItem(pages: readonly Page[], text: string): Promise<void> {
  for (const page of pages) {
    await expect.poll(() => itemOf(page).inputValue()).toBe(text);
    await expect.poll(() => versionsOf(page).count()).toBe(0);
  }
}

/** Both users see ann's "Oat milk" and bob's "Soy milk". */
async function expectConflict(pages: readonly Page[]): Promise<void> {
  for (const page of pages) {
    await expect
      .poll(async () => (await versionsOf(page).allInnerTexts()).sort())
      .toEqual([
        expect.stringMatching(/^Oat milk\nann, [\d/]{10}, [\d:]{8}$/),
        expect.stringMatching(/^Soy milk\nbob, [\d/]{10}, [\d:]{8}$/),
      ]);
  }
}

async function editApart(ann: Page, bob: Page, setOffline: (is: boolean) => Promise<void>) {
  await enter(ann, "New item", "Milk");
  await expectItem([ann, bob], "Milk");
  await setOffline(true);
  await enter(bob, "Item", "Soy milk");
  await expectStatus(bob, "bob is offline · 1 to sync");
  await enter(ann, "Item", "Oat milk");
  await expectItem([ann], "Oat milk");
  await expectItem([bob], "Soy milk");
  await setOffline(false);
  await expectConflict([ann, bob]);
}

describe.skipIf(chromiumPath === undefined)(
  `the shared list${skipped}`,
  { timeout: 300_000 },
  () => {
    it("shows a conflict between two windows after the switch, and one click resolves it", async () => {
      const profile = await (await start()).newProfile();
      const [ann, bob] = [await signIn(profile, "ann"), await signIn(profile, "bob")];
      await editApart(ann, bob, (isOffline) => bob.getByRole("switch").setChecked(isOffline));

      expect(await axe(ann)).toEqual([]);
      await ann.setViewportSize({ width: 320, height: 640 });
      await ann.emulateMedia({ colorScheme: "dark" });
      expect(await axe(ann)).toEqual([]);

      await versionsOf(ann).filter({ hasText: "bob" }).click();
      await expectItem([ann, bob], "Soy milk");
      await bob.getByLabel("Done: Soy milk").click();
      await expect.poll(() => ann.getByLabel("Done: Soy milk").isChecked()).toBe(true);
      await ann.getByLabel("Delete Soy milk").click();
      await expect.poll(() => itemOf(bob).count()).toBe(0);
    });

    it("does the same in the browser's offline mode, and by keyboard", async () => {
      const { newProfile } = await start();
      const ann = await signIn(await newProfile(), "ann");
      const bob = await signIn(await newProfile(), "bob");
      const errors = await bob.getByRole("status").evaluateHandle((status: HTMLElement) => {
        const titles: string[] = [];
        new MutationObserver(() => titles.push(status.title)).observe(status, { attributes: true });
        return titles;
      });
      await editApart(ann, bob, (isOffline) => bob.context().setOffline(isOffline));
      // The copy did not wait for a timeout to notice.
      expect(await errors.jsonValue()).toContain("The browser is offline");

      await versionsOf(ann).filter({ hasText: "ann" }).press("Enter");
      await expectItem([ann, bob], "Oat milk");
      expect(await ann.locator(":focus").inputValue()).toBe("Oat milk");
    });

    it("keeps an edit that arrives while the user types", async () => {
      const { newProfile } = await start();
      const ann = await signIn(await newProfile(), "ann");
      const bob = await signIn(await newProfile(), "bob");
      await enter(ann, "New item", "Milk");
      await itemOf(bob).fill("Soy");
      await enter(ann, "Item", "Oat milk");
      // When bob has this later item, he has ann's edit, too.
      await enter(ann, "New item", "Tea");
      await bob.getByLabel("Delete Tea").waitFor();
      await bob.keyboard.type(" milk\n");
      await expectConflict([ann, bob]);
    });
  },
);

it("has fewer than 20 lines of sync code", async () => {
  const code = await readFile(join(dir, "src/sync.ts"), "utf8");
  expect(code.trimEnd().split("\n").length).toBeLessThan(20);
});
