/**
 * Fields that merge. The field's own key keeps the value that it was created with, its _original_.
 * Each later change is a _part_ with a key of its own, so that concurrent changes do not meet:
 *
 * | name                       | value                                                       |
 * | -------------------------- | ----------------------------------------------------------- |
 * | `$set["labels","red"]`     | `true`, or `false` to remove a member of the original       |
 * | `$fields["details","due"]` | `{ value, was }`; `was` has the original values it replaces |
 *
 * A part of either kind can have the value `"base"`. It says that the original counts for this
 * member, whatever its siblings say.
 *
 * So a field keeps its value when it starts to merge, and apps of earlier releases can still read
 * and write the original. Stored data has these forms, so they never change.
 *
 * @see SPEC.md C-7
 */
import {
  among,
  byTime,
  type Fields,
  isPlainObject,
  isSameData,
  latestFirst,
  type NameEdit,
  own,
  patched,
  type RecordVersion,
  unique,
  valueOfVersion,
  withValue,
} from "@vclock/protocol/internal";
import { InvalidValueError } from "@vclock/sdk";

const AS_IN_ORIGINAL = "base";
const FIRST_PARTS_MAX = 200;
const FIRST_PART_NAME_MAX = 200;

export type PartKind = "set" | "fields";
type Member = string | number | boolean;
/** Latest first. */
type Versions = readonly RecordVersion[];

/** What is stored for one field. */
export interface StoredField {
  /** Its name in the keys. */
  readonly name: string;
  readonly original: Versions;
  /** `undefined` unless it merges, by an option or because it has parts. */
  readonly kind: PartKind | undefined;
  /** By member, or by nested field. */
  readonly parts: ReadonlyMap<Member, Versions>;
}

export function partName(kind: PartKind, field: string, member: Member): string {
  return `$${kind}${JSON.stringify([field, member])}`;
}

export function parsePartName(name: string): [PartKind, string, Member] | undefined {
  const [, kind, json] = /^\$(set|fields)(\[.*\])$/s.exec(name) ?? [];
  if (json === undefined) return undefined;
  try {
    const [field, member] = JSON.parse(json) as unknown[];
    if (typeof field !== "string" || !isMember(member)) return undefined;
    const isCanonical = partName(kind as PartKind, field, member) === name;
    return isCanonical ? [kind as PartKind, field, member] : undefined;
  } catch {
    return undefined;
  }
}

export function isContainer(kind: PartKind | undefined, value: unknown): boolean {
  return kind === "set" ? Array.isArray(value) : kind === "fields" && isPlainObject(value);
}

/** The merged value, and then one for each value that is in conflict with it. */
export function mergedVersions(field: StoredField): Versions {
  const { kind, original, parts } = field;
  if (parts.size === 0 && !isContainer(kind, valueOfVersion(original[0]))) return original;
  const [latest] = byTime([...[...parts.values()].flat(), ...original]) as [RecordVersion];
  const others = original.filter((each) => !isContainer(kind, valueOfVersion(each)));
  if (kind === "set") return [withValue(latest, membersOf(field)), ...others];
  const nested = [...nestedVersions(field)];
  const firsts = nested.map(([name, [first]]) => [name, valueOfVersion(first)] as const);
  const shown = patched({}, Object.fromEntries(firsts));
  const inConflict = nested.filter(
    ([, versions]) => unique(versions.map(valueOfVersion)).length > 1,
  );
  // If Bob's colour and size have both lost, they are offered as one choice, and not as two halves.
  const choices: { readonly by: RecordVersion; readonly patch: Map<string, unknown> }[] = [];
  for (const [name, [, ...versions]] of inConflict) {
    for (const each of versions) {
      const choice = choices.find(({ by, patch }) => by.user === each.user && !patch.has(name));
      if (choice) choice.patch.set(name, valueOfVersion(each));
      else choices.push({ by: each, patch: new Map([[name, valueOfVersion(each)]]) });
    }
  }
  const losers = choices.map(({ by, patch }) =>
    withValue(by, patched(shown, Object.fromEntries(patch))),
  );
  return [withValue(inConflict[0]?.[1][0] ?? latest, shown), ...losers, ...others];
}

