/** The rows of a table with the columns: measure, compared with, ratio, ours, the other. */
import { medianOf, type Rounds } from "../statistics.js";
import { ratio } from "./ratio.js";
import type { Cell } from "./table.js";

export function compared(title: string, ours: Rounds, other: string, theirs: Rounds): Cell[] {
  return [title, other, ratio(ours, theirs), medianOf(ours), medianOf(theirs)];
}

export function alone(title: string, cell: Cell): Cell[] {
  return [title, undefined, undefined, cell, undefined];
}
