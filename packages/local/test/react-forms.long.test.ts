/** Forms in Chromium, with and without the React Compiler. Ann types while Bob edits the card. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import type { Browser, Page } from "playwright-core";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { collection } from "../src/records.js";
import { bundle } from "./support/bundle.js";
import { conflictsOf } from "./support/records.js";
import { eventually, startWorld } from "./support/world.js";

const ENTRY = 'import { start } from "./react-forms.jsx"; globalThis.start = start;';
const CARD = { id: "1", title: "Fix bug", assignee: "" };
/**
 * Stored data: never change it. The user saw the title "Fix", and typed "Fix bugs" while "Fix bug"
 * was being stored. She also removed the notes.
 */
const NOTE =
  "g6JpZKExpHNlZW6DpXRpdGxlo0ZpeKhhc3NpZ25lZaClbm90ZXOhbqVlZGl0c5KDpWZpZWxkpXRpdGxlpXZhbHVlqEZpeCBidWdzqGluRmxpZ2h0kYGldmFsdWWnRml4IGJ1Z4KlZmllbGSlbm90ZXOoaW5GbGlnaHSQ";
let browser: Browser;

async function openForm(code: string, props: object, fields: object = {}) {
  const server = createServer(({ url }, response) => {
    if (url === "/app.js") response.setHeader("content-type", "text/javascript").end(code);
    else response.setHeader("content-type", "text/html").end("<main></main>");
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, LOOPBACK), "listening");
  const origin = `http://${LOOPBACK}:${(server.address() as AddressInfo).port}`;
  const [port] = await freePorts(1);
  const world = await startWorld({ admin: { port }, allowedOrigins: [origin] });
  const cards = collection(await world.client(), "a/cards/", { schema: z.looseObject({}) });
  await cards.insert({ ...CARD, ...fields });

  const profile = await browser.newContext();
  onTestFinished(() => profile.close());
  const page = await profile.newPage();
  page.setDefaultTimeout(90_000);
  const complaints: string[] = [];
  page.on("pageerror", ({ message }) => complaints.push(message));
  page.on("console", (line) => /error|warning/.test(line.type()) && complaints.push(line.text()));
  const start = async (given: object, tab = page): Promise<void> => {
    const all = JSON.stringify({ ...given, servers: `ws://${LOOPBACK}:${port}` });
    await tab.evaluate(`import("/app.js").then(() => start(${all}))`);
  };
  await page.goto(origin);
  await start(props);
  await page.getByText("Synced").waitFor();
  return {
    page,
    cards,
    complaints,
    start,
    /** Bob's edit, once Ann's copy has it. */
    edit: async (changed: Record<string, unknown>) => {
      await cards.update("1", changed);
      const shown = async () => JSON.parse(await page.locator("output").innerText());
      await eventually(async () => expect(await shown()).toMatchObject(changed));
    },
    /** Waits until the servers have exactly this card. */
    stored: (changed: object) =>
      eventually(async () =>
        expect(await cards.get("1")).toEqual({ ...CARD, ...fields, ...changed }),
      ),
    shows: (name: string, value: string) =>
      eventually(async () => expect(await page.inputValue(`[name="${name}"]`)).toBe(value)),
  };
}

/** She types in the middle, where a caret that jumps to the end would show. */
async function typeWhileBobAssigns({ page, edit }: Awaited<ReturnType<typeof openForm>>) {
  await page.locator("[name=title]").press("End");
  for (let count = 0; count < "bug".length; count++) await page.keyboard.press("ArrowLeft");
  await page.keyboard.type("the login ");
  await edit({ assignee: "bob" });
  await page.keyboard.type("and logout ");
  return "Fix the login and logout bug";
}

/** From now on, no write reaches IndexedDB, as if the disk were slower than the reload. */
function stallStorage(page: Page): Promise<unknown> {
  return page.evaluate(`new Promise((resolve) => {
    indexedDB.open("vclock:ann").onsuccess = ({ target }) => {
      const store = target.result.transaction("entries", "readwrite").objectStore("entries");
      const hold = () => (store.count().onsuccess = () => resolve(void hold()));
      hold();
    };
  })`);
}