/** The members of the original come first, and the others in the order in which they were added. */
function membersOf({ original, parts }: StoredField): unknown[] {
  const added = [...parts].flatMap(([member, versions]) => {
    const add = [...versions].reverse().find((each) => valueOfVersion(each) === true);
    return add ? [withValue(add, member)] : [];
  });
  const present = new Set(added.map(valueOfVersion));
  const kept = originalMembers(original).filter(
    (each) => !hidesOriginal(parts.get(each as Member)) || present.has(each),
  );
  return [...new Set([...kept, ...[...latestFirst(added)].reverse().map(valueOfVersion)])];
}

function originalMembers(original: Versions): unknown[] {
  return original.flatMap(
    (each) => [valueOfVersion(each)].filter(Array.isArray).flat() as unknown[],
  );
}

/**
 * The versions of each nested field. An app of an earlier release knows no parts, and edits the
 * original. So a value of the original counts as a version too, unless a part names it in `was`.
 */
function nestedVersions({ original, parts }: StoredField): Map<string, Versions> {
  const objects = original.filter((each) => isPlainObject(valueOfVersion(each)));
  const names = objects.flatMap((each) => Object.keys(valueOfVersion(each) as object));
  const versionsOf = (name: string): Versions => {
    const stored = parts.get(name) ?? [];
    const isReplaced = among(stored.flatMap((each) => wasOf(valueOfVersion(each))));
    // Each edit of the object writes the original again. So a value that counts only because of a
    // "base" takes that part's time and author, or it would hide the edit that has replaced it.
    const bases = stored.filter(isBase);
    const counting = (each: RecordVersion, at: number, all: Versions): Versions => {
      const value = valueOfVersion(each);
      if (!isReplaced(value)) return [each];
      const isRepeated = all.slice(0, at).some((other) => isSameData(valueOfVersion(other), value));
      return isRepeated ? [] : bases.map((base) => withValue(base, value));
    };
    const ofOriginal = objects
      .filter((each) => !("isDefault" in each) || stored.length === 0)
      .map((each) => withValue(each, own(valueOfVersion(each), name)))
      .filter((each) => valueOfVersion(each) !== undefined)
      .flatMap(counting);
    const ofParts = stored.map((each) => withValue(each, own(valueOfVersion(each), "value")));
    // As with the fields of a record, a removal loses to a concurrent edit.
    return byTime([...ofParts, ...ofOriginal].filter((each) => valueOfVersion(each) !== undefined));
  };
  const all = new Set([...names, ...Array.from(parts.keys(), String)]);
  return new Map([...all].map((name) => [name, versionsOf(name)]));
}

function wasOf(part: unknown): unknown[] {
  const was = own(part, "was");
  return Array.isArray(was) ? was : [];
}

/** Adds and removes the members by which a value differs from the one that the user has seen. */
export function setEdits(
  seen: StoredField,
  now: StoredField,
  value: readonly unknown[],
): NameEdit[] {
  const before = new Set(membersOf(seen));
  const after = new Set(value);
  const inOriginal = new Set(originalMembers([...seen.original, ...now.original]));
  const changed = [...new Set([...after, ...before])].filter(
    (member) => before.has(member) !== after.has(member),
  );
  return checkMembers(seen.name, changed).map((member) => {
    const isStored = after.has(member) || inOriginal.has(member);
    const values = isStored ? [after.has(member)] : [];
    return { name: partName("set", seen.name, member), values, replaces: () => true };
  });
}

/** @throws {InvalidValueError} */
export function checkMembers(field: string, members: readonly unknown[]): readonly Member[] {
  if (members.every(isMember)) return members;
  const message = `The members of the set ${field} must be strings, numbers or booleans`;
  throw new InvalidValueError(message, field);
}

interface NestedChange {
  readonly isChanged: (name: string) => boolean;
  /** Whether to replace the values in conflict too, or not even the shown one. */
  readonly resolves: boolean;
  readonly keepsSeen: boolean;
}

/**
 * Writes the nested fields of a value that the user has changed.
 *
 * @param values the value, and any that differ from it only in properties that the app cannot see
 */
