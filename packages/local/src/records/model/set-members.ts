/**
 * What a set can hold: strings, numbers, booleans and the references of files. Each member has an
 * _id_, the JSON by which its part is named. Stored data has these forms, so they never change.
 *
 * | member                           | id                | value of the part that adds it |
 * | -------------------------------- | ----------------- | ------------------------------ |
 * | `"red"`                          | `"red"`           | `true`                         |
 * | `{ key: "a+files/{k3q9…}", … }`  | `{"file":"k3q9…"}` | the reference                  |
 *
 * The id of a reference lacks the prefix of its key, which changes when a guest signs in.
 *
 * @see SPEC.md C-7
 */
import { isPlainObject, own } from "@vclock/protocol/internal";
import { InvalidValueError } from "@vclock/sdk";

const FILE_KEY = /\{([0-9a-v]{20})\}$/;

/** `undefined` if a set cannot hold the value. */
export function idOfMember(value: unknown): string | undefined {
  if (isScalar(value)) return JSON.stringify(value);
  if (!isFileReference(value) || Object.keys(value).length !== 4) return undefined;
  return JSON.stringify({ file: FILE_KEY.exec(value.key)?.[1] });
}

export function isFileReference(value: unknown): value is { readonly key: string } {
  if (!isPlainObject(value)) return false;
  const { key, size, type, hash } = value;
  return (
    typeof size === "number" && [type, hash].every(isString) && isString(key) && FILE_KEY.test(key)
  );
}

/** The id in the parsed name of a part. */
export function idInName(parsed: unknown): string | undefined {
  if (isScalar(parsed)) return JSON.stringify(parsed);
  const file = own(parsed, "file");
  return isString(file) ? JSON.stringify({ file }) : undefined;
}

/** The value of the part that adds a member. */
export function partOfMember(member: unknown): unknown {
  return isScalar(member) || member;
}

/** The member that the value of a part adds, if it adds one. */
export function memberOfPart(id: string, value: unknown): unknown {
  const member: unknown = value === true ? JSON.parse(id) : value;
  return partOfMember(member) === value && idOfMember(member) === id ? member : undefined;
}

/**
 * Each value of an array once, by its id. A field can start to merge while it has values that are
 * no members. They stay visible, and each stands for itself.
 */
export function membersById(values: readonly unknown[]): Map<unknown, unknown> {
  return new Map(values.map((value) => [idOfMember(value) ?? value, value]));
}

/**
 * @returns each member once, by its id
 * @throws {InvalidValueError}
 */
export function checkMembers(field: string, members: readonly unknown[]): Map<string, unknown> {
  if (members.every(idOfMember)) return membersById(members) as Map<string, unknown>;
  const message = `The members of the set ${field} must be strings, numbers or booleans, or references as files.save returns them`;
  throw new InvalidValueError(message, field);
}

function isScalar(value: unknown): boolean {
  return isString(value) || typeof value === "boolean" || Number.isFinite(value);
}

function isString(value: unknown): value is string {
  return typeof value === "string";
}
