/** A note, for the tests of Yjs documents. */
import * as Y from "yjs";
import type { Local, LocalOptions } from "../../src/index.js";
import { syncDoc } from "../../src/yjs.js";
import { all, type startWorld } from "./world.js";

export const NOTE = "a/note/";
export const READER = { read: ["a/"], watch: ["a/"] };
export const WRITER = { ...READER, write: ["a/"] };

type World = Awaited<ReturnType<typeof startWorld>>;

export async function noteOf(local: Local, doc = new Y.Doc()) {
  const provider = syncDoc(local, NOTE, doc);
  await provider.loaded;
  const text = doc.getText();
  const type = (added: string): Promise<void> => {
    text.insert(text.length, added);
    return provider.flush();
  };
  return { doc, text, provider, type, read: () => text.toJSON() };
}

export async function deviceOf(world: World, options: Partial<LocalOptions> = {}, online = true) {
  const device = await world.device(options, { online });
  return { ...device, ...(await noteOf(device.local)) };
}

export async function keysOf(local: Local): Promise<string[]> {
  return (await all(local.entries(NOTE))).map(({ key }) => key);
}

export async function freshText(world: World, options?: Partial<LocalOptions>): Promise<string> {
  const { local, sync } = await world.device(options);
  await sync();
  return (await noteOf(local)).read();
}

/** Too long to share a key with another. */
export const line = (name: string): string => `${name} ${"x".repeat(600)}\n`;
