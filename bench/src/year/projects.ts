/** Makes a year of findings and comments. Every run makes the same ones. */
import { Random } from "@vclock/simulation";
import type { Comment, Finding, Project } from "./inspections.js";

export interface Sizes {
  readonly records: number;
  readonly spaces: number;
  /** The findings of the largest space. */
  readonly large: number;
  /** The records of the space that the user has open. */
  readonly open: number;
  /** The records of the account that edits are compared with. */
  readonly few: number;
  /** The spaces of the user who opens only some. */
  readonly manySpaces: number;
}

export const FULL: Sizes = {
  records: 40_000,
  spaces: 50,
  large: 10_000,
  open: 330,
  few: 1_000,
  manySpaces: 1_000,
};
export const QUICK: Sizes = {
  records: 1_000,
  spaces: 5,
  large: 500,
  open: 30,
  few: 130,
  manySpaces: 20,
};

/** The spaces of all accounts. */
export interface Projects {
  readonly open: Project;
  readonly large: Project;
  /** With `open` and `large`, the whole account. */
  readonly others: readonly Project[];
  /** Takes the place of `large` in the account with few records. */
  readonly small: Project;
  /** No device opens them, so they need no records. */
  readonly idle: readonly Project[];
}

/** Each is in the titles of one finding in so many. */
export const ROOMS = 100;
export const FINDINGS_PER_INSPECTION = 20;
const WORDS = `beam blocked cable ceiling corroded crack damp door drain duct exit fire floor frame
  gap guard hinge joint label ladder leak light loose missing paint panel pipe rail roof seal sign
  socket stair tile valve vent wall window worn`.split(/\s+/);
const STATUSES = ["open", "fixed", "accepted"] as const;
const FIRST_MS = Date.UTC(2026, 0, 1);
const YEAR_MS = 365 * 86_400_000;

export function roomOf(at: number): string {
  return `room ${100 + (at % ROOMS)}`;
}

function spaceOf(owner: string, at: number): string {
  return `spaces/{${owner}/${at.toString(16).padStart(16, "0")}}/`;
}

export function projectsOf(owner: string, sizes: Sizes): Projects {
  const random = new Random(1n);
  const mixed = (at: number, records: number): Project => {
    const findings = findingsOf(random, Math.ceil(records / 3));
    const comments = commentsOf(random, findings, records - findings.length);
    return { prefix: spaceOf(owner, at), findings, comments };
  };
  const onlyFindings = (at: number, count: number): Project => ({
    prefix: spaceOf(owner, at),
    findings: findingsOf(random, count),
    comments: [],
  });
  const count = sizes.spaces - 2;
  const rest = sizes.records - sizes.large - sizes.open;
  // The open space sorts last, so that it does not arrive first by luck.
  return {
    large: onlyFindings(0, sizes.large),
    small: onlyFindings(1, sizes.few - sizes.open),
    others: Array.from({ length: count }, (_, at) =>
      mixed(2 + at, Math.floor((rest + at) / count)),
    ),
    open: mixed(sizes.spaces, sizes.open),
    idle: Array.from({ length: sizes.manySpaces }, (_, at) =>
      onlyFindings(sizes.spaces + 1 + at, 0),
    ),
  };
}

function findingsOf(random: Random, count: number): Finding[] {
  let inspection = "";
  return Array.from({ length: count }, (_, at) => {
    const updatedAt = FIRST_MS + Math.floor((at * YEAR_MS) / count);
    if (at % FINDINGS_PER_INSPECTION === 0) inspection = idAt(random, updatedAt);
    return {
      id: idAt(random, updatedAt),
      inspection,
      title: `${wordsOf(random, 5)} in ${roomOf(at)}`,
      status: random.pick(STATUSES),
      assignee: `user-${random.below(20)}`,
      due: new Date(updatedAt + 86_400_000 * random.below(90)).toISOString().slice(0, 10),
      updatedAt,
    };
  });
}

function commentsOf(random: Random, findings: readonly Finding[], count: number): Comment[] {
  return Array.from({ length: count }, (_, at) => ({
    id: idAt(random, FIRST_MS + Math.floor((at * YEAR_MS) / count)),
    finding: random.pick(findings).id,
    text: wordsOf(random, 12),
  }));
}

/** Has the form of the ids that `insert` makes. */
export function idAt(random: Random, timeMs: number): string {
  const digits = Array.from({ length: 11 }, () => random.below(32).toString(32));
  return timeMs.toString(36).padStart(9, "0") + digits.join("");
}

export function wordsOf(random: Random, count: number): string {
  return Array.from({ length: count }, () => random.pick(WORDS)).join(" ");
}
