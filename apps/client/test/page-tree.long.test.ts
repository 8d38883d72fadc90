/**
 * The tree of keys on the page: every key can be reached, while another client writes.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { Client } from "@vclock/sdk";
import { axe, chromiumPath, skipped } from "@vclock/toolkit/browser";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";

import { MemoryCluster } from "./support/memory-cluster.js";
import { button, says, TestPage } from "./support/page.js";

/** More than the tree shows at once. */
const KEYS = 450;

describe.skipIf(chromiumPath === undefined)(`the tree of keys${skipped}`, () => {
  let cluster: MemoryCluster;
  let client: Client;
  let shared: TestPage;

  beforeAll(async () => {
    cluster = await MemoryCluster.start();
    client = await cluster.connect();
    shared = await TestPage.open(cluster.page);
  }, 120_000);
  afterEach(() => shared.expectNoErrors());
  afterAll(async () => {
    await Promise.all([shared?.close(), client?.close()]);
    await cluster?.stop();
  });

  const item = (page: Page, name: string) => page.locator(`.key-list [title="${name}"]`);
  const focused = (page: Page) => page.evaluate<string>("document.activeElement.title");
  const find = (page: Page) => page.getByLabel("Find keys");

  it("shows all keys if there are only a few", async () => {
    const page = await shared.look("keys");
    await page.getByText("There are no keys yet.").waitFor();
    for (const key of ["flags/dark", "flags/shop/tax", "flags/shop/vat", "lunch"]) {
      await client.update(key, key);
    }
    await item(page, "flags/shop/vat").waitFor();
    await expect
      .poll(() => page.locator(".key-list [role=treeitem]").allTextContents())
      .toEqual([
        "flags/3 keys",
        "shop/2 keys",
        "taxflags/shop/tax string",
        "vatflags/shop/vat string",
        "darkflags/dark string",
        "lunchlunch string",
      ]);
    await page.getByText("4 keys", { exact: true }).waitFor();
  });

  it("reaches every key of a long branch, with the mouse and the keyboard", async () => {
    const names = Array.from({ length: KEYS }, (_, i) => `many/${String(i).padStart(4, "0")}`);
    await Promise.all(names.map((name) => client.update(name, name)));
    const page = await shared.look("keys");
    await says(item(page, "many/"), `many/${KEYS} keys`);
    expect(await item(page, names[0] ?? "").count()).toBe(0);
    await item(page, "many/").click();
    for (const last of [199, 399, 449]) {
      await item(page, names[last] ?? "").waitFor();
      expect(await item(page, names[last + 1] ?? "").count()).toBe(0);
      if (last < 449) await page.getByRole("treeitem", { name: "Show more" }).click();
    }
    await item(page, "lunch").focus();
    await page.keyboard.press("Home");
    expect(await focused(page)).toBe("flags/");
    await page.keyboard.press("ArrowLeft");
    await item(page, "flags/dark").waitFor({ state: "detached" });
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowRight");
    expect(await focused(page)).toBe(names[0]);
    await page.keyboard.press("ArrowLeft");
    expect(await focused(page)).toBe("many/");
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: names[0] ?? "", exact: true }).waitFor();
    // The tree is one stop for the Tab key.
    await page.keyboard.press("Tab");
    expect(await page.evaluate("document.activeElement.closest('.key-list')")).toBeNull();
    await page.keyboard.press("Shift+Tab");
    expect(await focused(page)).toBe(names[0]);
  });

  it("keeps open branches, scroll and focus when another client writes", async () => {
    const page = await shared.look("keys/many%2F0150");
    const link = item(page, "many/0150");
    await link.focus();
    const top = () => link.evaluate((element) => Math.round(element.getBoundingClientRect().top));
    const before = await top();
    await client.update("many/0000/new", "v");
    await client.update("another", "v");
    await client.update("many/0140", "mine", { context: "none" });
    await item(page, "another").waitFor();
    await says(item(page, "many/0140"), "0140conflict");
    await item(page, "many/0000/new").waitFor();
    expect(Math.abs((await top()) - before)).toBeLessThan(2);
    expect(await focused(page)).toBe("many/0150");
    await link.press("Home");
    await says(item(page, "many/"), `many/1 in conflict${KEYS + 1} keys`);
    await page.getByLabel("Only conflicts").check();
    await page.getByText("1 key", { exact: true }).waitFor();
    await page.getByLabel("Only conflicts").uncheck();
  });

  it("finds keys by their beginning, and then by any part", async () => {
    const page = await shared.look("keys");
    await find(page).fill("many/044");
    await page.getByText("10 keys", { exact: true }).waitFor();
    await find(page).fill("SHOP");
    await page.getByText("These contain it:").waitFor();
    expect(await page.locator(".key-list .name").allTextContents()).toEqual([
      "flags/shop/tax",
      "flags/shop/vat",
    ]);
    await find(page).fill("nothing like this");
    await page.getByText("None contains it.").waitFor();
    await find(page).fill("");
    await item(page, "lunch").waitFor();
  });

  it("shows the value, type and TTL of each key, and follows changes", async () => {
    await client.update("kinds/lease", { by: "ann" }, { ttlMs: 5.5 * 3_600_000 });
    await client.update("kinds/price", 5);
    await client.counter("kinds/visits").add(7);
    const page = await shared.look("keys?prefix=kinds%2F");
    await item(page, "kinds/visits").scrollIntoViewIfNeeded();
    const preview = (name: string) => item(page, `kinds/${name}`).locator(".preview");
    await says(preview("lease"), /^{ "by": "ann" } JSON · expires in 5 ?h/);
    await says(preview("price"), /^5 number$/);
    await says(preview("visits"), /^7 counter$/);
    await client.counter("kinds/visits").add(1);
    await says(preview("visits"), /^8 counter$/);
  });

  it("reads only the keys that are in view", async () => {
    const page = await shared.look("keys?prefix=many%2F");
    await item(page, "many/0001").scrollIntoViewIfNeeded();
    await says(item(page, "many/0001"), "many/0001 string");
    expect(await item(page, "many/0100").locator(".preview").textContent()).toBe(" ");
    await item(page, "many/0100").scrollIntoViewIfNeeded();
    await says(item(page, "many/0100"), "many/0100 string");
  });

  it("opens a link on the key on a phone, with a way back to the list", async () => {
    const page = await shared.look("keys/lunch", { width: 320 });
    await says(page.locator(".sibling"), "lunch");
    expect(await find(page).isVisible()).toBe(false);
    expect(await axe(page)).toEqual([]);
    await page.getByRole("link", { name: "All keys" }).click();
    await find(page).waitFor();
  });

  it("has a link to each branch, for bookmarks and the back button", async () => {
    const page = await shared.look("keys?prefix=flags%2Fshop%2F");
    await item(page, "flags/shop/tax").click();
    await says(page.locator(".sibling"), "flags/shop/tax");
    await page.goBack();
    await page.getByRole("heading", { name: "Export flags/shop/" }).waitFor();
    await expect
      .poll(() => page.getByLabel("Key", { exact: true }).inputValue())
      .toBe("flags/shop/");
    await page.goForward();
    await says(page.locator(".sibling"), "flags/shop/tax");
  });

  it("exports a branch to a file that vc import reads", async () => {
    const values = {
      text: "pizza",
      data: { at: new Date(0), id: 2n ** 60n, list: [1, null] },
      special: { $date: "no date" },
      // In JSON, both have the same digits.
      double: { atNanos: 1.712_345_678_901e18 },
      bigint: { atNanos: 1_712_345_678_901_000_000n },
      bytes: Uint8Array.of(0, 255),
    };
    for (const [name, value] of Object.entries(values)) {
      await client.update(`out/${name}`, value as never);
    }
    await client.update("out/torn", "a");
    await client.update("out/torn", "b", { context: "none" });
    const exported = async () => {
      const { stdout } = await cluster.vc("export", "out/");
      return stdout.split("\n").slice(1).sort();
    };
    const before = await exported();
    const page = await shared.look("keys?prefix=out%2F");
    await page.getByText("vc export out/ > keys.jsonl").waitFor();
    const saving = page.waitForEvent("download");
    await button(page, "Save as file").click();
    const dir = mkdtempSync(join(tmpdir(), "vc-tree-"));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const file = join(dir, "keys.jsonl");
    await (await saving).saveAs(file);
    for (const name of [...Object.keys(values), "torn"]) await client.delete(`out/${name}`);
    expect((await cluster.vc("import", file)).code).toBe(0);
    expect(await exported()).toEqual(before);
  });

  it.each([
    ["light", 1280],
    ["dark", 320],
  ] as const)("is accessible to all in %s at %i pixels", async (theme, width) => {
    const page = await shared.look("keys?prefix=flags%2F", { theme, width });
    await item(page, "flags/dark").waitFor();
    expect(await axe(page)).toEqual([]);
  });

  it("counts only the first keys of a branch in a large store", async () => {
    for (let user = 0; user < 50; user++) {
      const keys = Array.from({ length: 1_000 }, (_, at) => `crowd/${user}/${at}`);
      await client.updateMany(keys.map((key) => [key, 1] as const));
    }
    const page = await shared.look("keys");
    await item(page, "crowd/").getByText(/\d\+/).click();
    await says(item(page, "crowd/9/"), "9/100+ keys");
  }, 120_000);
});