export function nestedEdits(
  seen: StoredField,
  now: StoredField,
  values: readonly unknown[],
  { isChanged, resolves, keepsSeen }: NestedChange,
): NameEdit[] {
  const before = nestedVersions(seen);
  return [...new Set([...before.keys(), ...Object.keys(values[0] as object)])].flatMap((name) => {
    const read = unique((before.get(name) ?? []).map(valueOfVersion));
    const [first, ...others] = unique(values.map((each) => own(each, name)));
    if (!isChanged(name) && !(resolves && read.length > 1 && others.length === 0)) return [];
    const shown = keepsSeen ? [] : read.slice(0, 1);
    const isReplaced = among(resolves || first === undefined ? read : shown);
    const replaces = (part: unknown): boolean =>
      own(part, "value") === undefined || isReplaced(own(part, "value"));
    const parts = (seen.parts.get(name) ?? []).map(valueOfVersion);
    const isGone = among(parts.flatMap(wasOf));
    const ofOriginal = seen.original.map((each) => own(valueOfVersion(each), name));
    const inherited = (now.parts.get(name) ?? [])
      .map(valueOfVersion)
      .filter(replaces)
      .flatMap(wasOf);
    const was = unique([
      ...ofOriginal.filter((each) => each !== undefined && (isReplaced(each) || isGone(each))),
      ...inherited,
    ]);
    const written = [first, ...others].filter((value) => value !== undefined || was.length > 0);
    const stored = written.map((value) => patched({ was }, { value }));
    return [{ name: partName("fields", seen.name, name), values: stored, replaces }];
  });
}

/**
 * The parts that protect a new original. Offline, Ann and Bob insert the same id with the label
 * "a", and she then removes it. Her part `false` would hide his "a" too, unless his own part stands
 * beside it.
 */
export function partsOfOriginal(
  kind: PartKind,
  field: string,
  original: unknown,
): [string, unknown][] {
  if (!isContainer(kind, original)) return [];
  const members = kind === "set" ? (original as Member[]) : Object.keys(original as object);
  const names = members.map((member) => partName(kind, field, member));
  // These must fit into one request, and each name into a key.
  const fitting = names
    .filter(({ length }) => length <= FIRST_PART_NAME_MAX)
    .slice(0, FIRST_PARTS_MAX);
  return fitting.map((name) => [name, AS_IN_ORIGINAL]);
}

function hidesOriginal(part: Versions | undefined): boolean {
  return part !== undefined && !part.some(isBase);
}

function isBase(version: RecordVersion): boolean {
  return valueOfVersion(version) === AS_IN_ORIGINAL;
}

/**
 * A new original for an edited value. A part that Ann has not changed stays a part: Bob may be
 * replacing it, and its value in her original would hide his edit.
 *
 * @returns that original, and the field with only the parts that it makes needless
 */
export function foldParts(
  seen: StoredField,
  value: unknown,
): { readonly original: unknown; readonly folded: StoredField } {
  const shown = valueOfVersion(mergedVersions(seen)[0]);
  const old = valueOfVersion(seen.original[0]);
  const at = (container: unknown, member: Member): unknown =>
    Array.isArray(container)
      ? container.find((each) => each === member)
      : own(container, `${member}`);
  const stays = (member: Member): boolean =>
    seen.parts.get(member)?.some((each) => !isBase(each)) === true &&
    at(value, member) !== undefined &&
    isSameData(at(value, member), at(shown, member));
  const staying = [...seen.parts.keys()].filter(stays);
  const original = Array.isArray(value)
    ? value.filter((member: Member) => !stays(member) || at(old, member) !== undefined)
    : patched(value as Fields, Object.fromEntries(staying.map((name) => [name, at(old, name)])));
  const parts = new Map([...seen.parts].filter(([member]) => !stays(member)));
  return { original, folded: { ...seen, parts } };
}

/** Removes all parts that the user has seen. */
export function removingParts({ kind, name, parts }: StoredField): NameEdit[] {
  return Array.from(parts, ([member, versions]) => ({
    name: partName(kind as PartKind, name, member),
    values: [],
    replaces: among(versions.map(valueOfVersion)),
  }));
}

function isMember(value: unknown): value is Member {
  return typeof value === "string" || typeof value === "boolean" || Number.isFinite(value);
}
