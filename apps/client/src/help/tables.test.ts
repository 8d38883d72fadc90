import { readFileSync } from "node:fs";
import { join } from "node:path";

import { expect, it } from "vitest";

import { COMMANDS } from "../index.js";
import { documentTable, exitTable, JSON_ERROR, type Described } from "./tables.js";

const commands = Object.entries(COMMANDS).map(([id, command]) => {
  const { exits = [], documents = {} } = command as Described;
  return { id, exits, documents, flags: command.flags };
});

it("the exit codes of all commands", () => {
  const rows = exitTable(commands).map(({ code, when }) => `${code}: ${when}`);
  expect(rows).toMatchSnapshot();
});

it("the help of every command with --json says what comes", () => {
  const silent = commands.filter(
    ({ flags, documents }) => "json" in flags && !("--json" in documents),
  );
  expect(silent).toEqual([]);
  const read = documentTable(commands.filter(({ id }) => id === "read"));
  expect(read.map(({ of }) => of)).toEqual([["read"], ["read --prefix"]]);
});

it("the README has the same documents", () => {
  const readme = readFileSync(join(import.meta.dirname, "../../README.md"), "utf8");
  const [, section = ""] = /^## `--json`\n(.*?)^## /ms.exec(readme) ?? [];
  const rows = [...section.matchAll(/^\| (.*?) +\| (.*?) +\|$/gm)].slice(2);
  const shown = rows.map(([, names = "", document = ""]) => [
    [...names.matchAll(/`(.*?)`/g)].map(([, name]) => name),
    document.replaceAll("`", "").replaceAll(String.raw`\|`, "|"),
  ]);
  const documents = documentTable(commands).map(({ of, document }) => [of, document]);
  expect(shown).toEqual([...documents, [[], JSON_ERROR]]);
});
