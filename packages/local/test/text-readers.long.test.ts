/** A user who only reads a document sends nothing. @see SPEC.md T-1 */
import { expect, test } from "vitest";
import * as Y from "yjs";
import { syncDoc } from "../src/yjs.js";
import { startBoard } from "./support/cards.js";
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
