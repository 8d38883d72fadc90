/**
 * Gives a page of Firefox or WebKit the part of Playwright's API that our stories use, so that one
 * story runs in all browsers. Its clicks and keys are events that a script dispatches.
 *
 * @example
 * const page = drive(await browser.newPage(), origin);
 * await page.goto("/");
 * await page.getByRole("button", { name: "Save" }).click();
 */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { getByLabelSelector, getByRoleSelector, getByTextSelector } from "ivya";
import type { Page } from "playwright-core";
import { rolldown } from "rolldown";
import { ReloadedError, type RemotePage } from "./remote-page.js";

/** Long, because machines are busy. */
const TIMEOUT_MS = 60_000;
const POLL_MS = 100;

interface Exactness {
  readonly exact?: boolean;
}

/** @param more further methods, such as `context` */
export function drive(remote: RemotePage, origin: string, more: object = {}): Page {
  const tab = new Tab(remote);
  const page = Object.assign(new Locator(tab, ":root"), more, {
    goto: (address: string) => remote.goto(new URL(address, origin).href),
    reload: () => remote.reload(),
    close: () => remote.close(),
    evaluate: (code: string | (() => unknown)) =>
      remote.evaluate(typeof code === "string" ? code : `(${String(code)})()`),
    keyboard: {
      press: (key: string) => tab.until(`await actions.press(${json(key)}); return [];`),
      type: (text: string) => tab.until(`await actions.type(${json(text)}); return [];`),
    },
  });
  // A story that calls anything else fails with a TypeError.
  return page as unknown as Page;
}

const json = (value: unknown): string => JSON.stringify(value);

let bundled: Promise<string> | undefined;

/** A script that sets the global `actions`. */
async function bundleActions(): Promise<string> {
  const input = join(import.meta.dirname, "../../page/actions.js");
  const build = await rolldown({ input, platform: "browser" });
  const { output } = await build.generate({ format: "iife", name: "actions", minify: true });
  await build.close();
  return output[0].code;
}

class Tab {
  readonly #remote: RemotePage;

  constructor(remote: RemotePage) {
    this.#remote = remote;
  }

  /**
   * Repeats the body of a function until it returns an array.
   * @returns the first item
   */
  async until(body: string): Promise<unknown> {
    const code = `(async () => { if (!globalThis.actions) return "new"; ${body} })()`;
    for (const endMs = performance.now() + TIMEOUT_MS; performance.now() < endMs;) {
      const result = await this.#evaluate(code);
      if (Array.isArray(result)) return result[0];
      if (result === "new") await this.#evaluate(await (bundled ??= bundleActions()));
      else await pause(POLL_MS);
    }
    const shown = await this.#evaluate("document.body.innerText");
    throw new Error(`Timed out: ${body}\nThe page shows: ${String(shown)}`);
  }

  async #evaluate(code: string): Promise<unknown> {
    try {
      return await this.#remote.evaluate(code);
    } catch (error) {
      if (error instanceof ReloadedError) return undefined;
      throw error;
    }
  }
}

class Locator {
  readonly #tab: Tab;
  readonly #selector: string;

  constructor(tab: Tab, selector: string) {
    this.#tab = tab;
    this.#selector = selector;
  }

  locator(selector: string): Locator {
    const within = this.#selector === ":root" ? "" : `${this.#selector} >> `;
    return new Locator(this.#tab, within + selector);
  }

  getByRole(role: string, options: Exactness & { readonly name?: string } = {}): Locator {
    return this.locator(getByRoleSelector(role, options));
  }

  getByLabel(text: string, options?: Exactness): Locator {
    return this.locator(getByLabelSelector(text, options));
  }

  getByText(text: string, options?: Exactness): Locator {
    return this.locator(getByTextSelector(text, options));
  }

  filter(by: { readonly has: Locator } | { readonly hasText: string }): Locator {
    if ("has" in by) return this.locator(`internal:has=${json(by.has.#selector)}`);
    return this.locator(`internal:has-text=${json(by.hasText)}i`);
  }

  first(): Locator {
    return this.locator("nth=0");
  }

  count(): Promise<unknown> {
    return this.#tab.until(`return [actions.all(${json(this.#selector)}).length];`);
  }

  allInnerTexts(): Promise<unknown> {
    const all = `actions.all(${json(this.#selector)})`;
    return this.#tab.until(`return [${all}.map((each) => actions.readText(each))];`);
  }

  waitFor({ state }: { readonly state?: "detached" } = {}): Promise<unknown> {
    return this.#when(state === "detached" ? "!element" : "actions.isVisible(element)", "0");
  }

  innerText(): Promise<unknown> {
    return this.#when("element", "actions.readText(element)");
  }

  inputValue(): Promise<unknown> {
    return this.#when("element", "element.value");
  }

  getAttribute(name: string): Promise<unknown> {
    return this.#when("element", `element.getAttribute(${json(name)})`);
  }

  evaluate(read: (element: never) => unknown): Promise<unknown> {
    return this.#when("element", `(${String(read)})(element)`);
  }

  click(): Promise<unknown> {
    return this.#act("actions.click(element)");
  }

  check(): Promise<unknown> {
    return this.#act("element.checked || actions.click(element)");
  }

  uncheck(): Promise<unknown> {
    return this.#act("element.checked && actions.click(element)");
  }

  fill(text: string): Promise<unknown> {
    return this.#act(`actions.fill(element, ${json(text)})`);
  }

  press(key: string): Promise<unknown> {
    return this.#act(`element.focus(), actions.press(${json(key)})`);
  }

  selectOption(option: string | { readonly label: string }): Promise<unknown> {
    const label = json(typeof option === "string" ? option : option.label);
    const hasOption = `[...element.options].some((each) => each.label === ${label})`;
    return this.#when(
      `actions.isUsable(element) && ${hasOption}`,
      `actions.select(element, ${label})`,
    );
  }

  setInputFiles({ buffer, ...file }: { readonly buffer: Uint8Array }): Promise<unknown> {
    return this.#when(
      "element",
      `actions.upload(element, ${json({ ...file, bytes: [...buffer] })})`,
    );
  }

  #act(action: string): Promise<unknown> {
    return this.#when("actions.isUsable(element)", action);
  }

  /** Both are expressions, which can use `element`. */
  #when(condition: string, result: string): Promise<unknown> {
    return this.#tab.until(`const element = actions.one(${json(this.#selector)});
      if (${condition}) return [await (${result})];`);
  }
}
