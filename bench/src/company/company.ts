/** The users of a task app, their spaces, and what they do to tasks. All follows from one seed. */
import { Random } from "@vclock/simulation";
import { type Fields, fieldsOf, hexOf, ISSUER, type Space, uuidOf } from "../storage/tasks.js";
import { idAt } from "../year/projects.js";

export const SEED = 1n;
export const SPACES_PER_USER = 3;

const FIRST_MS = Date.UTC(2026, 0, 1);
const HOUR_MS = 3_600_000;
/** A prime, so that the deletes of a space are spread over its history, and none repeats soon. */
const STRIDE = 7_919;

export interface Sizes {
  readonly users: number;
  /** From three to three times the users. At the most, no space is shared. */
  readonly spaces: number;
  readonly tasksPerSpace: number;
}

export interface User {
  readonly number: number;
  readonly subject: string;
  /** The private prefix. */
  readonly home: string;
  readonly spaces: readonly Space[];
}

export interface TaskChange {
  readonly type: "insert" | "edit" | "delete";
  readonly space: Space;
  /** Counts the tasks of the space. */
  readonly number: number;
  readonly id: string;
  /** The whole task. An edit has changed only the title. */
  readonly fields: Fields;
}

export function prefixesOf({ home, spaces }: User): string[] {
  return [home, ...spaces.map(({ prefix }) => prefix)];
}

export class Company {
  readonly sizes: Sizes;
  readonly users: readonly User[];
  readonly spaces: readonly Space[];
  readonly random: Random = new Random(SEED);
  readonly #inserts = new Map<Space, number>();
  readonly #deletes = new Map<Space, number>();

  constructor(sizes: Sizes) {
    this.sizes = sizes;
    const users = Array.from({ length: sizes.users }, (_, number) => {
      return { number, subject: uuidOf(this.random), joined: this.#chooseSpaces(number) };
    });
    this.spaces = Array.from({ length: sizes.spaces }, (_, number) => {
      const members = users.filter(({ joined }) => joined.has(number)).map((user) => user.subject);
      const prefix = `spaces/{${ISSUER}:${members[0]}/${hexOf(this.random, 16)}}/`;
      return { number, prefix, members };
    });
    this.users = users.map(({ number, subject, joined }) => {
      const spaces = this.spaces.filter((space) => joined.has(space.number));
      return { number, subject, home: `users/${subject}/`, spaces };
    });
  }

  membersOf(space: Space): User[] {
    return this.users.filter(({ spaces }) => spaces.includes(space));
  }

  /** The tasks that exist at the start. The spaces take turns, as they do over a year. */
  *history(): Generator<TaskChange> {
    for (let number = 0; number < this.sizes.tasksPerSpace; number++) {
      for (const space of this.spaces) yield changeOf("insert", space, number);
    }
  }

  insert(space: Space): TaskChange {
    return changeOf("insert", space, this.sizes.tasksPerSpace + increment(this.#inserts, space));
  }

  /** Edits go to even tasks and deletes to odd ones, because only a copy can rescue a record. */
  edit(space: Space): TaskChange {
    const task = changeOf("edit", space, 2 * this.random.below(this.#pairs));
    return { ...task, fields: { ...task.fields, title: `Order ${hexOf(this.random, 8)}` } };
  }

  delete(space: Space): TaskChange {
    const pair = (STRIDE * increment(this.#deletes, space)) % this.#pairs;
    return changeOf("delete", space, 2 * pair + 1);
  }

  get #pairs(): number {
    return Math.floor(this.sizes.tasksPerSpace / 2);
  }

  /** The first users take the spaces in order, so that each has an owner. */
  #chooseSpaces(user: number): Set<number> {
    const { spaces } = this.sizes;
    const chosen = new Set<number>();
    for (let next = SPACES_PER_USER * user; chosen.size < SPACES_PER_USER; next++)
      chosen.add(next < spaces ? next : this.random.below(spaces));
    return chosen;
  }
}

/** What happens while a device is away. */
export const ABSENCE = { edits: 30, deletes: 10 };

/** The changes of one absence, spread over some spaces. */
export function changesInAbsence(company: Company, spaces: readonly Space[]): TaskChange[] {
  return Array.from({ length: ABSENCE.edits + ABSENCE.deletes }, (_, at) => {
    const space = spaces[at % spaces.length] as Space;
    return at < ABSENCE.edits ? company.edit(space) : company.delete(space);
  });
}

function changeOf(type: TaskChange["type"], space: Space, number: number): TaskChange {
  const random = new Random(SEED + (BigInt(space.number) << 32n) + BigInt(number));
  const createdMs = FIRST_MS + number * HOUR_MS;
  return { type, space, number, id: idAt(random, createdMs), fields: fieldsOf(random, createdMs) };
}

function increment(counts: Map<Space, number>, space: Space): number {
  const count = (counts.get(space) ?? 0) + 1;
  counts.set(space, count);
  return count;
}