describe.skipIf(chromiumPath === undefined)(`forms${skipped}`, { timeout: 180_000 }, () => {
  const codes = { compiled: "", plain: "" };

  beforeAll(async () => {
    codes.plain = await bundle(ENTRY, "development");
    codes.compiled = await bundle(ENTRY, "development", [], { compilesReact: true });
    browser = await launch();
    return () => browser.close();
  }, 180_000);

  test("the React Compiler has compiled the forms", () => {
    const count = (code: string): number => code.split("memo_cache_sentinel").length;
    expect(count(codes.compiled)).toBeGreaterThan(count(codes.plain));
  });

  describe.each(["compiled", "plain"] as const)("%s", (kind) => {
    test.each(["Controlled", "Autosaved", "ByValues", "ByAdapter"])(
      "%s keeps both edits, and replaces only a value that it has shown",
      async (form) => {
        const app = await openForm(codes[kind], { form });
        const title = await typeWhileBobAssigns(app);
        await app.stored({ title, assignee: "bob" });
        await app.shows("title", title);
        await app.shows("assignee", "bob");
        await app.page.locator("[name=assignee]").press("End");
        await app.page.keyboard.type("by");
        await app.stored({ title, assignee: "bobby" });
        expect(app.complaints).toEqual([]);
      },
    );

    test("react-hook-form takes a negative number, keeps the focus, and knows what is dirty", async () => {
      const props = { form: "ByAdapter", autosave: false };
      const app = await openForm(codes[kind], props, { rows: [{ text: "a" }, { text: "b" }] });
      const { page } = app;
      await page.getByText("form false, draft false").waitFor();
      await page.locator("[name=points]").selectText();
      await page.keyboard.type("-4");
      await page.getByText("form true, draft true").waitFor();
      await page.getByRole("button", { name: "Add" }).click();
      await page.locator('[name="rows.2.text"]:focus').waitFor();
      await page.keyboard.type("one ");
      await app.edit({ title: "Fix it" });
      await page.getByRole("heading", { name: "Fix it" }).waitFor();
      await page.keyboard.type("more");
      await page.getByRole("button", { name: "Save" }).click();
      const rows = [{ text: "a" }, { text: "b" }, { text: "one more" }];
      await app.stored({ title: "Fix it", points: -4, rows });
      await page.getByText("form false, draft false").waitFor();

      await page.fill("[name=notes]", "a mistake");
      await page.fill("[name=title]", "another");
      await page.getByRole("button", { name: "Cancel" }).click();
      await page.getByText("form false, draft false").waitFor();
      await app.edit({ title: "Fixed", rows: [{ text: "only" }] });
      await app.shows("title", "Fixed");
      await app.shows("notes", "");
      await app.shows("rows.0.text", "only");
      expect(await page.locator("[name^=rows]").count()).toBe(1);
      await page.getByText("form false, draft false").waitFor();
      expect(app.complaints).toEqual([]);
    });

    test("react-hook-form with autosave keeps spaces and the focus in a row", async () => {
      const rows = [{ text: "a" }, { text: "b" }];
      const app = await openForm(codes[kind], { form: "ByAdapter" }, { rows });
      await app.page.locator('[name="rows.1.text"]').press("End");
      await app.page.keyboard.type(" ");
      await app.stored({ rows: [rows[0], { text: "b " }] });
      await app.page.keyboard.type("c");
      await app.stored({ rows: [rows[0], { text: "b c" }] });
      await app.edit({ rows: [{ text: "Bob's" }, { text: "b c" }] });
      await app.shows("rows.0.text", "Bob's");
      await app.page.keyboard.type("d");
      await app.stored({ rows: [{ text: "Bob's" }, { text: "b cd" }] });
      await app.page.keyboard.press("ArrowLeft");
      await app.edit({ rows: [{ text: "new" }, { text: "Bob's" }, { text: "b cd" }] });
      await app.page.locator('[name="rows.2.text"]:focus').waitFor();
      await app.page.keyboard.type("-");
      await app.stored({ rows: [{ text: "new" }, { text: "Bob's" }, { text: "b c-d" }] });
      expect(app.complaints).toEqual([]);
    });
  });

  test("an update of the latest record with all fields warns, and names drafts", async () => {
    const app = await openForm(codes.plain, { form: "ByRecord" });
    await app.stored({ title: await typeWhileBobAssigns(app) });
    expect(app.complaints).toEqual([expect.stringMatching(/assignee.*draft/is)]);
  });

  describe("a reload during an autosave", () => {
    async function typeAndReload(type: (page: Page) => Promise<void>) {
      const app = await openForm(codes.compiled, { form: "Autosaved" });
      await app.page.locator("[name=title]").press("End");
      await stallStorage(app.page);
      await type(app.page);
      await app.page.reload();
      const notes = () => app.page.evaluate("localStorage.length");
      expect(await notes()).toBe(1);
      return { ...app, notes };
    }

    test("loses nothing, even if the form stays closed", async () => {
      const app = await typeAndReload((page) => page.keyboard.type(" 12"));
      await app.start({});
      await app.stored({ title: "Fix bug 12" });
      await eventually(async () => expect(await app.notes()).toBe(0));
      expect(app.complaints).toEqual([]);
    });

    test("lets a tab that stays open store the edits of one that is closed", async () => {
      const app = await openForm(codes.compiled, {});
      const tab = await app.page.context().newPage();
      await tab.goto(app.page.url());
      await app.start({ form: "Autosaved" }, tab);
      await tab.locator("[name=title]").press("End");
      await stallStorage(tab);
      await tab.keyboard.type("s");
      await tab.close({ runBeforeUnload: true });
      await app.stored({ title: "Fix bugs" });
    });

    test("keeps another user's edit as a conflict", async () => {
      const app = await typeAndReload((page) => page.keyboard.type("s"));
      await app.cards.update("1", { title: "Bob's" });
      await app.start({ form: "Autosaved" });
      await eventually(async () =>
        expect(conflictsOf(await app.cards.get("1"))).toEqual({ title: ["Bob's", "Fix bugs"] }),
      );
    });

    test("stores what is valid, and warns of the rest", async () => {
      const app = await typeAndReload(async (page) => {
        await page.fill("[name=notes]", "n");
        await page.fill("[name=title]", "");
        await page.fill("[name=notes]", "notes");
      });
      await app.start({ form: "Autosaved" });
      await app.stored({ notes: "notes" });
      await eventually(() => expect(app.complaints).toEqual([expect.stringMatching(/of title/)]));
    });

    test("never makes a conflict with the keystrokes that were stored in time", async () => {
      const app = await openForm(codes.compiled, { form: "Autosaved" });
      let title = CARD.title;
      for (const text of ["a", "bcd", "efghijkl"]) {
        await app.page.locator("[name=title]").press("End");
        await app.page.keyboard.type(text);
        await app.page.reload();
        await app.start({ form: "Autosaved" });
        title += text;
        await app.shows("title", title);
      }
      await app.stored({ title });
    });

    test("takes a note of format 1, whose previous keystroke was stored", async () => {
      const app = await openForm(codes.compiled, {}, { notes: "n" });
      await app.page.reload();
      await app.page.evaluate(`localStorage["vclock:ann#notes/1/0/a/cards/"] = atob("${NOTE}")`);
      await app.start({});
      await app.stored({ title: "Fix bugs", notes: undefined });
    });

    test("leaves nothing after a sign-out", async () => {
      const app = await openForm(codes.compiled, {});
      await app.page.evaluate(`localStorage["vclock:ann#notes/1/0/a/other/"] = "secret";
        localStorage.theme = "dark"`);
      await app.page.getByRole("button", { name: "Sign out" }).click();
      const keys = () => app.page.evaluate("Object.keys(localStorage)");
      await eventually(async () => expect(await keys()).toEqual(["theme"]));
    });
  });
});
