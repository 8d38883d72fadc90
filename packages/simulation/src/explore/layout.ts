/**
 * The state of a cluster as a row of small integers: the states of the servers, the messages
 * between them, the answers so far, and the faults that are left. Equal rows are equal states.
 */
import { FAULT_KINDS, type FaultBudget, type SmallWorld } from "./small-world.js";

export type Cells = number[];

export class Layout {
  readonly servers: number;
  readonly requests: number;
  /** One bit for each pair of connected servers. */
  readonly links: number;
  /** One bit for each server that had an event. */
  readonly touched: number;
  /** The number of requests so far. */
  readonly made: number;
  /** For each kind of fault, how often it may still happen. */
  readonly faults: number;
  /** For each request, the number of its answer, or 0. */
  readonly answers: number;
  /** For each request, the chosen alternative, counted from 1, or 0. */
  readonly choices: number;
  /** For each read, one bit for each request whose update it must show. */
  readonly owed: number;
  /** The numbers of the flights: the rest of the row. */
  readonly flights: number;

  constructor(world: SmallWorld) {
    this.servers = world.servers;
    this.requests = world.requests.length;
    this.links = this.servers;
    this.touched = this.links + 1;
    this.made = this.touched + 1;
    this.faults = this.made + 1;
    this.answers = this.faults + FAULT_KINDS.length;
    this.choices = this.answers + this.requests;
    this.owed = this.choices + this.requests;
    this.flights = this.owed + this.requests;
  }

  initial(places: readonly number[], faults: Partial<FaultBudget>): Cells {
    const cells: Cells = Array.from({ length: this.flights }, () => 0);
    places.forEach((place, server) => (cells[server] = place));
    FAULT_KINDS.forEach((kind, i) => {
      cells[this.faults + i] = faults[kind] ?? 0;
    });
    return cells;
  }

  left(cells: Cells, kind: keyof FaultBudget): number {
    return cells[this.faults + FAULT_KINDS.indexOf(kind)] as number;
  }

  spend(cells: Cells, kind: keyof FaultBudget): void {
    (cells[this.faults + FAULT_KINDS.indexOf(kind)] as number)--;
  }

  /** The bit of a connection. */
  link(a: number, b: number): number {
    return 1 << (Math.min(a, b) * this.servers + Math.max(a, b));
  }

  isLinked(cells: Cells, a: number, b: number): boolean {
    return ((cells[this.links] as number) & this.link(a, b)) !== 0;
  }
}

/** A short text that is different for different rows. */
export function keyOfCells(cells: Cells): string {
  const codes: number[] = [];
  for (let i = 0; i < cells.length; i++) {
    let rest = cells[i] as number;
    while (rest >= 0x8000) {
      codes.push(0x8000 | (rest & 0x7fff));
      rest >>>= 15;
    }
    codes.push(rest);
  }
  return String.fromCharCode.apply(undefined, codes);
}
