import { readFileSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { type Need, REQUEST_NEEDS } from "../src/access/rules.js";
import { ROUTE_NEEDS } from "./support/http.js";

const FILE = new URL("../../../SECURITY.md", import.meta.url);
const TABLE = /(?<=<!-- permissions -->\n\n)\|.*?(?=\n\n)/s;

const PERMISSIONS: readonly (readonly [Need, string])[] = [
  ["nothing", "everybody, without a token"],
  ["user", "every user"],
  ["read", "`read` or `write`"],
  ["write", "`write`"],
  ["list", "`list`"],
  ["watch", "`watch`"],
  ["monitor", "`monitor` or `administer`"],
  ["administer", "`administer`"],
];

/** Two columns: requests on the first port, and routes on the second. */
function table(): string {
  const named = (needs: Readonly<Record<string, Need>>, need: Need) =>
    [
      ...new Set(
        Object.keys(needs)
          .filter((name) => needs[name] === need)
          .map((name) => `\`${name.replace(/(?<=playground\/).*/, "…")}\``),
      ),
    ].join(", ");
  const rows = PERMISSIONS.map(([need, permission]) => [
    permission,
    named(REQUEST_NEEDS, need),
    named(ROUTE_NEEDS, need),
  ]);
  const all = [["allowed for", "client requests", "HTTP routes"], ...rows];
  const widths = [0, 1, 2].map((i) => Math.max(...all.map((row) => row[i]?.length ?? 0)));
  const line = (row: readonly string[], fill = " ") =>
    `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0, fill)).join(" | ")} |`;
  const [head = [], ...body] = all;
  return [line(head), line(["", "", ""], "-"), ...body.map((row) => line(row))].join("\n");
}

it("SECURITY.md shows the rules that the server asks; UPDATE_RULES=1 writes them", () => {
  const text = readFileSync(FILE, "utf8");
  const shown = text.replace(TABLE, () => table());
  if (process.env["UPDATE_RULES"] === "1") writeFileSync(FILE, shown);
  else expect(text).toBe(shown);
  expect(text).toMatch(TABLE);
});
