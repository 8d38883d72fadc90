/** The records of the benchmark `network`: the cards of a board. Every run makes the same ones. */
import { Random } from "@vclock/simulation";

export interface Card {
  readonly id: string;
  readonly title: string;
  readonly column: string;
  readonly assignee: string;
  readonly due: string;
  readonly order: number;
  readonly done: boolean;
}

const WORDS = `add api bug build cache call check copy crash design docs draft email export fix
  form icon import invoice launch list login menu order page plan price report review search send
  sort test theme update user`.split(/\s+/);
const COLUMNS = ["backlog", "next", "doing", "review"];
const FIRST_MS = Date.UTC(2026, 0, 1);
const DAY_MS = 86_400_000;

export function cardsOf(count: number): Card[] {
  const random = new Random(1n);
  const some = (length: number, make: () => string): string[] => Array.from({ length }, make);
  return Array.from({ length: count }, (_, order) => {
    // The form of the ids that `insert` makes.
    const time = (FIRST_MS + 60_000 * order + random.below(60_000)).toString(36).padStart(9, "0");
    return {
      id: time + some(11, () => random.below(32).toString(32)).join(""),
      title: some(7, () => random.pick(WORDS)).join(" "),
      column: random.pick(COLUMNS),
      assignee: `user-${random.below(100)}`,
      due: new Date(FIRST_MS + DAY_MS * random.below(365)).toISOString().slice(0, 10),
      order,
      done: random.chance(1 / 3),
    };
  });
}
