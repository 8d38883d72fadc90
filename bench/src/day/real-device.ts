/** A device that runs `@vclock/local`, with records, shared text, presence and files. */
import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { type Local, memoryStorage, openLocal } from "@vclock/local";
import { type FileRef, openFiles } from "@vclock/local/files";
import { openPresence, type Presence } from "@vclock/local/presence";
import { collection } from "@vclock/local/records";
import { syncDoc } from "@vclock/local/yjs";
import { filesPrefix } from "@vclock/protocol/internal";
import type { Client, Entry } from "@vclock/sdk";
import * as Y from "yjs";
import { anySchema } from "../browser/todos.js";
import type { TaskChange } from "../company/company.js";
import type { SignIn } from "../crowd/connector.js";
import { CATCH_UP_MS_MAX } from "../crowd/crowd.js";
import { collectionOf, type Fields, type Space } from "../storage/tasks.js";

export const PHOTO_BYTES = 200_000;

const schema = anySchema<Fields>();

interface Tab {
  readonly local: Local;
  readonly note: Y.Doc;
  readonly presence: Presence;
}

export class RealDevice {
  /** The space that its user works in. */
  readonly space: Space;
  readonly #signIn: SignIn;
  readonly #prefixes: readonly string[];
  readonly #storage = memoryStorage();
  #openTab: Tab | undefined;

  constructor(signIn: SignIn, prefixes: readonly string[], space: Space) {
    this.#signIn = signIn;
    this.#prefixes = prefixes;
    this.space = space;
  }

  /** Whether it is connected, and has caught up on this connection. */
  get isOnline(): boolean {
    return this.#tab.local.status.online;
  }

  async open(): Promise<void> {
    const { prefix } = this.space;
    const copy = { prefixes: this.#prefixes, storage: this.#storage };
    const local = await openLocal({ ...this.#signIn, ...copy });
    const note = new Y.Doc();
    this.#openTab = { local, note, presence: openPresence(local, prefix) };
    await syncDoc(local, `${prefix}note/`, note).loaded;
  }

  synced(): Promise<void> {
    return this.#tab.local.synced({ signal: AbortSignal.timeout(CATCH_UP_MS_MAX) });
  }

  async change({ type, space, id, fields }: TaskChange): Promise<void> {
    const tasks = collection(this.#tab.local, collectionOf(space), { schema });
    const task = await tasks.get(id);
    if (type === "insert") await tasks.insert({ id, ...fields });
    else if (task && type === "edit") await tasks.update(task, fields);
    else if (task) await tasks.delete(task);
  }

  type(): void {
    const { note, presence } = this.#tab;
    const text = note.getText();
    text.insert(text.length, "a");
    presence.set({ cursor: text.length });
  }

  async addPhoto(): Promise<FileRef> {
    const { local } = this.#tab;
    const { prefix } = this.space;
    const blob = new Blob([randomBytes(PHOTO_BYTES)], { type: "image/jpeg" });
    const photo = await openFiles(local).save(filesPrefix(prefix), blob);
    const photos = collection(local, `${prefix}photos/`, {
      schema: anySchema<{ photo: FileRef }>(),
    });
    await photos.insert({ photo });
    return photo;
  }

  /** Resolves when the content has arrived, and matches its hash. */
  async showPhoto(photo: FileRef): Promise<void> {
    let stop: (() => void) | undefined;
    await new Promise<void>((resolve) => {
      stop = openFiles(this.#tab.local).watch(photo, ({ type }) => type === "ready" && resolve());
    });
    stop?.();
  }

  /** Whether the copy has exactly the keys and values of the store. */
  async matches(store: Client): Promise<boolean> {
    for (const prefix of this.#prefixes) {
      const stored = await contentOf(store.entries(prefix));
      const copied = await contentOf(this.#tab.local.entries(prefix));
      if (!isDeepStrictEqual(copied, stored)) return false;
    }
    return true;
  }

  async close(): Promise<void> {
    const tab = this.#openTab;
    this.#openTab = undefined;
    tab?.note.destroy();
    await tab?.local.close();
  }

  get #tab(): Tab {
    if (this.#openTab === undefined) throw new Error("the device is closed");
    return this.#openTab;
  }
}

async function contentOf(entries: AsyncIterable<Entry>): Promise<Map<string, Set<unknown>>> {
  const content = new Map<string, Set<unknown>>();
  for await (const entry of entries) {
    const versions = entry.type === "conflict" ? entry.siblings : [entry];
    content.set(entry.key, new Set(versions.map((each) => "value" in each && each.value)));
  }
  return content;
}
