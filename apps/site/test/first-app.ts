/** Reads "Your first app" and "Go to production", and takes their steps. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import type { Locator, Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";

import { root } from "../src/documents.js";

const guide = ["docs/start/first-app.md", "docs/apps/production.md"]
  .map((page) => readFileSync(join(root, page), "utf8"))
  .join("\n");
export const patience = { timeout: 60_000 };

export const VITE = "node_modules/vite/bin/vite.js";
const DASHBOARD = /vclock: +(http\S+)\n/;
export const FILE = /`([\w./]+)`:\n\n```(?:ts no-run|tsx|json)\n(.*?)^```/gms;
const EDIT =
  /In `([\w./]+)`, (?:add `([^`]+)`, and )?put `([^`]+)` (before|in place of) `([^`]+)`/g;

/** `src/main.tsx`, as in Vite's template. */
export const MAIN = `import { StrictMode } from "react";
    import { createRoot } from "react-dom/client";
    import App from "./App.tsx";
    createRoot(document.getElementById("root")!).render(<StrictMode><App /></StrictMode>);`;

export function section(heading: string): string {
  const text = guide.split(/^## /m).find((each) => each.startsWith(`${heading}\n`));
  if (text === undefined) throw new Error(`The guide has no section "${heading}"`);
  return text;
}

/** Follows the instructions of a section: its files, and its edits of them. */
export function writeSection(heading: string, cwd: string): void {
  const text = section(heading);
  for (const [, file = "", code = ""] of text.matchAll(FILE)) writeFileSync(join(cwd, file), code);
  for (const [, file = "", line = "", code = "", where, old = ""] of text.matchAll(EDIT)) {
    const before = readFileSync(join(cwd, file), "utf8");
    expect(before).toContain(old);
    const after = before.replace(old, where === "before" ? code + old : code);
    writeFileSync(join(cwd, file), `${line}\n${after}`);
  }
}

export const envOf = (cwd: string) => ({
  ...process.env,
  NODE_ENV: undefined,
  NO_COLOR: "1",
  XDG_STATE_HOME: join(cwd, "../state"),
});

/** @returns the dashboard's link, and a function that presses Ctrl-C */
export async function startVite(cwd: string, port: number, flags: readonly string[] = []) {
  const child = spawn(process.execPath, [VITE, "--port", `${port}`, ...flags], {
    cwd,
    env: envOf(cwd),
  });
  const exited = once(child, "exit");
  const stop = async () => void (child.kill("SIGINT"), await exited);
  onTestFinished(stop);
  let printed = "";
  for (const output of [child.stdout, child.stderr]) output.on("data", (text) => (printed += text));
  await expect.poll(() => printed, patience).toMatch(DASHBOARD);
  return { dashboard: DASHBOARD.exec(printed)?.[1] ?? "", stop };
}

export const click = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name }).first().click();

export const expectTitles = (within: Page | Locator, titles: readonly string[]) =>
  expect.poll(() => within.locator("p").allInnerTexts(), patience).toEqual(titles);
