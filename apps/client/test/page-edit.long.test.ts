/**
 * One key on the page: its value is edited, copied and saved, and a conflict is compared and
 * merged, while another client writes as well.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import type { Client, Data } from "@vclock/sdk";
import { axe, chromiumPath, skipped } from "@vclock/toolkit/browser";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";

import { type Commands, sharedCluster } from "./support/cluster.js";
import { button, edit, says, TestPage, writeAnyway } from "./support/page.js";

describe.skipIf(chromiumPath === undefined)(`a key on the page${skipped}`, () => {
  const dir = mkdtempSync(join(tmpdir(), "vc-edit-"));
  let cluster: Commands & { readonly page: string };
  let client: Client;
  let shared: TestPage;
  let count = 0;
  /** A new one for each test. */
  let key: string;

  beforeAll(async () => {
    cluster = await sharedCluster();
    client = await cluster.connect();
    shared = await TestPage.open(cluster.page);
    await shared.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  }, 120_000);
  beforeEach(() => {
    count += 1;
    key = `page-edit/${count}`;
  });
  afterEach(() => shared.expectNoErrors());
  afterAll(async () => {
    await Promise.all([shared?.close(), client?.close()]);
    rmSync(dir, { recursive: true, force: true });
  });

  const look = () => shared.look(`keys/${encodeURIComponent(key)}`);
  const write = (value: Data, context?: "none") =>
    client.update(key, value as string, context === undefined ? {} : { context });
  const stored = async () => {
    const { versions } = await client.read(key);
    return versions.map((version) => ("value" in version ? version.value : undefined));
  };
  const pick = (page: Page, name: string | RegExp) => page.getByRole("checkbox", { name });
  const merged = (page: Page) => page.getByLabel("Merged value");

  it.each<[string, Data, string, string, Data]>([
    [
      "dates and large integers in JSON",
      { at: new Date(5), id: 2n ** 60n, raw: Uint8Array.of(7), n: 1 },
      '"n": 1',
      '"n": 2',
      { at: new Date(5), id: 2n ** 60n, raw: Uint8Array.of(7), n: 2 },
    ],
    ["a text", "12", "12", "13", "13"],
    ["the line ends of a text", "one\r\ntwo\r\n", "two", "2", "one\r\n2\r\n"],
    ["bytes that are a text", Buffer.from("a: 1\n"), "1", "2", Buffer.from("a: 2\n")],
    ["other bytes", Uint8Array.of(0, 255), "ff", "fe", Uint8Array.of(0, 254)],
  ])("keeps %s while the rest is edited", async (_, before, from, to, after) => {
    await write(before);
    const page = await look();
    const field = await edit(page);
    await expect.poll(() => field.evaluate("document.activeElement.tagName")).toBe("TEXTAREA");
    await field.fill((await field.inputValue()).replace(from, to));
    await button(page, "Write").click();
    await says(page.locator(".note.good"), "Written.");
    const [value] = await stored();
    expect(value instanceof Uint8Array ? Buffer.from(value) : value).toEqual(
      after instanceof Uint8Array ? Buffer.from(after) : after,
    );
    await expect.poll(() => page.evaluate("document.activeElement.textContent")).toBe("Edit");
  });

  it("offers to make a text a number that looks like one", async () => {
    const page = await look();
    await page.getByLabel("Value", { exact: true }).fill("5");
    await button(page, "Make it a number").click();
    await button(page, "Write").click();
    await button(page, "Add 1").click();
    await expect.poll(stored).toEqual([6]);
  });

  it("writes a new value with the type that was chosen before the text", async () => {
    const page = await look();
    await page.getByLabel("Type").selectOption("JSON");
    await page.getByLabel("Value", { exact: true }).fill("5");
    await button(page, "Write").click();
    await says(page.locator(".note.good"), "Written.");
    expect(await stored()).toEqual([5]);
    key = `${key}/new`;
    await shared.look("keys");
    await page.getByLabel("Type").selectOption("JSON");
    await page.getByLabel("Key", { exact: true }).fill(key);
    await page.getByLabel("Value", { exact: true }).fill("6");
    await button(page, "Write").click();
    await expect.poll(stored).toEqual([6]);
  });

  it.each<[string, Data, string | undefined]>([
    ["a text", "two\r\nlines ", "two\r\nlines "],
    [
      "data",
      { at: new Date(0), n: [1n] },
      '{"at":"1970-01-01T00:00:00.000Z","n":[{"$bigint":"1"}]}',
    ],
    ["bytes", Uint8Array.from({ length: 256 }, (_, i) => i), undefined],
  ])("copies and saves %s as vc read writes it", async (_, value, copied) => {
    await write(value);
    const page = await look();
    const download = page.waitForEvent("download");
    await button(page, "Save as file").click();
    const [saved, expected] = [join(dir, "saved"), join(dir, "expected")];
    await (await download).saveAs(saved);
    expect(await cluster.vc("read", key, "-o", expected)).toMatchObject({ code: 0 });
    expect(readFileSync(saved).equals(readFileSync(expected))).toBe(true);
    if (copied === undefined) return;
    await button(page, "Copy the value").click();
    await button(page, "Copied the value").waitFor();
    expect(await page.evaluate("navigator.clipboard.readText()")).toBe(copied);
    await button(page, "Copy the name").click();
    await expect.poll(() => page.evaluate("navigator.clipboard.readText()")).toBe(key);
  });

  it("merges two shopping lists while a third client writes", async () => {
    await write("milk\nbread\neggs");
    await write("milk\ncheese\nbread", "none");
    const page = await look();
    const differences = page.getByRole("region", { name: "Differences" });
    await expect
      .poll(async () => new Set(await differences.locator("mark").allTextContents()))
      .toEqual(new Set(["cheese", "eggs"]));
    await button(page, "Merge by hand").click();
    await expect.poll(() => merged(page).inputValue()).toBe("milk\ncheese\nbread\neggs");
    await pick(page, "eggs").uncheck();
    await expect.poll(() => merged(page).inputValue()).toBe("milk\ncheese\nbread");
    // What was picked is there again after a look at another key.
    await shared.look("keys/another");
    await look();
    await expect.poll(() => pick(page, "eggs").isChecked()).toBe(false);
    await write("butter", "none");
    await says(page.getByRole("alert"), "has changed since you started");
    await writeAnyway(page);
    await expect
      .poll(async () => new Set(await stored()))
      .toEqual(new Set(["butter", "milk\ncheese\nbread"]));
  });

  it("says that a write replaces a value that was there before, after the other one was deleted", async () => {
    await write(30);
    const { context } = await write(24, "none");
    const page = await look();
    await button(page, "Merge by hand").click();
    await page.getByRole("radio", { name: "24" }).check();
    await client.delete(key, { context });
    await says(page.getByRole("alert"), "It is now “30” (number).");
    await says(page.getByRole("alert"), "If you write anyway, your value replaces it.");
    await writeAnyway(page);
    await says(page.locator(".note.good"), "Merged.");
    expect(await stored()).toEqual([24]);
  });

  it.each([
    ["replaced the value", undefined],
    ["caused a conflict", "none"],
  ] as const)("merges a typed text with one that %s", async (_, context) => {
    await write("milk\neggs");
    const page = await look();
    await (await edit(page)).fill("milk\neggs\nbread");
    await write("milk\neggs\ncoffee", context);
    await button(page, "Merge with the new state").click();
    await expect.poll(() => merged(page).inputValue()).toBe("milk\neggs\nbread\ncoffee");
    expect(await pick(page, "coffee").isChecked()).toBe(true);
    await button(page, "Write the merged value").click();
    await says(page.locator(".note.good"), "Merged.");
    expect(await stored()).toEqual(["milk\neggs\nbread\ncoffee"]);
  });

  it("can be edited while a program keeps changing it", async () => {
    await write(1);
    const page = await look();
    await page.getByRole("button", { name: "Edit", exact: true }).focus();
    await write(2);
    await says(page.locator(".sibling .value"), "2");
    expect(await page.evaluate("document.activeElement.textContent")).toBe("Edit");
    await page.keyboard.press("Enter");
    await page.getByLabel("New value", { exact: true }).fill("100");
    await write(3);
    await page.getByText("Write without merging").click();
    const replace = button(page, "Overwrite the new state");
    await replace.waitFor();
    // The page need not know this one.
    await write(4);
    await replace.click();
    await says(page.locator(".note.good"), "Written.");
    expect(await stored()).toEqual([100]);
    await button(page, "Undo").click();
    await says(page.locator(".note.good"), "Undone.");
    expect(await stored()).toEqual([4]);
  });

  it("can bring back a rejected value after a reload and another client's write", async () => {
    await write("tea");
    await write("coffee", "none");
    let page = await look();
    const card = page.locator(".sibling", { has: page.getByText("tea", { exact: true }) });
    await card.getByText("Keep this one").click();
    await says(page.locator(".note.good"), "Kept “tea”.");
    await page.reload();
    await button(page, "Undo").waitFor();
    await client.update(key, "water");
    await says(page.locator(".note.warn"), "Your value is no longer there.");
    page = await look();
    await button(page, "Bring back “coffee”").click();
    await expect.poll(async () => new Set(await stored())).toEqual(new Set(["water", "coffee"]));
  });

  it("keeps everything else when it brings a value back", async () => {
    await write("x");
    await write("y", "none");
    const page = await look();
    await button(page, "Merge by hand").click();
    await merged(page).fill("x and y");
    await button(page, "Write the merged value").click();
    await says(page.locator(".note.good"), "Merged.");
    await write("z", "none");
    for (const name of ["x", "y"]) await button(page, `Bring back “${name}”`).click();
    await expect
      .poll(async () => new Set(await stored()))
      .toEqual(new Set(["x and y", "z", "x", "y"]));
  });

  it("can redo what was undone", async () => {
    await write("old");
    const page = await look();
    await (await edit(page)).fill("new");
    await button(page, "Write").click();
    await button(page, "Undo").click();
    await says(page.locator(".note.good"), "Undone.");
    expect(await stored()).toEqual(["old"]);
    await button(page, "Redo").click();
    await button(page, "Undo").waitFor();
    expect(await stored()).toEqual(["new"]);
  });

  it.each(["at once", "after the new value shows"])(
    "shows what came of a write whose answer was lost %s, and offers the former value",
    async (when) => {
      await write("old");
      const page = await look();
      const warning = page.getByText("has changed since you started");
      const updates = "**/api/update";
      await page.route(updates, async (route) => {
        await route.fetch();
        if (when !== "at once") await warning.waitFor();
        await route.abort();
      });
      try {
        await (await edit(page)).fill("new");
        await button(page, "Write").click();
        await button(page, "Bring back “old”").waitFor();
        await warning.waitFor({ state: "detached" });
        expect(await stored()).toEqual(["new"]);
      } finally {
        await page.unroute(updates);
        shared.wrong.splice(0);
      }
    },
  );

  it("marks a key with an unwritten text in the list, which the arrow keys reach", async () => {
    await Promise.all([write("a"), client.update("page-edit/0", "another")]);
    const page = await look();
    await (await edit(page)).fill("b");
    await page.getByTitle("page-edit/", { exact: true }).waitFor();
    const search = page.getByRole("searchbox");
    // The arrow key is pressed while the list still shows all keys.
    let answer = (): void => {};
    const pressed = new Promise<void>((resolve) => (answer = resolve));
    await page.route(`**/v1/keys?*${encodeURIComponent(key)}*`, (route) =>
      pressed.then(() => route.continue()),
    );
    await search.fill(key);
    await search.press("ArrowDown");
    answer();
    await expect.poll(() => page.evaluate("document.activeElement.title")).toBe(key);
    await says(page.locator(":focus"), "draft");
    await page.unrouteAll({ behavior: "wait" });
    await search.fill("");
    await button(page, "Discard my draft").click();
    await expect.poll(() => page.getByText("draft").count()).toBe(0);
  });

  it("compares any two of three documents, and merges all of them", async () => {
    await write({ size: 1, tags: ["a"] });
    await write({ tags: ["a", "b"], size: 2 }, "none");
    await write({ size: 2, tags: ["a"], new: true }, "none");
    const page = await look();
    await expect.poll(() => page.locator(".sibling").count()).toBe(3);
    const marks = () => page.locator(".compare mark").allTextContents();
    await expect.poll(marks).not.toEqual([]);
    const before = await marks();
    await page.getByLabel("Second value").selectOption("C");
    await expect.poll(marks).not.toEqual(before);

    await button(page, "Merge by hand").click();
    await page.getByText("One choice is left.").waitFor();
    expect(await button(page, "Write the merged value").isDisabled()).toBe(true);
    await page.getByRole("group", { name: "size" }).getByLabel("2").check();
    await merged(page).waitFor();
    await button(page, "Write the merged value").click();
    await says(page.locator(".note.good"), "Merged.");
    expect(await stored()).toEqual([{ size: 2, tags: ["a", "b"], new: true }]);
  });

  it("keeps a merged text that was edited, until it is discarded", async () => {
    await write("a\nb");
    await write("a\nc", "none");
    const page = await look();
    await button(page, "Merge by hand").click();
    await merged(page).fill("a, b and c");
    await expect.poll(() => pick(page, "b").count()).toBe(0);
    await shared.look("keys/another");
    await look();
    await expect.poll(() => merged(page).inputValue()).toBe("a, b and c");
    await button(page, "Discard my changes and choose again").click();
    // After one letter, the choices are one step back.
    await merged(page).press("x");
    await expect.poll(() => pick(page, "b").count()).toBe(0);
    await merged(page).press("Control+z");
    await expect.poll(() => pick(page, "b").count()).toBeGreaterThan(0);
    await button(page, "All as in A").click();
    const [first] = await stored();
    await expect.poll(() => merged(page).inputValue()).toBe(first);
  });

  it.each([
    ["light", 320],
    ["dark", 1280],
  ] as const)("is accessible to all in %s at %i pixels", async (theme, width) => {
    await write({ size: 1, text: "one two three", a: 1 });
    await write({ size: 2, text: "one 2 three" }, "none");
    await look();
    const page = await shared.look(`keys/${encodeURIComponent(key)}`, { theme, width });
    await button(page, "Merge by hand").click();
    await page.getByRole("radio").first().waitFor();
    expect(await axe(page)).toEqual([]);
    await button(page, "Cancel").click();
  });

  // The last one: the page keeps the large text, which makes it slow.
  it("compares and merges large values that differ everywhere", async () => {
    const text = (seed: number) =>
      Array.from({ length: 90_000 }, (_, i) => `${(i * seed) % 99_991}`).join("\n");
    await write(text(2));
    await write(text(3), "none");
    const page = await look();
    // On a busy machine, the browser needs long to lay out a field of 90,000 lines.
    page.setDefaultTimeout(120_000);
    await page.locator(".compare .skipped").first().waitFor();
    await button(page, "Merge by hand").click();
    await page.getByRole("radio").first().check();
    await merged(page).waitFor();
    await client.delete(key);
  }, 240_000);
});
