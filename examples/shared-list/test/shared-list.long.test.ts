/** Two users in Chromium, Firefox and WebKit, against what `npm start` runs. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { OTHER_BROWSERS } from "@vclock/toolkit/browsers/other-browsers";
import type { Page } from "playwright-core";
import { afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type Demo, startDemo } from "./support/demo.js";
import { type Devices, inChromium, inOther } from "./support/devices.js";
import {
  add,
  button,
  createProject,
  edit,
  enter,
  expectNote,
  expectStatus,
  expectTitles,
  goOffline,
  invite,
  noteOf,
  openItem,
  PATIENT,
  rowOf,
  save,
  signIn,
} from "./support/steps.js";

let demo: Demo;
let devices: Devices;
let round = 0;

/** Two new users, who share a project with the item "Milk". */
async function share(role?: string): Promise<[ann: Page, bob: Page, link: string]> {
  const ann = await signIn(await devices.newDevice(), `ann${round}`);
  await createProject(ann, "Groceries");
  await add(ann, "Milk");
  // A device may have an origin of its own.
  const link = `/${new URL(await invite(ann, role)).hash}`;
  const bob = await signIn(await devices.newDevice(), `bob${round}`, link);
  await expectTitles(bob, ["Milk"]);
  return [ann, bob, link];
}

const choicesOf = (page: Page, name: string) =>
  page.getByRole("group", { name }).getByRole("button");
const expectNoConflicts = (page: Page) => page.getByText("None. Edits of").waitFor();
const expectPhoto = (page: Page) =>
  expect
    .poll(
      () => page.locator("li img").evaluate((img: HTMLImageElement) => img.naturalWidth),
      PATIENT,
    )
    .toBe(90);
async function takePhoto(page: Page): Promise<Buffer> {
  const url = await page.evaluate(() =>
    Object.assign(document.createElement("canvas"), { width: 90, height: 60 }).toDataURL(),
  );
  return Buffer.from(await (await fetch(url)).arrayBuffer());
}

/** All that the page keeps in IndexedDB and localStorage, as text. */
function storedBy(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener("success", () => resolve(request.result)));
    // Negative keys hold the reserve, whose random bytes can spell any short word.
    const data = IDBKeyRange.lowerBound(0);
    const found: unknown[] = Object.values(localStorage);
    for (const { name = "" } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name));
      for (const each of database.objectStoreNames) {
        const store = database.transaction(each).objectStore(each);
        found.push(await Promise.all([result(store.getAllKeys()), result(store.getAll(data))]));
      }
      database.close();
    }
    return JSON.stringify(found, (_, value) => {
      if (value instanceof Blob) return "a Blob";
      const isBytes = value instanceof Uint8Array || value instanceof ArrayBuffer;
      return isBytes ? new TextDecoder().decode(value) : value;
    });
  });
}

describe.skipIf(chromiumPath === undefined)(`the app${skipped}`, { timeout: 300_000 }, () => {
  beforeAll(async () => {
    demo = await startDemo();
    return demo.stop;
  }, 120_000);

  describe("in Chromium", () => story(async () => inChromium(demo), { hasPlainHost: true }));
  for (const kind of OTHER_BROWSERS)
    describe.runIf(kind.isInstalled)(`in ${kind.name}`, () => story(() => inOther(kind, demo)));
});

