import { addPolyfills, call, openDatabase } from "./host.js";
import { createCollection } from "@tanstack/db";
import { memoryStorage, openLocal } from "@vclock/local";
import { collection } from "@vclock/local/records";
import { sqliteStorage } from "@vclock/local/sqlite";
import { collectionOptions } from "@vclock/local/tanstack";
import { syncDoc } from "@vclock/local/yjs";
import { Doc } from "yjs";

const schema = { "~standard": { version: 1, vendor: "app", validate: (value) => ({ value }) } };

async function type(local, added) {
  const doc = new Doc();
  const provider = syncDoc(local, "b/note/", doc);
  await provider.loaded;
  doc.getText().insert(doc.getText().length, added);
  await provider.close();
  return doc.getText().toJSON();
}

async function addRow(local, title) {
  const rows = createCollection(collectionOptions(collection(local, "b/rows/", { schema })));
  await rows.preload();
  await rows.insert({ id: title, title }).isPersisted.promise;
  return rows.toArray.map((row) => String(row.title)).sort((a, b) => (a < b ? -1 : 1));
}

async function main() {
  const prefixes = ["a/", "b/"];
  const lacking = await openLocal({ storage: memoryStorage(), prefixes }).catch(String);
  addPolyfills();

  const offline = await openLocal({ storage: sqliteStorage(openDatabase()), prefixes });
  await offline.update("a/title", "phone");
  await offline.update("a/rich", ["né 😀", 2n ** 60n, Uint8Array.of(7), { at: new Date(5) }, -1.5]);
  await offline.counter("a/n").add(2);
  const invalid = await offline.update("a/half", "\ud83d").catch(({ code }) => code);
  await type(offline, "né 😀");
  await addRow(offline, "milk");
  await offline.close();

  const storage = sqliteStorage(openDatabase());
  const local = await openLocal({ storage, prefixes, servers: "ws://127.0.0.1:1" });
  await local.synced();
  const conflict = await local.read("a/title");
  await local.update("a/title", "both", { context: conflict.context });
  const text = await type(local, "!");
  const rows = await addRow(local, "tea");
  await local.synced();
  const entries = [];
  for await (const { key, value } of local.entries("a/")) entries.push(`${key}=${value}`);
  const compressed = await local.get("b/long");
  await local.close();
  const siblings = conflict.siblings.map(({ value }) => value).sort();
  return { lacking, invalid, siblings, entries, text, rows, compressed };
}

void main().then((result) => call("done", result));
