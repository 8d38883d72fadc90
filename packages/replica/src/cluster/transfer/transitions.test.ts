/** SPEC.md R-4 has a table and a diagram of a transfer's states: both say what the code does. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { TRANSITIONS, type TransferState } from "./transitions.js";

const spec = readFileSync(join(import.meta.dirname, "../../../../../spec/cluster.md"), "utf8");

/** Every transition that changes the state or may keep it, as `from event to`. */
const inCode = Object.entries(TRANSITIONS).flatMap(([from, events]) =>
  Object.entries<readonly TransferState[]>(events).flatMap(([event, next]) =>
    next.map((to) => `${from} ${event} ${to}`),
  ),
);

it("are the transitions of the table", () => {
  const [head = [], , ...rows] = tableAfter("A transfer has eight states.");
  const inTable = rows.flatMap(([from, ...cells]) =>
    cells.flatMap((cell, i) => names(cell).map((to) => `${from} ${head[i + 1]} ${to}`)),
  );
  expect(inTable.toSorted()).toEqual(inCode.toSorted());
});

it("are the arrows of the diagram, but for those that keep the state", () => {
  const arrows = [...spec.matchAll(/^ {2}(\w+) --> (\w+): (.+)$/gm)].flatMap(
    ([, from, to, events = ""]) => names(events).map((event) => `${from} ${event} ${to}`),
  );
  const changes = inCode.filter((line) => line.split(" ")[0] !== line.split(" ")[2]);
  expect(arrows.toSorted()).toEqual(changes.toSorted());
});

/** The cells of the table that follows a text, without spaces and backticks around them. */
function tableAfter(text: string): string[][] {
  const [, after = ""] = spec.split(text);
  const [table = ""] = /^\|[^]*?\n(?!\|)/m.exec(after) ?? [];
  return table
    .trim()
    .split("\n")
    .map((line) => line.split("|").slice(1, -1))
    .map((cells) => cells.map((cell) => cell.replaceAll("`", "").trim()));
}

function names(list: string): string[] {
  return (list.match(/\w+/g) ?? []).filter((word) => word !== "or");
}
