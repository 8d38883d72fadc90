/**
 * Fills a project, and checks each view for accessibility on a desktop and a phone, light and dark.
 * With `VC_PICTURE`, it also saves the picture of the README in that file.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { axe, chromiumPath, skipped } from "@vclock/toolkit/browser";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished } from "vitest";
import { type Demo, startDemo } from "./support/demo.js";
import { openDevice } from "./support/device.js";
import {
  button,
  edit,
  expectStatus,
  goOffline,
  noteOf,
  openItem,
  rowOf,
  signIn,
} from "./support/steps.js";

const DESKTOP = { width: 1100, height: 650 };
const PHONE = { width: 360, height: 650 };
const NOTE =
  "We leave on Friday at four.\n\nThe key is under the blue pot. No signal at the lake, so sync before the bridge!";
const ITEMS = [
  { title: "Pick a weekend", done: true },
  { title: "Borrow a canoe", assignee: "demo:cleo", done: true },
  { title: "Print the trail map", assignee: "demo:ann", due: "2027-06-10" },
  { title: "Fill up the car", assignee: "demo:cleo", due: "2027-06-11" },
  { title: "Buy food", assignee: "demo:bob", due: "2027-06-10" },
  { title: "Pack board games", labels: ["Idea"], votes: ["ann", "cleo"] },
  { title: "Book the cabin", assignee: "demo:ann", due: "2027-05-28" },
];

async function fill(demo: Demo): Promise<[ann: Page, bob: Page]> {
  const device = await openDevice(demo.origin, "ann");
  await device.createProject("Groceries");
  await device.createProject("Book club");
  const space = await device.createProject("Lake weekend");
  await space.setRole("demo:cleo", "writer");
  for (const item of ITEMS) await device.itemsOf(space).insert(item);
  const link = await space.invite({ role: "writer", url: demo.origin });
  await device.local.synced();

  const ann = await demo.newDevice({ viewport: DESKTOP });
  await ann.setContent(await readFile(join(import.meta.dirname, "support/lake.svg"), "utf8"));
  const photo = await ann.locator("svg").screenshot();
  await signIn(ann, "ann");
  await ann.getByRole("link", { name: "Lake weekend" }).click();
  await edit(ann, "Book the cabin", { photo });
  await noteOf(ann).fill(NOTE);

  const bob = await signIn(await demo.newDevice({ viewport: PHONE }), "bob", link);
  await rowOf(bob, "Book the cabin").locator("img").waitFor();
  await goOffline(bob);
  await edit(bob, "Buy food", { title: "Buy food and firewood" });
  await edit(ann, "Buy food", { title: "Buy food for three days" });
  await bob.context().setOffline(false);
  for (const page of [ann, bob]) await page.locator("li mark").waitFor();
  await expectStatus(bob, "Online");
  await goOffline(bob);
  await rowOf(bob, "Pack board games").getByRole("checkbox").click();
  await expectStatus(bob, "Offline · 1 to sync");
  return [ann, bob];
}

async function savePicture(demo: Demo, ann: Page, bob: Page, path: string): Promise<void> {
  const image = async (page: Page, style: string): Promise<string> => {
    await page.evaluate(() => (document.activeElement as HTMLElement).blur());
    await page.mouse.move(0, 0);
    const png = (await page.screenshot()).toString("base64");
    return `<img src="data:image/png;base64,${png}" style="${style}">`;
  };
  await bob.emulateMedia({ colorScheme: "dark" });
  const page = await demo.newDevice({ viewport: { width: 1580, height: 726 } });
  await page.setContent(`
    <body style="margin: 0; height: 100vh; display: flex; gap: 32px; align-items: center;
      justify-content: center; background: #dfe1fb">
      ${await image(ann, "border: 1px solid #b9bce8; border-radius: 14px")}
      ${await image(bob, "border: 8px solid #3a3d4d; border-radius: 32px")}`);
  await page.screenshot({ path });
}

async function expectAccessible(page: Page): Promise<void> {
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme });
    expect.soft(await axe(page)).toEqual([]);
  }
}

it.skipIf(chromiumPath === undefined)(
  `every view is accessible, on a desktop and on a phone${skipped}`,
  async () => {
    const demo = await startDemo();
    onTestFinished(demo.stop);
    const [ann, bob] = await fill(demo);
    const path = process.env["VC_PICTURE"];
    if (path) await savePicture(demo, ann, bob, path);

    await expectAccessible(ann);
    await ann.setViewportSize({ width: 320, height: 640 });
    await expectAccessible(ann);
    await button(ann, "Share").click();
    await button(ann, "Create link").click();
    await expectAccessible(ann);
    await button(ann, "Close").click();
    await openItem(ann, "Book the cabin");
    await expectAccessible(ann);
    await button(ann, "Close").click();
    await button(ann, "Note").click();
    await noteOf(ann).waitFor();
    for (const name of ["Conflicts 1", "Menu"]) await button(ann, name).click();
    await expectAccessible(ann);
    await button(ann, "Sign out").click();
    await ann.getByLabel("Your name").waitFor();
    await expectAccessible(ann);
    expect(demo.uncaught).toEqual([]);
  },
  600_000,
);
