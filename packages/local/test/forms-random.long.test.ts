/**
 * Ann uses a form at random, while Bob edits its record, the servers reject her saves and her page
 * reloads. A plain model says what she must see and what the servers must have, value for value.
 *
 * `VC_TEST_SEED` repeats a run, and `VC_FORM_RUNS` sets the number of sessions of each test.
 *
 * @vitest-environment jsdom
 */
import { setImmediate as nextTask } from "node:timers/promises";
import { copyOf, isSameData } from "@vclock/protocol/internal";
import { LOOPBACK } from "@vclock/toolkit/ports";
import fc from "fast-check";
import { flushSync } from "react-dom";
import { describe, expect, test, vi } from "vitest";
import { type Local, memoryStorage } from "../src/index.js";
import { collection } from "../src/records.js";
import { RIGHTS } from "./support/cards.js";
import { fill, type Library, VERSIONS } from "./support/hook-form.js";
import {
  inputsOf,
  MERGE,
  Order,
  screenOf,
  showOrder,
  TAGS,
  valueOf,
} from "./support/order-form.js";
import { unload, withUnloadNotes } from "./support/unload.js";
import { accessFileOf, open, startWorld, writeAccessFile } from "./support/world.js";

type Field = keyof Order;
const OPTIONS = { schema: Order, merge: MERGE };
const RUNS = Number(process.env["VC_FORM_RUNS"] ?? 10);
const BARE: Order = { tags: [] };
const FULL: Order = {
  title: "fruit",
  note: "soon",
  by: "cy",
  from: { street: "Quay", city: "Oslo" },
  to: { street: "Old", city: "Bergen", note: "ring" },
  tags: ["red"],
  rows: [{ label: "apples", count: 1, note: "ripe", by: "cy" }, { label: "pears" }],
};

const WEIGHTS = {
  type: 10,
  empty: 3,
  retype: 3,
  tick: 2,
  changeRows: 8,
  save: 2,
  cancel: 2,
  reload: 2,
  rejection: 1,
  bobSets: 4,
  bobRemoves: 4,
  bobTicks: 1,
  bobChangesRows: 5,
  bobConflicts: 2,
};
const actions = Object.entries(WEIGHTS).flatMap(([name, weight]) =>
  Array.from({ length: weight }, () => name as keyof typeof WEIGHTS),
);
/** The action, two numbers from which it makes its choices, and whether Ann pauses afterwards. */
const step = fc.tuple(fc.constantFrom(...actions), fc.nat(999), fc.nat(999), fc.boolean());

const soon = (check: () => unknown) => vi.waitFor(check, { timeout: 30_000, interval: 5 });
const pick = <T>(items: readonly T[], choice: number): T => items[choice % items.length];
const toggled = (tags: string[], tag: string): string[] =>
  TAGS.filter((each) => tags.includes(each) !== (each === tag));
const parsed = (order: unknown): Order => {
  const { tags, ...others } = Order.parse(order);
  return copyOf({ ...others, tags: toggled(tags, "") });
};

function withValue(order: Order, name: string, value: unknown): Order {
  const copy = copyOf(order);
  const steps = name.split(".");
  const parent = steps.slice(0, -1).reduce((each, key) => (Object(each)[key] ??= {}), copy);
  Object.assign(parent, { [steps.at(-1)!]: value });
  return copyOf(copy);
}

/** A method of `useFieldArray`, its arguments, and the rows afterwards. */
function rowAction({ rows: given = [] }: Order, a: number, b: number, label: string) {
  const rows = [...given];
  const from = b % rows.length;
  const to = (from + 1) % rows.length;
  const row = { label };
  const all = {
    append: [[row], () => rows.push(row)],
    prepend: [[row], () => rows.unshift(row)],
    remove: [[from], () => rows.splice(from, 1)],
    update: [[from, row], () => rows.splice(from, 1, row)],
    move: [[from, to], () => rows.splice(to, 0, ...rows.splice(from, 1))],
    swap: [[from, to], () => Object.assign(rows, { [from]: given[to], [to]: given[from] })],
  } as const;
  const method = rows.length === 0 ? "append" : pick(Object.keys(all) as (keyof typeof all)[], a);
  const [args, change] = all[method];
  change();
  return { method, args, rows };
}

