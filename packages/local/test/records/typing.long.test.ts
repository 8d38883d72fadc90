/**
 * What an autosave must not lose between two keystrokes, or over a reload.
 *
 * @see SPEC.md C-9
 * @vitest-environment jsdom
 */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { afterEach, describe, expect, test } from "vitest";
import { z } from "zod";
import { memoryStorage } from "../../src/index.js";
import { collection } from "../../src/records.js";
import { LAYOUTS, warnings } from "../support/cards.js";
import { conflictsOf } from "../support/records.js";
import { unload, withUnloadNotes } from "../support/unload.js";
import { eventually, open, startWorld } from "../support/world.js";

type Values = Record<string, unknown>;
const text = z.string().trim().optional();
const Site = z.object({
  title: z.string().min(1).optional(),
  note: text,
  address: z.object({ street: text, city: text }).optional(),
  rows: z.array(z.object({ text, count: z.number().optional() })).optional(),
});

afterEach(() => localStorage.clear());

async function openSite(
  fields: Values,
  options: object = { merge: { address: "fields" } },
  servers?: string[],
) {
  const storage = { ...memoryStorage(), close: async () => {} };
  const load = async (version: object = {}) => {
    const local = withUnloadNotes(await open({ storage, ...(servers && { servers }) }));
    const schema = Site as z.ZodType<Values, Values>;
    return { local, sites: collection(local, "a/", { schema, ...options, ...version }) };
  };
  const { local, sites } = await load();
  await sites.insert({ id: "1", ...fields });
  const draft = await sites.draft("1", { autosave: true });
  return { local, sites, draft, load };
}

test("an object that merges keeps each space, while another user changes it", async () => {
  const { sites, draft } = await openSite({ address: { street: "" } });
  for (const key of "Old Mill Road") {
    const address = draft.values["address"] as { street: string };
    draft.set({ address: { ...address, street: address.street + key } });
    await draft.save();
    const city = `${address.street.length}`;
    await sites.update("1", { address: { ...(draft.record?.["address"] as object), city } });
    await eventually(() => expect(draft.values).toMatchObject({ address: { city } }));
  }
  expect(await sites.get("1")).toMatchObject({ address: { street: "Old Mill Road" } });
});

test("a row keeps its space when another user adds a row", async () => {
  const { sites, draft } = await openSite({});
  draft.set({ rows: [{ text: "Old " }] });
  await draft.save();
  await sites.update("1", { rows: [{ text: "new" }, { text: "Old" }] });
  await eventually(() =>
    expect(draft.values).toEqual({ rows: [{ text: "new" }, { text: "Old " }] }),
  );
});

test("a row keeps its space when another user changes its count", async () => {
  const { sites, draft } = await openSite({});
  draft.set({ rows: [{ text: "Old ", count: 1 }] });
  await draft.save();
  await sites.update("1", { rows: [{ text: "Old", count: 2 }] });
  await eventually(() => expect(draft.values).toEqual({ rows: [{ text: "Old ", count: 2 }] }));
});

describe.each(LAYOUTS)("with %o, an emptied field that has a conflict", (layout) => {
  async function emptyNote() {
    const world = await startWorld();
    const site = await openSite({ note: "bread" }, layout, [`${LOOPBACK}:${world.port}`]);
    await site.local.synced();
    const bobs = collection(await world.client(), "a/", { schema: Site, ...layout });
    const outdated = await bobs.get("1");
    await site.sites.update("1", { note: "toast" }).then(() => site.local.synced());
    await bobs.update(outdated!, { note: "rye" });
    await eventually(() => expect(site.draft.values["note"]).toBe("rye"));
    site.draft.set({ note: undefined });
    site.draft.set({ title: "stored" });
    await eventually(() => expect(site.draft.record?.["title"]).toBe("stored"));
    return site;
  }

  test("keeps the other value if the user types on", async () => {
    const { sites, draft } = await emptyNote();
    draft.set({ note: "oat" });
    expect(conflictsOf(await sites.get("1"))).toMatchObject({ note: ["oat", "toast"] });
  });

  test.each(["save", "close", "close of the copy", "unload"])(
    "is removed at the %s",
    async (end) => {
      const { local, sites, draft, load } = await emptyNote();
      if (end === "save" || end === "close") await draft[end]();
      else await (end === "unload" ? unload(local, () => {}) : local.close());
      const later = end === "save" || end === "close" ? sites : (await load()).sites;
      expect(await later.get("1")).not.toHaveProperty("note");
    },
  );

  test("leaves no note after a sign-out", async () => {
    const { local } = await emptyNote();
    await local.destroy({ force: true });
    dispatchEvent(new Event("pagehide"));
    expect(localStorage.length).toBe(0);
  });
});

describe("an unload note", () => {
  const Renamed = z.object({ name: z.string().optional(), note: text });

  test("follows a field that the next version renames", async () => {
    const { local, draft, load } = await openSite({ title: "mil" });
    await unload(local, () => draft.set({ title: "mill" }));
    const { sites } = await load({ schema: Renamed, storedAs: { name: "title" } });
    expect(await sites.get("1")).toEqual({ id: "1", name: "mill" });
  });

  test("keeps only the edit that a version cannot store, for one that can", async () => {
    const printed = warnings();
    const { local, draft, load } = await openSite({ title: "mil" });
    await unload(local, () => draft.set({ title: "mill", note: "first" }));
    const next = await load({ schema: Renamed });
    await eventually(() => expect(printed.join()).toMatch(/title.*stays in localStorage/));
    await next.sites.update("1", { note: "second" });
    await next.local.close();
    const { sites } = await load();
    expect(await sites.get("1")).toEqual({ id: "1", title: "mill", note: "second" });
    await eventually(() => expect(localStorage.length).toBe(0));
  });

  test("makes no conflict with a space that the user has typed before", async () => {
    const { local, draft, load } = await openSite({ address: { street: "Old" } });
    draft.set({ address: { street: "Old " } });
    await draft.save();
    await unload(local, () => draft.set({ address: { street: "Old M" } }));
    const { sites } = await load();
    expect(await sites.get("1")).toEqual({ id: "1", address: { street: "Old M" } });
  });

  test("ends if its value was invalid all along", async () => {
    warnings();
    const { local, draft, load } = await openSite({ title: "m" });
    await unload(local, () => draft.set({ title: "" }));
    await load();
    await eventually(() => expect(localStorage.length).toBe(0));
  });

  test("stays only if at most 20 wait", async () => {
    warnings();
    const { local, draft, load } = await openSite({});
    await unload(local, () => draft.set({ title: "mill" }));
    const note = localStorage.getItem(localStorage.key(0)!)!;
    for (let id = 0; id < 25; id++) localStorage.setItem(`test#notes/1/${id}/a/`, note);
    await load({ schema: Renamed });
    await eventually(() => expect(localStorage.length).toBe(20));
  });

  test.each([false, true])(
    "has what fits the quota (an edit is too large: %s)",
    async (isLarge) => {
      const printed = warnings();
      const note = "x".repeat(5_000);
      const { local, draft, load } = await openSite({ title: "mil", note });
      // The quota of jsdom is 5,000,000 characters.
      localStorage.setItem("other", "x".repeat(4_999_000));
      await unload(local, () => draft.set({ title: "mill", ...(isLarge && { note: `${note}y` }) }));
      printed.length = 0;
      const { sites } = await load();
      expect(await sites.get("1")).toEqual({ id: "1", title: "mill", note });
      expect(printed).toEqual(isLarge ? [expect.stringContaining("could not take it")] : []);
    },
  );
});