/** @param hasPlainHost whether the browser knows the name in `demo.plainOrigin` */
function story(start: () => Promise<Devices>, { hasPlainHost = false } = {}): void {
  beforeAll(async () => {
    devices = await start();
    return () => devices.close();
  });
  beforeEach(() => void (round += 1));
  afterEach(async () => expect(await devices.reset()).toEqual([]), 120_000);

  it("merges edits of different fields, and lists a conflict with its authors and times", async () => {
    const [ann, bob] = await share();
    await bob.getByRole("switch").check();
    await expectStatus(bob, "Offline");
    await edit(bob, "Milk", { title: "Soy milk", assignee: `bob${round}` });
    await expectStatus(bob, "Offline · 2 to sync");
    await edit(ann, "Milk", { title: "Oat milk", due: "2030-06-01" });
    await bob.getByRole("switch").uncheck();
    for (const page of [ann, bob]) {
      await expect
        .poll(async () => (await choicesOf(page, "Title").allInnerTexts()).sort(), PATIENT)
        .toEqual([
          expect.stringMatching(/^Oat milk\nann\d+ · \d+ \w+ \d{4}, \d\d:\d\d$/),
          expect.stringMatching(/^Soy milk\nbob\d+ · \d+ \w+ \d{4}, \d\d:\d\d$/),
        ]);
    }
    await choicesOf(ann, "Title").filter({ hasText: "Soy" }).press("Enter");
    await expect.poll(() => ann.evaluate("document.activeElement.tagName"), PATIENT).toBe("H2");
    for (const page of [ann, bob]) {
      await expectNoConflicts(page);
      await rowOf(page, "Soy milk").getByText(`1 Jun · bob${round}`).waitFor();
    }

    // An edit that arrives while the form is open is not overwritten.
    await openItem(bob, "Soy milk");
    await bob.getByLabel("Title").fill("Cream");
    await edit(ann, "Soy milk", { title: "Rice milk" });
    await expectTitles(bob, ["Rice milk"]);
    await save(bob, {});
    await choicesOf(bob, "Title").filter({ hasText: "Rice" }).click();
    await expectNoConflicts(bob);

    // A delete meets an edit, and is then undone.
    await expectStatus(bob, "Online");
    await bob.getByRole("switch").check();
    await expectStatus(bob, "Offline");
    await rowOf(bob, "Rice milk").getByRole("checkbox").click();
    await expectStatus(bob, "Offline · 1 to sync");
    await openItem(ann, "Rice milk");
    await button(ann, "Delete").click();
    await expectTitles(ann, []);
    await bob.getByRole("switch").uncheck();
    // Bob's rescue would survive a delete that it meets on its way (C-6). His next edit follows it.
    await choicesOf(bob, "Deleted and edited").filter({ hasText: "Delete it" }).waitFor();
    await edit(bob, "Rice milk", { title: "Rice drink" });
    await expectTitles(ann, ["Rice drink"]);
    await choicesOf(ann, "Deleted and edited").filter({ hasText: "Delete it" }).click();
    await expectTitles(bob, []);
    await button(ann, "Undo").click();
    await expectTitles(bob, ["Rice drink"]);
  });

  it("merges votes and labels, and shows another user's edit in an open form", async () => {
    const [ann, bob] = await share();
    const votesOf = (page: Page, count: number) => button(page, `Votes for Milk: ${count}`);
    await edit(ann, "Milk", { labels: ["Idea"] });
    await rowOf(bob, "Milk").getByText("Idea").waitFor();
    await goOffline(bob);
    for (const page of [ann, bob]) await votesOf(page, 0).click();
    await edit(ann, "Milk", { labels: ["Urgent"] });
    await edit(bob, "Milk", { labels: ["Idea", "Waiting"] });
    await bob.context().setOffline(false);
    for (const page of [ann, bob]) {
      await votesOf(page, 2).waitFor();
      await rowOf(page, "Milk").getByText("Urgent · Waiting", { exact: true }).waitFor();
    }
    await votesOf(ann, 2).click();
    await votesOf(bob, 1).waitFor();

    await openItem(ann, "Milk");
    await ann.getByLabel("Title").press("Home");
    await ann.keyboard.type("Oat ");
    await edit(bob, "Milk", { assignee: `bob${round}`, labels: ["Waiting"] });
    await expect.poll(() => ann.getByLabel("Assignee").inputValue(), PATIENT).toMatch("bob");
    await ann.keyboard.type("or soy ");
    await save(ann, { labels: ["Idea"] });
    for (const page of [ann, bob]) {
      await rowOf(page, "Oat or soy Milk").getByText(`bob${round} · Idea · Urgent`).waitFor();
      await expectNoConflicts(page);
    }
  });

  it("loads offline with its items, note and photo, and syncs what was done there", async () => {
    const [ann, bob] = await share();
    await noteOf(ann).fill("Shop at six.");
    await edit(ann, "Milk", { photo: await takePhoto(ann) });
    await expectPhoto(bob);
    await noteOf(bob).getByText("Shop at six.").waitFor();
    await bob.evaluate("navigator.serviceWorker.ready");

    await goOffline(bob);
    await bob.reload();
    await expectStatus(bob, "Offline");
    await expectPhoto(bob);
    await noteOf(bob).getByText("Shop at six.").click();
    await bob.keyboard.press("End");
    await bob.keyboard.type(" Bring bags.");
    await add(bob, "Tea");
    await bob.reload();
    await expectTitles(bob, ["Tea", "Milk"]);
    await noteOf(ann).press("Home");
    await ann.keyboard.type("Friday: ");

    await bob.context().setOffline(false);
    await expectTitles(ann, ["Tea", "Milk"]);
    for (const page of [ann, bob]) await expectNote(page, "Friday: Shop at six. Bring bags.");
  });

  it(`sorts and filters${hasPlainHost ? ", on plain http" : ""}`, async () => {
    const cleo = `cleo${round}`;
    const page = await signIn(
      await devices.newDevice(),
      cleo,
      hasPlainHost ? demo.plainOrigin : "/",
    );
    expect(await page.evaluate("isSecureContext")).toBe(!hasPlainHost);
    await createProject(page, "Chores");
    for (const title of ["Dust", "Wash", "Cook"]) await add(page, title);
    await edit(page, "Wash", { due: "2030-01-02", assignee: cleo, photo: await takePhoto(page) });
    await edit(page, "Dust", { due: "2030-01-01" });
    await rowOf(page, "Cook").getByRole("checkbox").click();
    await expectTitles(page, ["Cook", "Wash", "Dust"]);
    await page.getByLabel("Sort by").selectOption("Title");
    await expectTitles(page, ["Cook", "Dust", "Wash"]);
    await button(page, "Votes for Wash: 0").click();
    await page.getByLabel("Sort by").selectOption("Votes");
    await expectTitles(page, ["Wash", "Cook", "Dust"]);
    await page.getByLabel("Sort by").selectOption("Due date");
    await expectTitles(page, ["Dust", "Wash", "Cook"]);
    await page.getByLabel("Show").selectOption("Open");
    await expectTitles(page, ["Dust", "Wash"]);
    await page.getByLabel("Show").selectOption("Mine");
    await expectTitles(page, ["Wash"]);
    await page.getByLabel("Show").selectOption("All");
    await enter(page, "Search", "OO");
    await expectTitles(page, ["Cook"]);
    await invite(page);
  });

  it("gives members roles, and tells a removed member", async () => {
    const [ann, bob, link] = await share("Reader");
    await bob.getByText("View only").waitFor();
    expect(await bob.getByLabel("New item").count()).toBe(0);
    await expect.poll(() => noteOf(bob).getAttribute("contenteditable"), PATIENT).toBe("false");
    await button(ann, "Share").click();
    await ann.getByLabel("Role of bob").selectOption("Writer");
    await add(bob, "Tea");
    await expectTitles(ann, ["Tea", "Milk"]);

    await goOffline(bob);
    await add(bob, "Too late");
    await ann.getByLabel("Remove bob").click();
    await ann.getByLabel("Role of bob").waitFor({ state: "detached" });
    await expectStatus(ann, "Online");
    await bob.context().setOffline(false);
    await bob.getByText(`You no longer have access to ann${round}’s project`).waitFor();
    await button(bob, "Discard them").click();
    await button(bob, "Take it off my list").click();
    await bob.getByText("No projects yet").waitFor();
    await expect.poll(() => storedBy(bob), PATIENT).not.toMatch(/Milk|Groceries/);
    await bob.goto(link);
    await bob.getByText("This link does not work").waitFor();
    await expectTitles(ann, ["Tea", "Milk"]);
  });

  it("lets a member leave, and the owner delete the project", async () => {
    const [ann, bob] = await share();
    await button(ann, "Share").click();
    await ann.getByLabel("Role of bob").waitFor();
    await button(bob, "Members").click();
    await button(bob, "Leave project").click();
    await bob.getByText("No projects yet").waitFor();
    await ann.getByLabel("Role of bob").waitFor({ state: "detached" });
    await button(ann, "Delete project").click();
    await ann.getByText("No projects yet").waitFor();
    await expectStatus(ann, "Online");
    expect(await ann.getByRole("alert").count()).toBe(0);
  });

  it("warns of pending changes at sign-out, and wipes the device in all tabs", async () => {
    const page = await signIn(await devices.newDevice(), `dan${round}`);
    await createProject(page, "Secrets");
    await add(page, "Synced");
    await edit(page, "Synced", { photo: await takePhoto(page) });
    await expectPhoto(page);
    await expectStatus(page, "Online");
    const other = await page.context().newPage();
    await other.goto("/");
    await expectTitles(other, ["Synced"]);
    await goOffline(page);
    await add(page, "Pending");
    await button(page, "Sign out").click();
    await button(page, "Stay signed in").click();
    const stored = await storedBy(page);
    expect(stored).toMatch("Secrets");
    expect(stored).toMatch("PNG");

    await button(page, "Sign out").click();
    await button(page, "Sign out and lose them").click();
    for (const tab of [page, other]) await tab.getByLabel("Your name").waitFor();
    await expect
      .poll(() => storedBy(page), PATIENT)
      .not.toMatch(/Secrets|Synced|Pending|dan\d|Blob|PNG/);
    await page.context().setOffline(false);
    await signIn(page, `dan${round}`);
    await expectTitles(page, ["Synced"]);
  });
}

it("has fewer than 60 lines of sync code", async () => {
  const code = await readFile(join(import.meta.dirname, "../src/sync.ts"), "utf8");
  expect(code.trimEnd().split("\n").length).toBeLessThan(60);
});
