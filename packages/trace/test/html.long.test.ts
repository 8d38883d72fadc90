/** Uses the page in a real Chromium, as a person does. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Execution, ExecutionBuilder, toHtml, toSvg } from "../src/index.js";
import { basket, largeExecution } from "./support/drawings.js";

describe.skipIf(chromiumPath === undefined)(`toHtml in a real Chromium${skipped}`, () => {
  let browser: Browser;
  let directory: string;
  /** A page that several tests use, and its errors. */
  let [page, wrong]: [Page, string[]] = [] as never;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "vc-trace-"));
    browser = await launch();
    [page, wrong] = await open(toHtml(basket()), "basket.html");
  }, 60_000);

  afterAll(async () => {
    await browser?.close();
    rmSync(directory, { recursive: true, force: true });
  });

  /** Opens a document, and collects its errors and requests. */
  async function open(document: string, name = "page.html"): Promise<[Page, string[]]> {
    const file = join(directory, name);
    writeFileSync(file, document);
    const page = await browser.newPage({ viewport: { width: 1200, height: 700 } });
    const wrong: string[] = [];
    page.on("pageerror", (error) => wrong.push(error.message));
    page.on("console", (message) => wrong.push(message.text()));
    page.on("dialog", (dialog) => wrong.push(`dialog: ${dialog.message()}`));
    page.on("request", (request) => {
      if (!request.url().startsWith("file:")) wrong.push(request.url());
    });
    await page.goto(pathToFileURL(file).href);
    return [page, wrong];
  }

  /** The element of an event. */
  function placeOf(page: Page, text: string) {
    return page.locator(".e", { has: page.locator("text", { hasText: text }) }).first();
  }

  it("shows the order of two events, and the path between them", async () => {
    await placeOf(page, "asks s1").locator("circle").click();
    expect(await page.textContent("#order")).toBe(
      "0 before it, 6 after it, 7 concurrent with it (faint).",
    );
    await placeOf(page, "settles it").locator("circle").click();
    expect(await page.textContent("#order")).toBe("A happened before B.");
    expect(await page.textContent("#panel")).toContain("{client: 2, s1: 3, s2: 8}".slice(1, -1));
    expect(await page.locator("#over .path").count()).toBe(1);
    await placeOf(page, "sees a conflict").locator("circle").click();
    await placeOf(page, "takes pears").locator("circle").click();
    expect(await page.textContent("#order")).toBe("B happened before A.");
    expect(await page.locator("#panel ol").textContent()).toContain("s2:1  takes pears");
    await page.getByRole("button", { name: "Clear selection" }).click();
    await placeOf(page, "takes apples").locator("circle").click();
    await placeOf(page, "takes pears").locator("circle").click();
    expect(await page.textContent("#order")).toContain("A and B are concurrent");
    expect(await page.textContent("[role=status]")).toContain("concurrent");
    expect(await page.locator("#over .path").count()).toBe(0);
    expect(wrong).toEqual([]);
  });

  it("finds events by text, host and field, and scrolls to them", async () => {
    const [page] = await open(toHtml(largeExecution(4, 300)));
    await page.keyboard.press("/");
    await page.keyboard.type("takes node-2");
    const count = Number.parseInt((await page.textContent("#found")) ?? "", 10);
    expect(count).toBe(
      [...largeExecution(4, 300).search({ text: "takes", host: "node-2" })].length,
    );
    await page.keyboard.press("Enter");
    await page.keyboard.press("Shift+Enter");
    expect(await page.textContent("#found")).toBe(`${count} of ${count}`);
    await expect
      .poll(() => page.evaluate('document.getElementById("chart").scrollTop'))
      .toBeGreaterThan(300);
    await page.fill("#search", "number=299");
    expect(await page.textContent("#found")).toBe("1 found");
    await page.fill("#search", "number=x");
    expect(await page.textContent("#found")).toBe("no matches");
    await page.close();
  });

  it("works with the keyboard only", async () => {
    await page.focus("#chart");
    await page.keyboard.press("Escape");
    await page.keyboard.press("Home");
    await page.keyboard.press("Enter");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Space");
    expect(await page.textContent("#order")).toBe("A happened before B.");
    expect(await page.getAttribute("#chart", "aria-activedescendant")).toMatch(/^e\d+$/);
    expect(await page.locator("[aria-selected=true]").count()).toBe(2);
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.press("Escape");
    expect(await page.textContent("#order")).toBe("No event selected.");
    expect(wrong).toEqual([]);
  });

  it("agrees with the execution on the order of events, and on the length of paths", async () => {
    const execution = largeExecution(4, 60);
    const [page] = await open(toHtml(execution));
    const all = [...execution.all()];
    const place = new Map<string, string>();
    for (const id of await page
      .locator(".e")
      .evaluateAll((groups) =>
        groups.map((g) => `${g.id} ${g.querySelector("title")?.textContent}`),
      )) {
      const [, element = "", host = "", index = ""] = /^(e\d+) [^\n]*\n(\S+) (\d+)/.exec(id) ?? [];
      place.set(`${host}:${index}`, element);
    }
    const step = process.env["LONG"] === undefined ? 29 : 7;
    for (let i = 0; i < all.length; i += step)
      for (let j = 3; j < all.length; j += step) {
        const [a, b] = [all[i]!, all[j]!];
        if (a === b) continue;
        await page.focus("#chart");
        await page.keyboard.press("Escape");
        for (const { host, index } of [a, b])
          await page.locator(`#${place.get(`${host}:${index}`)} circle`).click();
        const order = execution.compare(a, b);
        const said = { before: "A happened before B.", after: "B happened before A." };
        expect(await page.textContent("#order")).toContain(
          order === "before" || order === "after" ? said[order] : "A and B are concurrent",
        );
        const path = execution.path(a, b) ?? execution.path(b, a);
        if (path === undefined) continue;
        const messages = path.filter(
          (event, n) => n > 0 && event.host !== path[n - 1]?.host,
        ).length;
        expect(await page.textContent("#panel")).toMatch(
          new RegExp(`: ${path.length} events?, ${messages} messages?\\.`),
        );
      }
    await page.close();
  }, 300_000);

  it("shows markup and scripts from a log as text", async () => {
    const evil = `</script><script>alert(1)</script><img src=x onerror=alert(2)>`;
    const builder = new ExecutionBuilder(evil);
    builder.add(evil, { [evil]: 1 }, `${evil} \u202e\u0000`, { [evil]: evil, ["__proto__"]: "x" });
    builder.add("b", { [evil]: 1, b: 1 }, "javascript:alert(3)");
    const [page, wrong] = await open(toHtml(builder.build()));
    expect(await page.title()).toBe(evil);
    await page.locator("#e0 circle").click();
    await page.locator("#e1 circle").click();
    expect(await page.textContent("#panel")).toContain("onerror=alert(2)");
    expect(await page.locator("img").count()).toBe(0);
    expect(wrong).toEqual([]);
    await page.close();
    const [picture, amiss] = await open(toSvg(builder.build()), "picture.svg");
    expect(await picture.locator("circle").count()).toBe(2);
    expect(amiss).toEqual([]);
    await picture.close();
  });

  it("fits on a narrow screen, and shows the diagram without JavaScript", async () => {
    await page.setViewportSize({ width: 320, height: 640 });
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(320);
    const bare = await browser.newPage({ javaScriptEnabled: false });
    await bare.goto(pathToFileURL(join(directory, "basket.html")).href);
    expect(await bare.locator(".e").count()).toBe(14);
    expect(await bare.isVisible("#form")).toBe(false);
    await bare.close();
  });

  it("shows many events", async () => {
    const execution: Execution = largeExecution(
      5,
      process.env["LONG"] === undefined ? 1_000 : 10_000,
    );
    const [page, wrong] = await open(toHtml(execution));
    const last = page.locator(".e").last();
    await last.scrollIntoViewIfNeeded();
    await last.locator("circle").click();
    expect(await page.textContent("#order")).toMatch(/^\d+ before it/);
    expect(wrong).toEqual([]);
    await page.close();
  }, 60_000);

  it("can be empty", async () => {
    const [page, wrong] = await open(toHtml(new ExecutionBuilder().build()));
    await page.focus("#chart");
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("End");
    expect(wrong).toEqual([]);
    await page.close();
  });
});
