/**
 * Checks another member's awareness state. Editors trust its fields `user` and `cursor`: they put
 * the colours into a style attribute, and throw on a position that is not valid.
 */
import { isPlainObject } from "@vclock/protocol/internal";

export type AwarenessState = Record<string, unknown>;

const COLOUR = /^(?:#[\da-f]{3,8}|[a-z]+|(?:rgba?|hsla?|oklch)\([\w\s.,%/-]*\))$/i;

/**
 * @param user replaces what the state claims
 * @param roots the document's top-level types, by name
 */
export function checkedState(
  sent: unknown,
  user: { readonly id: string; readonly name: string },
  roots: ReadonlyMap<string, unknown>,
): AwarenessState {
  const state = fieldsOf(sent);
  const claimed = Object.entries(fieldsOf(state.user)).filter(
    ([name, value]) => !name.startsWith("color") || isColour(value),
  );
  const checked: AwarenessState = { ...state, user: { ...Object.fromEntries(claimed), ...user } };
  if (state.cursor === undefined) return checked;
  const cursor = fieldsOf(state.cursor);
  const anchor = positionOf(cursor.anchor, roots);
  const head = positionOf(cursor.head, roots);
  return { ...checked, cursor: anchor && head ? { ...cursor, anchor, head } : null };
}

function isColour(value: unknown): boolean {
  return typeof value === "string" && COLOUR.test(value);
}

/** A relative position of Yjs. An unknown `tname` would add a type to the document. */
function positionOf(sent: unknown, roots: ReadonlyMap<string, unknown>): object | undefined {
  const fields = fieldsOf(sent);
  const type = idOf(fields.type);
  const item = idOf(fields.item);
  const tname = typeof fields.tname === "string" && roots.has(fields.tname) ? fields.tname : null;
  const assoc = typeof fields.assoc === "number" ? fields.assoc : 0;
  return (type ?? item ?? tname) === null ? undefined : { type, tname, item, assoc };
}

function idOf(sent: unknown): object | null {
  const { client, clock } = fieldsOf(sent);
  return isCount(client) && isCount(clock) ? { client, clock } : null;
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function fieldsOf(value: unknown): AwarenessState {
  return isPlainObject(value) ? value : {};
}
