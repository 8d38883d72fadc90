import { readFileSync } from "node:fs";
import { join } from "node:path";

import { expect, it } from "vitest";

import { COMMANDS } from "../index.js";
import { documentsOf, JSON_DOCUMENTS, JSON_ERROR } from "./json.js";

it("the help of every command with --json says what comes", () => {
  const names = Object.entries(COMMANDS).flatMap(([name, { flags }]) =>
    "json" in flags ? [name] : [],
  );
  expect(names.filter((name) => documentsOf(name).length === 0)).toEqual([]);
  const read = documentsOf("read").map(({ name }) => name);
  expect(read).toEqual(["--json", "--prefix", "after an error"]);
});

it("the README has the same documents", () => {
  const readme = readFileSync(join(import.meta.dirname, "../../README.md"), "utf8");
  const [, section = ""] = /^## `--json`\n(.*?)^## /ms.exec(readme) ?? [];
  const rows = [...section.matchAll(/^\| (.*?) +\| (.*?) +\|$/gm)].slice(2);
  const shown = rows.map(([, names = "", document = ""]) => [
    [...names.matchAll(/`(.*?)`/g)].map(([, name]) => name),
    document.replaceAll("`", "").replaceAll(String.raw`\|`, "|"),
  ]);
  const documents = JSON_DOCUMENTS.map(({ of, document }) => [of, document]);
  expect(shown).toEqual([...documents, [[], JSON_ERROR]]);
});