async function startServer() {
  const accessFile = await accessFileOf({ ann: RIGHTS, bob: RIGHTS });
  const world = await startWorld({ accessFile });
  const probe = await world.client("ann");
  const letAnnWrite = async (may: boolean): Promise<void> => {
    await writeAccessFile(accessFile, {
      ann: may ? RIGHTS : { ...RIGHTS, write: [] },
      bob: RIGHTS,
    });
    await vi.waitFor(async () => {
      const [{ status }] = await Promise.allSettled([probe.update("a/probe", 1)]);
      expect(status === "fulfilled").toBe(may);
    }, 60_000);
  };
  return { address: `${LOOPBACK}:${world.port}`, bob: await world.client("bob"), letAnnWrite };
}

let serial = 0;

/** Each action changes both the real form or record, and the model. */
class Session {
  readonly #prefix = `a/${++serial}/`;
  readonly #storage = { ...memoryStorage(), close: async () => {} };
  #local!: Local;
  #page!: ReturnType<typeof showOrder>;
  /** What the servers must have, and what Ann must see. */
  #stored = BARE;
  #shown = BARE;
  /** For each field with an unsaved edit: what she saw when it began. */
  readonly #began = new Map<Field, Order>();
  /** The fields that may have a conflict, and by input, a value that must stay in one. */
  readonly #contested = new Set<string>();
  readonly #hidden = new Map<string, string>();

  constructor(
    readonly server: Awaited<ReturnType<typeof startServer>>,
    readonly library: Library,
    readonly options: { autosave: boolean; isStrict: boolean },
  ) {}

  get #bobs() {
    return collection(this.server.bob, this.#prefix, OPTIONS);
  }

  async start(order: Order): Promise<void> {
    await this.#bobs.insert({ id: "1", ...order });
    this.#stored = order;
    await this.#open();
  }

  async stop(): Promise<void> {
    this.#page.close();
    await this.#local.close();
    localStorage.clear();
  }

