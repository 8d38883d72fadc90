/** Forms with autosave in Chromium: Bob assigns a card while Ann types its title. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import type { Browser } from "playwright-core";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { collection } from "../src/records.js";
import { bundle } from "./support/bundle.js";
import { eventually, startWorld } from "./support/world.js";

const schema = z.object({ title: z.string(), assignee: z.string() });
let browser: Browser;
let code: string;

async function typeWhileBobAssigns(form: string) {
  const server = createServer(({ url }, response) => {
    if (url === "/app.js") response.setHeader("content-type", "text/javascript").end(code);
    else response.setHeader("content-type", "text/html").end("<main></main>");
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, LOOPBACK), "listening");
  const origin = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`;
  const [port] = await freePorts(1);
  const world = await startWorld({ admin: { port }, allowedOrigins: [origin] });
  const cards = collection(await world.client(), "a/cards/", { schema });
  await cards.insert({ id: "1", title: "Fix bug", assignee: "" });

  const page = await browser.newPage();
  onTestFinished(() => page.close());
  page.setDefaultTimeout(90_000);
  const complaints: string[] = [];
  page.on("pageerror", ({ message }) => complaints.push(message));
  page.on("console", (line) => /error|warning/.test(line.type()) && complaints.push(line.text()));
  await page.goto(origin);
  const props = JSON.stringify({ form, servers: `ws://${LOOPBACK}:${port}` });
  await page.evaluate(`import("/app.js").then(() => start(${props}))`);

  // She types in the middle, where a caret that jumps to the end would show.
  await page.locator("[name=title]").press("End");
  for (let count = 0; count < "bug".length; count++) await page.keyboard.press("ArrowLeft");
  await page.keyboard.type("the login ");
  await cards.update("1", { assignee: "bob" });
  await page.locator("output").getByText("bob").waitFor();
  await page.keyboard.type("and logout ");
  const title = "Fix the login and logout bug";
  await eventually(async () => expect((await cards.get("1"))?.title).toBe(title));
  expect(await page.inputValue("[name=title]")).toBe(title);
  return { page, complaints, title, card: await cards.get("1") };
}

describe.skipIf(chromiumPath === undefined)(`autosave${skipped}`, { timeout: 180_000 }, () => {
  beforeAll(async () => {
    const entry = 'import { start } from "./react-forms.js"; globalThis.start = start;';
    code = await bundle(entry, "development");
    browser = await launch();
    return () => browser.close();
  }, 180_000);

  test.each([
    ["controlled inputs", "Controlled"],
    ["react-hook-form", "WithDraft"],
  ])("a draft keeps both edits, with %s", async (_, form) => {
    const { page, complaints, title, card } = await typeWhileBobAssigns(form);
    expect(card).toEqual({ id: "1", title, assignee: "bob" });
    expect(await page.inputValue("[name=assignee]")).toBe("bob");
    expect(complaints).toEqual([]);
  });

  test("an update of the latest record with all fields warns, and names drafts", async () => {
    const { complaints } = await typeWhileBobAssigns("WithRecord");
    expect(complaints).toEqual([expect.stringMatching(/assignee.*draft/is)]);
  });
});
