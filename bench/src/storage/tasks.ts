/**
 * The records of a task app, and the order in which its users write them. Every run makes the same
 * ones. A task follows from its space and its number, so that none has to be kept in memory.
 */
import { Random } from "@vclock/simulation";
import { idAt, wordsOf } from "../year/projects.js";

export const ISSUER = "app";
export const MEMBERS_PER_SPACE = 3;
export const TASKS_PER_SPACE = 1_000;
/** The head, and six fields. */
export const KEYS_PER_TASK = 7;

const STATUSES = ["open", "started", "blocked", "closed"] as const;
const FIRST_MS = Date.UTC(2026, 0, 1);
const DAY_MS = 86_400_000;
const YEAR_MS = 365 * DAY_MS;

export type Fields = Readonly<Record<string, string | number | boolean>>;

export interface Space {
  readonly number: number;
  readonly prefix: string;
  /** The subjects of its users, the owner first. */
  readonly members: readonly string[];
}

/** An insert with all fields, or an edit of some. */
export interface Write {
  readonly space: Space;
  readonly author: string;
  readonly id: string;
  readonly fields: Fields;
}

interface History {
  readonly insert: Write;
  readonly edit: Write | undefined;
}

export function collectionOf({ prefix }: Space): string {
  return `${prefix}tasks/`;
}

export class Tasks {
  /** Each user owns one space, and writes in some others. */
  readonly users: readonly string[];
  readonly spaces: readonly Space[];
  readonly perSpace: number;

  /** @param count is rounded up to whole spaces */
  constructor(count: number, perSpace: number) {
    const random = new Random(1n);
    const length = Math.max(MEMBERS_PER_SPACE, Math.ceil(count / perSpace));
    const users = Array.from({ length }, () => uuidOf(random));
    this.users = users;
    this.perSpace = perSpace;
    this.spaces = users.map((owner, number) => ({
      number,
      prefix: `spaces/{${ISSUER}:${owner}/${hexOf(random, 16)}}/`,
      members: Array.from(
        { length: MEMBERS_PER_SPACE },
        (_, at) => users[(number + at) % length] as string,
      ),
    }));
  }

  get count(): number {
    return this.spaces.length * this.perSpace;
  }

  /** With those that give the members their roles. An owner needs none. */
  get keys(): number {
    return this.count * KEYS_PER_TASK + this.spaces.length * (MEMBERS_PER_SPACE - 1);
  }

  /** All spaces grow at the same time, in random order. */
  *inserts(): Generator<Write> {
    const random = new Random(2n);
    for (let number = 0; number < this.perSpace; number++) {
      for (const space of shuffled(random, this.spaces)) yield this.#history(space, number).insert;
    }
  }

  /** Half of the tasks get one edit, in random order. */
  *edits(): Generator<Write> {
    const random = new Random(3n);
    const numbers = Array.from({ length: this.perSpace }, (_, number) => number);
    for (const number of shuffled(random, numbers)) {
      for (const space of shuffled(random, this.spaces)) {
        const { edit } = this.#history(space, (number + space.number) % this.perSpace);
        if (edit !== undefined) yield edit;
      }
    }
  }

  /** The tasks of a space after all edits, in the order of their ids. */
  contentOf(space: Space): Fields[] {
    return Array.from({ length: this.perSpace }, (_, number) => {
      const { insert, edit } = this.#history(space, number);
      return { id: insert.id, ...insert.fields, ...edit?.fields };
    });
  }

  /** The mean size of a task as JSON, with its id. */
  jsonBytes(): number {
    let bytes = 0;
    for (const space of this.spaces) {
      for (const task of this.contentOf(space)) bytes += JSON.stringify(task).length;
    }
    return bytes / this.count;
  }

  #history(space: Space, number: number): History {
    const random = new Random(BigInt(space.number * this.perSpace + number));
    const createdMs =
      FIRST_MS + Math.floor(((number + random.fraction()) * YEAR_MS) / this.perSpace);
    const id = idAt(random, createdMs);
    const write = (fields: Fields): Write => ({
      space,
      author: random.pick(space.members),
      id,
      fields,
    });
    const insert = write(fieldsOf(random, createdMs));
    if (number % 2 === 0) return { insert, edit: undefined };
    const others = shuffled(random, Object.entries(fieldsOf(random, createdMs)));
    return { insert, edit: write(Object.fromEntries(others.slice(0, 1 + random.below(2)))) };
  }
}

export function fieldsOf(random: Random, createdMs: number): Fields {
  return {
    title: wordsOf(random, 1 + random.below(4)),
    status: random.pick(STATUSES),
    assignee: `user-${random.below(20)}`,
    due: new Date(createdMs + DAY_MS * random.below(90)).toISOString().slice(0, 10),
    priority: random.below(5),
    done: random.below(2) === 0,
  };
}

export function uuidOf(random: Random): string {
  return [8, 4, 4, 4, 12].map((length) => hexOf(random, length)).join("-");
}

export function hexOf(random: Random, length: number): string {
  return Array.from({ length }, () => random.below(16).toString(16)).join("");
}

function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const ranked = items.map((item) => ({ item, rank: random.fraction() }));
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ item }) => item);
}