  type(a: number, b: number): void {
    const name = pick(inputsOf(this.#shown), a);
    const old = `${valueOf(this.#shown, name) ?? ""}`;
    const key = name.endsWith("count") ? `${1 + (b % 9)}` : pick(old ? [" ", "x"] : ["x"], b);
    this.#fill(name, old + key);
  }

  /** Erasing the first letters of an absent value is no edit, so this needs a stored one. */
  async empty(a: number): Promise<void> {
    await this.save();
    const name = pick(inputsOf(this.#shown), a);
    if (name.endsWith("count") || !valueOf(this.#shown, name)) return;
    this.#fill(name, "");
    if (this.#contested.has(name.split(".")[0])) await this.save();
    this.#hidden.delete(name);
  }

  async retype(a: number): Promise<void> {
    const name = pick(["note", "to.note"], a);
    if (!valueOf(this.#shown, name)) return;
    await this.save();
    this.#fill(name, "");
    await this.#local.synced();
    this.#fill(name, `ann${++serial}`);
  }

  tick(a: number): void {
    const tag = pick(TAGS, a);
    this.#page.find(`[value=${tag}]`).click();
    this.#edit("tags", toggled(this.#shown.tags, tag));
  }

  changeRows(a: number, b: number): void {
    const { method, args, rows } = rowAction(this.#shown, a, b, `row${++serial}`);
    flushSync(() => Reflect.apply(this.#page.now.rows[method], undefined, args));
    this.#edit("rows", rows);
  }

  async save(): Promise<void> {
    await this.#page.now.draft.save();
    this.#commit();
    await nextTask();
  }

  async cancel(): Promise<void> {
    if (this.options.autosave) return;
    flushSync(() => this.#page.now.form.reset());
    this.#dropEdits();
  }

  async reload(a: number, b: number): Promise<void> {
    await this.check();
    await unload(this.#local, () => this.type(a, b));
    this.#page.close();
    await this.#open();
  }

  /** She keeps seeing her rejected edit, and then saves it again or cancels it. */
  async rejection(a: number, b: number): Promise<void> {
    await this.save();
    await this.check();
    const before = this.#stored;
    const { draft } = this.#page.now;
    await this.server.letAnnWrite(false);
    try {
      if (b % 3 === 0) this.changeRows(0, 0);
      else this.type(a, 1);
      await draft.save();
      await soon(() => expect(draft.errors).not.toEqual({}));
      await soon(() => expect(parsed(draft.record)).toEqual(before));
    } finally {
      await this.server.letAnnWrite(true);
    }
    await this.checkScreen();
    if (b % 2 === 0) return this.save();
    flushSync(() => this.#page.now.form.reset());
    this.#stored = before;
    this.#dropEdits();
  }

  bobSets(a: number): Promise<void> {
    const name = pick(inputsOf(this.#stored), a);
    return this.#bobEdits(name, name.endsWith("count") ? ++serial : `bob${++serial}`);
  }

  async bobRemoves(a: number): Promise<void> {
    const name = pick([...inputsOf(this.#stored), "from", "to", "rows"], a);
    if (valueOf(this.#stored, name) === undefined || (name === "to" && this.#began.has(name)))
      return;
    await this.#bobEdits(name, undefined);
    for (const each of this.#hidden.keys()) if (each.startsWith(name)) this.#hidden.delete(each);
  }

  bobTicks(a: number): Promise<void> {
    return this.#bobEdits("tags", toggled(this.#stored.tags, pick(TAGS, a)));
  }

  bobChangesRows(a: number, b: number): Promise<void> {
    return this.#bobEdits("rows", rowAction(this.#stored, a, b, `row${++serial}`).rows);
  }

  /** Two devices of Bob's change one value. */
  async bobConflicts(a: number): Promise<void> {
    const name = pick(["note", "to.note"], a);
    await this.save();
    await this.check();
    const outdated = await this.#bobs.get("1");
    const hidden = `hidden${++serial}`;
    await this.#bobEdits(name, hidden);
    this.#contested.add(name.split(".")[0]);
    await this.#bobEdits(name, `bob${++serial}`, outdated);
    this.#hidden.set(name, hidden);
  }

  /** Spaces that the schema trims may go, except in the input in which she is typing. */
  async checkScreen(): Promise<void> {
    await nextTask();
    const typingIn = document.activeElement?.getAttribute("name");
    await soon(() => {
      const screen = this.#page.screen() as Record<string, unknown>;
      for (const name of inputsOf(this.#shown)) {
        const value = valueOf(this.#shown, name);
        const isSame = typeof value === "string" && String(screen[name]).trim() === value.trim();
        const isTyping = name === typingIn && typeof value === "string" && value.endsWith(" ");
        if (isSame && !isTyping) this.#shown = withValue(this.#shown, name, screen[name]);
      }
      expect(screen).toEqual(screenOf(this.#shown));
    });
  }

  async check(): Promise<void> {
    await this.#local.synced();
    await soon(() => expect(parsed(this.#page.now.draft.record)).toEqual(this.#stored));
    if (this.#began.size === 0) await soon(() => expect(this.#page.now.draft.isDirty).toBe(false));
    await this.checkScreen();
    const isDirty = !isSameData(screenOf(parsed(this.#shown)), screenOf(this.#stored));
    if (isDirty || this.#began.size === 0)
      await soon(() => expect(this.#page.find("form").dataset["dirty"]).toBe(`${isDirty}`));
    await this.#local.synced();
    const record = await this.#bobs.get("1");
    expect(parsed(record)).toEqual(this.#stored);
    const conflicts = record?.$conflicts ?? {};
    expect(Object.keys(conflicts).filter((field) => !this.#contested.has(field))).toEqual([]);
    for (const value of this.#hidden.values()) expect(JSON.stringify(conflicts)).toContain(value);
  }

  async #open(): Promise<void> {
    const options = { servers: [this.server.address], token: "ann", storage: this.#storage };
    this.#local = withUnloadNotes(await open({ ...options, prefixes: [this.#prefix] }));
    const orders = collection(this.#local, this.#prefix, OPTIONS);
    this.#page = showOrder(this.library, orders, "1", this.options);
    this.#dropEdits();
    await this.check();
  }

  #fill(name: string, text: string): void {
    fill(this.#page.find(`[name="${name}"]`), text);
    const value = name.endsWith("count") ? Number(text) : text;
    const [field, part] = name.split(".") as [Field, string?];
    const isNewObject = part !== undefined && this.#shown[field] === undefined;
    // An object that she starts may have "" for its other inputs.
    if (isNewObject && valueOf(this.#page.now.draft.values, `${field}.street`) === "")
      this.#edit(`${field}.street`, "");
    this.#edit(name, name.endsWith("note") ? value || undefined : value);
  }

  #edit(name: string, value: unknown): void {
    const field = name.split(".")[0] as Field;
    const began = this.#began.get(field) ?? this.#shown;
    this.#shown = withValue(this.#shown, name, value);
    const wasEdited = this.#began.delete(field);
    if (!isSameData(began[field], this.#shown[field])) this.#began.set(field, began);
    else if (wasEdited) this.#follow(field);
    if (this.options.autosave) this.#commit();
  }

  #commit(): void {
    const now = parsed(this.#shown);
    for (const [field, seen] of this.#began) {
      const began = parsed(seen);
      if (field === "tags") {
        const source = (tag: string): Order =>
          now.tags.includes(tag) === began.tags.includes(tag) ? this.#stored : now;
        const tags = TAGS.filter((tag) => source(tag).tags.includes(tag));
        this.#stored = { ...this.#stored, tags };
      } else
        for (const name of field === "to" ? ["to.street", "to.city", "to.note"] : [field]) {
          const value = valueOf(now, name);
          const isUntouched = field === "to" && value === valueOf(began, name);
          // A removal loses to an edit of Bob's.
          const loses = value === undefined && valueOf(this.#stored, name) !== valueOf(began, name);
          if (!isUntouched && !loses) this.#stored = withValue(this.#stored, name, value);
        }
      this.#follow(field);
    }
    this.#began.clear();
  }

  #dropEdits(): void {
    this.#began.clear();
    this.#shown = this.#stored;
  }

  /** She sees the stored value, with the spaces that she has typed. */
  #follow(field: Field): void {
    const before = this.#shown;
    if (isSameData(parsed(before)[field], this.#stored[field])) return;
    this.#shown = withValue(before, field, this.#stored[field]);
    for (const name of inputsOf(before).filter((each) => !each.startsWith("rows")))
      if (
        name.startsWith(field) &&
        valueOf(before, name) &&
        valueOf(parsed(before), name) === valueOf(this.#stored, name)
      )
        this.#shown = withValue(this.#shown, name, valueOf(before, name));
  }

  async #bobEdits(name: string, value: unknown, base?: Order & { id: string }): Promise<void> {
    await this.check();
    const field = name.split(".")[0] as Field;
    this.#stored = withValue(this.#stored, name, value);
    await this.#bobs.update(base ?? "1", { [field]: this.#stored[field] });
    if (this.#began.has(field)) this.#contested.add(field);
    else this.#follow(field);
    await this.#local.synced();
    await soon(() => expect(parsed(this.#page.now.draft.record)).toEqual(this.#stored));
  }
}

describe.each(VERSIONS)(
  "with the $version react-hook-form",
  { timeout: 900_000 },
  ({ library }) => {
    test.each([true, false])("the screen and the record agree, autosave %s", async (autosave) => {
      const server = await startServer();
      const property = fc.asyncProperty(
        fc.constantFrom(FULL, FULL, BARE),
        fc.boolean(),
        fc.array(step, { minLength: 10, maxLength: 30, size: "max" }),
        async (order, isStrict, steps) => {
          const session = new Session(server, library, { autosave, isStrict });
          const done: string[] = [];
          try {
            await session.start(order);
            for (const [action, a, b, pauses] of steps) {
              done.push(`${action} ${a} ${b}`);
              await session[action](a, b);
              await (pauses ? session.check() : session.checkScreen());
            }
            await session.save();
            await session.check();
          } catch (cause) {
            throw new Error(`After ${done.join(", ")}`, { cause });
          } finally {
            await session.stop();
          }
        },
      );
      // A failing run waits for its timeout, so shrinking would take too long.
      await fc.assert(property, { numRuns: RUNS, unbiased: true, endOnFailure: true });
    });
  },
);
