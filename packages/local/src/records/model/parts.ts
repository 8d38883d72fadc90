/**
 * Fields that merge. The field's own key keeps the value that it was created with, its _original_.
 * Each later change is a _part_ with a key of its own, so that concurrent changes do not meet:
 *
 * | name                       | value                                                       |
 * | -------------------------- | ----------------------------------------------------------- |
 * | `$set["labels","red"]`     | `true`, or `false` to remove a member of the original       |
 * | `$set["photos",{"file":…}]` | the reference of a file, or `false`                       |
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
import {
  checkMembers,
  idInName,
  idOfMember,
  memberOfPart,
  membersById,
  partOfMember,
} from "./set-members.js";

const AS_IN_ORIGINAL = "base";
const FIRST_PARTS_MAX = 200;
const FIRST_PART_NAME_MAX = 200;

export type PartKind = "set" | "fields";
/** Latest first. */
type Versions = readonly RecordVersion[];

/** What is stored for one field. */
export interface StoredField {
  /** Its name in the keys. */
  readonly name: string;
  readonly original: Versions;
  /** `undefined` unless it merges, by an option or because it has parts. */
  readonly kind: PartKind | undefined;
  /** By the id of a member, or by the name of a nested field. */
  readonly parts: ReadonlyMap<string, Versions>;
}

export function partName(kind: PartKind, field: string, member: string): string {
  return `$${kind}[${JSON.stringify(field)},${kind === "set" ? member : JSON.stringify(member)}]`;
}

export function parsePartName(name: string): [PartKind, string, string] | undefined {
  const [, kind, json] = /^\$(set|fields)(\[.*\])$/s.exec(name) ?? [];
  if (json === undefined) return undefined;
  try {
    const [field, parsed] = JSON.parse(json) as unknown[];
    const member = kind === "set" ? idInName(parsed) : parsed;
    if (typeof field !== "string" || typeof member !== "string") return undefined;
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
  if (kind === "set") return [withValue(latest, [...membersOf(field).values()]), ...others];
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
function membersOf({ original, parts }: StoredField): Map<unknown, unknown> {
  const adds = [...parts].flatMap(([id, versions]) => {
    const members = versions.map((each) => withValue(each, memberOfPart(id, valueOfVersion(each))));
    return members.filter((each) => valueOfVersion(each) !== undefined).slice(-1);
  });
  const added = membersById([...latestFirst(adds)].reverse().map(valueOfVersion));
  const kept = [...originalMembers(original)].filter(
    ([id]) => !hidesOriginal(parts.get(id as string)) || added.has(id),
  );
  return new Map([...kept, ...added]);
}

function originalMembers(original: Versions): Map<unknown, unknown> {
  return membersById(original.map(valueOfVersion).filter(Array.isArray).flat());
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
  const all = new Set([...names, ...parts.keys()]);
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
  const before = membersOf(seen);
  const after = membersById(value);
  const inOriginal = originalMembers([...seen.original, ...now.original]);
  const changed = [...after, ...before]
    .filter(
      ([id]) => before.has(id) !== after.has(id) || !isSameData(before.get(id), after.get(id)),
    )
    .map(([, member]) => member);
  return Array.from(checkMembers(seen.name, changed).keys(), (id) => {
    const removal = inOriginal.has(id) ? [false] : [];
    const values = after.has(id) ? [partOfMember(after.get(id))] : removal;
    return { name: partName("set", seen.name, id), values, replaces: () => true };
  });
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
  const members =
    kind === "set"
      ? new Set((original as unknown[]).flatMap((each) => idOfMember(each) ?? []))
      : Object.keys(original as object);
  const names = Array.from(members, (member) => partName(kind, field, member));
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
  const entriesOf = (container: unknown): Map<unknown, unknown> =>
    Array.isArray(container) ? membersById(container) : new Map(Object.entries(container ?? {}));
  const inValue = entriesOf(value);
  const inShown = entriesOf(shown);
  const inOld = entriesOf(old);
  const stays = (member: string): boolean =>
    seen.parts.get(member)?.some((each) => !isBase(each)) === true &&
    inValue.get(member) !== undefined &&
    isSameData(inValue.get(member), inShown.get(member));
  const staying = [...seen.parts.keys()].filter(stays);
  const original = Array.isArray(value)
    ? [...inValue]
        .filter(([id]) => !stays(id as string) || inOld.has(id))
        .map(([, member]) => member)
    : patched(value as Fields, Object.fromEntries(staying.map((name) => [name, inOld.get(name)])));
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
