/**
 * Logs on the page: of other systems, large ones, and hostile ones.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";

import { sharedCluster } from "./support/cluster.js";
import { largeLog } from "./support/large-log.js";
import { button, says, TestPage } from "./support/page.js";

describe.skipIf(chromiumPath === undefined)(`logs on the page${skipped}`, () => {
  let shared: TestPage;
  const dir = mkdtempSync(join(tmpdir(), "vc-page-logs-"));

  beforeAll(async () => {
    shared = await TestPage.open((await sharedCluster()).page);
  }, 120_000);
  afterEach(() => shared.expectNoErrors());
  afterAll(async () => {
    await shared?.close();
    rmSync(dir, { recursive: true, force: true });
  });

  const read = async (name: string, text: string) => {
    const file = join(dir, name);
    writeFileSync(file, text);
    const page = await shared.look("trace");
    await page.getByLabel("A log to read").setInputFiles(file);
    return page;
  };

  it("reads a log of another system that is dropped on it", async () => {
    const page = await shared.look("trace");
    const log = `asks\nalice {"alice":1}\nanswers\nbob {"alice":1,"bob":1}\nno event\n`;
    const data = await page.evaluateHandle(`(() => {
      const data = new DataTransfer();
      data.items.add(new File([${JSON.stringify(log)}], "foreign.log"));
      return data;
    })()`);
    await page.dispatchEvent(".trace", "drop", { dataTransfer: data });
    await says(page.locator(".note.stack"), /foreign\.log.*Read as a ShiViz log.*2 events/);
    await says(page.locator(".remarks"), "line 5: skipped, not part of an event");
    await says(page.locator(".diagram"), /alice.*bob.*asks/);
  });

  it("takes a regular expression by hand, and can stop one that never ends", async () => {
    const page = await read(
      "akka.log",
      '[INFO] [akka://user/n0] {"n0" : 1} sends\n[INFO] [akka://user/n0] {"n0" : 3} ends\n',
    );
    await says(page.locator(".note.bad"), "No event was found in akka.log.");
    await page
      .getByLabel(/A regular expression for one of its events/)
      .fill(String.raw`^.*user/(?<host>\w+)\] (?<clock>\{.*?\}) (?<event>.*)`);
    await button(page, "Read the log").click();
    await says(page.locator(".remarks"), /2 events.*line 2: .*expected 2, found 3/);
    await says(page.locator(".diagram"), /n0.*sends.*ends/);
    const endless = `(?<event>(a+)+)\\n(?<host>\\S*) (?<clock>{.*})\n\n${"a".repeat(60)}!\na {"a":1}\n`;
    await read("endless.log", endless);
    await says(page.locator(".note.stack"), "checking its clocks");
    await button(page, "Stop").click();
    await button(page, "Pause").waitFor();
    await expect.poll(() => page.locator(".note").count()).toBe(0);
  }, 60_000);

  it("shows what a log says, and obeys nothing of it", async () => {
    const evil = `\u001b[31m\u202e</title></script><script>document.title = "obeyed"</script><img src=x onerror="document.title = 'obeyed'">`;
    const host = `h\u009b\u2066<b onclick="x">`;
    const event = (clock: object) =>
      JSON.stringify({ host, clock, event: evil, fields: { [evil]: evil }, trace: evil });
    const log = `${event({ [host]: 1 })}\n${event({ [host]: 3, [evil]: 1 })}\n{${evil}\n`;
    const page = await read("hostile.jsonl", log);
    await says(page.locator(".remarks"), "2 events");
    await page.locator(".event").first().click();
    await page.locator(".event").last().click();
    const panel = page.getByRole("complementary", { name: "Events" });
    await says(panel, "A happened before B.");
    await says(panel, "␛[31m\\u{202e}</title></script><script>");
    const shown = await page.evaluate<string>("document.body.innerText");
    expect(/(?![\n\t])[\p{Cc}\u2028-\u202e\u2066-\u2069]/u.exec(shown)).toBeNull();
    await expect.poll(() => page.locator("script:not([src]), img[src=x], b").count()).toBe(0);
    expect(await page.title()).toBe("Space–time · vclock");
  }, 60_000);

  it("draws a large log in parts, and of these only what is visible", async () => {
    const page = await read("large.log", largeLog(20_500));
    const drawn = page.locator("[data-drawn]");
    await says(drawn, "Events 1–10,000 of 20,500 are drawn.");
    await says(page.locator(".remarks"), /20,500 events.*No clock contradicts another/);
    const visible = await page.evaluate<number[]>(`(async () => {
      const box = document.querySelector(".events");
      const counts = [];
      for (let i = 0; i < 10; i++) {
        box.scrollTop = (i * box.scrollHeight) / 10;
        await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
        counts.push(document.querySelectorAll(".event").length);
      }
      return counts;
    })()`);
    expect(Math.min(...visible)).toBeGreaterThan(0);
    expect(Math.max(...visible)).toBeLessThan(200);
    await button(page, "Later").click();
    await says(drawn, "Events 10,001–20,000 of 20,500 are drawn.");
    await says(page.locator(".diagram"), "event 10000");
    await page.getByLabel("Go to event").fill("20123");
    await page.getByLabel("Go to event").press("Enter");
    await says(drawn, "Events 20,001–20,500 of 20,500 are drawn.");
    await page.getByLabel("Show only events with this text").fill("event 2049");
    await says(drawn, "Events 1–11 of 11 that match (of 20,500) are drawn.");
    await expect.poll(() => page.locator(".event").count()).toBe(11);
    await page.getByLabel("Show only events with this text").fill("nothing like this");
    await says(drawn, "None of 20,500 events match.");
    await says(page.locator(".empty"), "No events match.");
  }, 60_000);
});
