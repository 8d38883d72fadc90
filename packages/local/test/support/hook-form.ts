/** The adapter with the current react-hook-form and with the lowest that it allows, in jsdom. */
import * as current from "react-hook-form";
import * as lowest from "react-hook-form-lowest";
import { vi } from "vitest";
import * as adapter from "../../src/react-hook-form.js";

async function adapterOfLowest(): Promise<typeof adapter> {
  // The query makes it a second instance of the module.
  const path = "../../src/react-hook-form.ts?lowest";
  vi.doMock("react-hook-form", () => lowest);
  const loaded = (await import(path)) as typeof adapter;
  vi.doUnmock("react-hook-form");
  return loaded;
}

export type Library = typeof current & typeof adapter;

export const VERSIONS = [
  { version: "current", library: { ...current, ...adapter } },
  { version: "lowest", library: { ...lowest, ...(await adapterOfLowest()) } },
] as unknown as { version: string; library: Library }[];

/** Changes an input as a user does. React ignores a value that is simply assigned. */
export function fill(input: HTMLInputElement, text: string): void {
  input.focus();
  Reflect.set(HTMLInputElement.prototype, "value", text, input);
  input.dispatchEvent(new Event("input", { bubbles: true }));
}
