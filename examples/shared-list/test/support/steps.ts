/** What a user does in the app. */
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

export const PATIENT = { timeout: 60_000, interval: 100 };

export const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole("button", { name, exact: true });
export const rowOf = (page: Page, title: string): Locator =>
  page.locator(".items li").filter({ has: page.getByText(title, { exact: true }) });
export const titlesOf = (page: Page): Promise<string[]> =>
  page.locator(".items li button span").allInnerTexts();
export const noteOf = (page: Page): Locator => page.getByRole("textbox", { name: "Note" });

/** The note's lines, without the cursors of other users and their labels. */
export async function expectNote(page: Page, text: string): Promise<void> {
  const read = () =>
    noteOf(page).evaluate((note) => {
      const copy = note.cloneNode(true) as Element;
      for (const cursor of copy.querySelectorAll(".cm-ySelectionCaret")) cursor.remove();
      return [...copy.children].map((line) => line.textContent).join("\n");
    });
  await expect.poll(read, PATIENT).toBe(text);
}

export async function expectStatus(page: Page, status: string | RegExp): Promise<void> {
  const whole = typeof status === "string" ? new RegExp(`^${status}$`) : status;
  await expect.poll(() => page.locator("output").innerText(), PATIENT).toMatch(whole);
}

/** Cuts the network, and waits until the app has noticed. */
export async function goOffline(page: Page): Promise<void> {
  await page.context().setOffline(true);
  await expectStatus(page, /^Offline/);
}

export async function expectTitles(page: Page, titles: readonly string[]): Promise<void> {
  await expect.poll(() => titlesOf(page), PATIENT).toEqual(titles);
}

export async function enter(page: Page, label: string, text: string): Promise<void> {
  await page.getByLabel(label).fill(text);
  await page.keyboard.press("Enter");
}

export async function signIn(page: Page, user: string, address = "/"): Promise<Page> {
  await page.goto(address);
  await enter(page, "Your name", user);
  await expectStatus(page, "Online");
  return page;
}

export async function createProject(page: Page, name: string): Promise<void> {
  await enter(page, "New project", name);
  await page.getByRole("heading", { name }).waitFor();
}

export async function add(page: Page, title: string): Promise<void> {
  await enter(page, "New item", title);
  await rowOf(page, title).waitFor();
}

export async function invite(page: Page, role = "Writer"): Promise<string> {
  await button(page, "Share").click();
  await page.getByLabel("Invite as").selectOption(role);
  await button(page, "Create link").click();
  const link = await page.getByLabel("Invitation link").inputValue();
  await button(page, "Close").click();
  await expectStatus(page, "Online");
  return link;
}

export interface Edit {
  readonly title?: string;
  readonly due?: string;
  readonly assignee?: string;
  /** The labels to add or remove. */
  readonly labels?: readonly string[];
  readonly photo?: Buffer;
}

export async function openItem(page: Page, title: string): Promise<void> {
  await rowOf(page, title).getByText(title, { exact: true }).click();
  await page.getByRole("dialog").waitFor();
}

export async function edit(page: Page, title: string, fields: Edit): Promise<void> {
  await openItem(page, title);
  await save(page, fields);
}

/** Fills in the open form, and saves it. */
export async function save(page: Page, fields: Edit): Promise<void> {
  const { title, due, assignee, labels = [], photo } = fields;
  const form = page.getByRole("dialog");
  if (title) await form.getByLabel("Title").fill(title);
  if (due) await form.getByLabel("Due date").fill(due);
  if (assignee) await form.getByLabel("Assignee").selectOption({ label: assignee });
  for (const label of labels) await form.getByLabel(label).click();
  const file = photo && { name: "photo.png", mimeType: "image/png", buffer: photo };
  if (file) await form.getByLabel("New photo").setInputFiles(file);
  await button(form, "Save").click();
  await page.locator("dialog").waitFor({ state: "detached" });
}

/** Makes the page's WebSockets go to this port. */
export function redirectSockets(port: number): void {
  globalThis.WebSocket = class extends WebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(Object.assign(new URL(url), { port }), protocols);
    }
  };
}
