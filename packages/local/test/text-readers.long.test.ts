/** A user who only reads a document sends nothing. @see SPEC.md T-1 */
import { expect, test } from "vitest";
import * as Y from "yjs";
import { syncDoc } from "../src/yjs.js";
import { startBoard } from "./support/cards.js";
import { SPACE, startTeam } from "./support/presence.js";
import { startCluster } from "./support/servers.js";
import { NOTE, noteOf } from "./support/text.js";

test("a reader whose editor reads the deltas of concurrent formatting can sign out", async () => {
  const { ann, bob, sync, part, device } = await startBoard();
  const first = await noteOf(ann.local);
  await first.type("hello world");
  await sync();
  const notes = [first, await noteOf(bob.local)];
  const eve = await device("eve");
  const doc = new Y.Doc();
  const deltas: unknown[] = [];
  doc.getText().observe(({ delta }) => deltas.push(delta));
  const provider = syncDoc(eve.local, NOTE, doc);
  await eve.sync().then(part);
  for (const [at, note] of notes.entries()) {
    note.text.format(3 * at, 5, { bold: true });
    await note.provider.flush();
  }
  await sync().then(eve.sync);
  await provider.close();
  await eve.sync();
  expect([doc.getText().toJSON(), await eve.local.rejected()]).toEqual(["hello world", []]);
  await eve.local.destroy();
});

/** Cy, a reader, has Bob's rich text open: a paragraph with text, a task and an image. */
async function startReading() {
  const team = await startTeam((options) => startCluster(1, options));
  const [bob, cy] = [(await team.deviceOf("bob")).local, (await team.deviceOf("cy")).local];
  const open = async (name: string) => {
    const prefix = `${SPACE}${name}/`;
    const original = new Y.Doc();
    const writer = syncDoc(bob, prefix, original);
    const first = elementOf("paragraph");
    first.insert(0, [new Y.XmlText("See example.com")]);
    const blocks = [first, elementOf("task", { checked: "no" }), elementOf("image")];
    original.getXmlFragment().push(blocks);
    await writer.flush();
    await bob.synced();
    await cy.synced();
    const doc = new Y.Doc();
    const provider = syncDoc(cy, prefix, doc);
    await provider.loaded;
    const root = doc.getXmlFragment();
    const [paragraph, task] = root.toArray() as [Y.XmlElement, Y.XmlElement];
    const text = paragraph.firstChild as Y.XmlText;
    /** What TipTap does by itself. */
    const show = (): void =>
      doc.transact(() => {
        paragraph.setAttribute("id", "1");
        paragraph.setAttribute("dir", "auto");
        text.format(4, 11, { link: { href: "http://example.com" } });
        root.push([elementOf("paragraph", { id: "2" })]);
      });
    return { prefix, original, doc, provider, root, paragraph, task, text, show };
  };
  const rejected = async (prefix: string): Promise<boolean> => {
    await cy.synced();
    return (await cy.rejected()).some(({ key }) => key.startsWith(prefix));
  };
  return { ...team, cy, open, rejected };
}

function elementOf(name: string, attributes: Record<string, string> = {}): Y.XmlElement {
  const element = new Y.XmlElement(name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value);
  return element;
}

test("a reader's edits are rejected visibly, even those without characters", async () => {
  const { open, rejected } = await startReading();
  const edits: Record<string, (note: Awaited<ReturnType<typeof open>>) => void> = {
    paste: ({ root }) => root.push([elementOf("image", { src: "tent.png" })]),
    mention: ({ paragraph }) => paragraph.push([elementOf("mention", { id: "bob" })]),
    delete: ({ root }) => root.delete(2),
    tick: ({ task }) => task.setAttribute("checked", "yes"),
    center: ({ paragraph }) => paragraph.setAttribute("textAlign", "center"),
    bold: ({ text }) => text.format(0, 3, { bold: {} }),
    link: ({ text }) => text.format(0, 3, { link: { href: "http://example.com" } }),
    space: ({ root }) => root.insert(1, [elementOf("paragraph")]),
  };
  const dropped: string[] = [];
  for (const [name, edit] of Object.entries(edits)) {
    const note = await open(name);
    edit(note);
    await note.provider.flush();
    if (!(await rejected(note.prefix))) dropped.push(name);
  }
  expect(dropped).toEqual([]);
});

test("a remount stores what a reader's editor has added only together with an edit", async () => {
  const { cy, open, rejected } = await startReading();
  const { prefix, doc, provider, text, show } = await open("note");
  show();
  await provider.close();
  await syncDoc(cy, prefix, doc).close();
  await syncDoc(cy, prefix, doc).close();
  expect(await rejected(prefix)).toBe(false);
  text.insert(0, "Mine");
  await syncDoc(cy, prefix, doc).close();
  expect(await rejected(prefix)).toBe(true);
});

test("what a reader's editor has added is stored when she becomes a writer", async () => {
  const { backend, open } = await startReading();
  const { original, root, show } = await open("note");
  show();
  await backend.update(`${SPACE}members/app:cy`, "writer");
  const ofBob = (): string => original.getXmlFragment().toJSON();
  await expect.poll(ofBob, { timeout: 15_000 }).toBe(root.toJSON());
});
