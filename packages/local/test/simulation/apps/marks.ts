/**
 * Each value that a user enters has a mark, such as `title#12;`, that no other value has. So the
 * oracle can follow it through records, conflicts, `rejected()` and `lost()`, whatever their
 * layout.
 */
export type Mark = string;

/** What a mark was entered as. */
export type Kind =
  | "title"
  | "note"
  | "priority"
  | "sprint"
  | "label"
  | "start"
  | "end"
  | "word"
  | "file";

export function markOf(kind: Kind, number: number): Mark {
  return `${kind}#${number};`;
}

export function kindOf(mark: Mark): Kind {
  return mark.slice(0, mark.indexOf("#")) as Kind;
}

/** The distinct marks at any depth of a value. */
export function marksIn(value: unknown): Mark[] {
  return [...new Set(JSON.stringify(value ?? null).match(/\b[a-z]{3,8}#\d+;/g))];
}
