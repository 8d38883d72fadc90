/**
 * Decides under which names the new value of one field is stored, and which values it replaces. A
 * title is one write. Adding "blue" to the labels writes only the part `$set["labels","blue"]`, so
 * that it does not meet Bob's concurrent label.
 *
 * @see SPEC.md C-2, C-7
 */
import { packValue } from "@vclock/protocol";
import {
  among,
  type NameEdit,
  own,
  type RecordVersion,
  valueOfVersion,
} from "@vclock/protocol/internal";
import { originalNames, unstored } from "../model/fields.js";
import {
  foldParts,
  isContainer,
  mergedVersions,
  nestedEdits,
  type PartKind,
  partsOfOriginal,
  removingParts,
  setEdits,
  type StoredField,
} from "../model/parts.js";
import { checkMembers } from "../model/set-members.js";
import type { Table } from "../model/table.js";
import { isSame } from "../model/values.js";

/** An edit that frees more than this replaces an original that has not synced. */
const FREED_BYTES_MIN = 1_024;

/**
 * A value of a field that the user has seen: as the schema has got it, and as it has returned it.
 */
export interface SeenValue {
  readonly version: unknown;
  readonly input: unknown;
  readonly output: unknown;
}

interface FieldChange {
  readonly seen: StoredField;
  readonly now: StoredField;
  /** The first is the new value. */
  readonly values: readonly unknown[];
  /** The values that it replaces, the shown one first. */
  readonly known: readonly SeenValue[];
  /** The new value as the schema returns it. */
  readonly output: unknown;
  readonly resolves: boolean;
  /**
   * Whether the seen value stays as a conflict, because it has properties that the new one lacks.
   */
  readonly keepsSeen: boolean;
  /** For an absent field that merges: the empty value that it starts from, if it may. */
  readonly empty: unknown;
}

export function editsOfField(table: Table, field: string, change: FieldChange): NameEdit[] {
  const kind = change.seen.kind ?? change.now.kind;
  const merges = kind !== undefined && isContainer(kind, change.values[0]);
  return merges ? mergingEdits(table, field, kind, change) : plainEdits(table, field, change);
}

/** Writes a value that does not merge. */
function plainEdits(table: Table, field: string, change: FieldChange): NameEdit[] {
  const { seen, values, known, keepsSeen } = change;
  const isRemoval = values[0] === undefined;
  // If Ann clears an assignee that is in conflict, the other name must not appear in its place.
  const replacesAll = isRemoval || isContainer(seen.kind, known[0]?.version);
  const replaced = replacesAll
    ? seen.original.map(valueOfVersion)
    : known.map(({ version }) => version);
  const isKnown = among(seen.original.length === 0 ? [undefined] : keepsSeen ? [] : replaced);
  const replaces = table.merge.get(field) === "latest" ? () => true : isKnown;
  return [
    ...originalEdits(table, field, { values: isRemoval ? [] : values, replaces }),
    ...removingParts(seen),
  ];
}

/** Writes the difference to a set or an object that the user has seen. */
function mergingEdits(
  table: Table,
  field: string,
  kind: PartKind,
  change: FieldChange,
): NameEdit[] {
  const { now, values, known, output, resolves, keepsSeen } = change;
  const [value] = values;
  const isMerged = (each: unknown): boolean => isContainer(kind, each);
  const hasOriginal = ({ original }: StoredField): boolean =>
    original.map(valueOfVersion).some(isMerged);
  const others = known.map(({ version }) => version).filter((each) => !isMerged(each));
  const isOther = among([undefined, ...others]);
  const byDefault = hasOriginal(change.seen) ? undefined : (known[0]?.output ?? change.empty);
  if (!hasOriginal(change.seen) && !isMerged(byDefault) && change.seen.parts.size === 0) {
    if (kind === "set") checkMembers(field, value as unknown[]);
    // The field has no value yet, so this one becomes its original.
    const parts = partsOfOriginal(kind, change.seen.name, value);
    return [
      ...originalEdits(table, field, { values, replaces: isOther }),
      ...parts.map(([name, part]) => ({ name, values: [part], replaces: among([part]) })),
    ];
  }

  if (shouldReplaceOriginal(table, change)) return replacingOriginal(table, field, kind, change);

  // The schema's default becomes the original, so that two users who edit it do not conflict.
  const original = isMerged(byDefault) ? [unstored(byDefault)] : change.seen.original;
  const seen = { ...change.seen, kind, original };
  // An object's original is written with each part, or a concurrent removal would leave half of it.
  const kept = (hasOriginal(now) ? now : seen).original.find((each) =>
    isMerged(valueOfVersion(each)),
  );
  const isNeeded =
    kind === "fields" || !hasOriginal(now) || others.some((each) => each !== undefined);
  const again = kept && {
    values: [valueOfVersion(kept)],
    replaces: (each: unknown) => isOther(each) || isSame(each, valueOfVersion(kept)),
    // A copy keeps its time, so that it hides no edit of an older app.
    writtenAtMs: isUnconfirmed(kept) ? undefined : (kept.writtenAt?.getTime() ?? 0),
  };
  const isChanged = (name: string): boolean =>
    !isSame(own(output, name), own(known[0]?.output, name)) || own(value, name) === undefined;
  const parts =
    kind === "set"
      ? setEdits(seen, now, value as unknown[])
      : nestedEdits(seen, now, values, { isChanged, resolves, keepsSeen });
  const writesOriginal =
    again && isNeeded && !("isDefault" in kept) && (parts.length > 0 || resolves);
  return [...(writesOriginal ? originalEdits(table, field, again) : []), ...parts];
}

/**
 * Parts only hide the original, so shortening a field frees no room. If Ann's original exceeds her
 * quota, her device could then never sync. Her shorter value therefore takes its place. That is the
 * exception, because a concurrent edit of Bob's brings the old original back as a conflict.
 */
function shouldReplaceOriginal(
  table: Table,
  { seen, now, values, keepsSeen }: FieldChange,
): boolean {
  const [first] = now.original;
  const isAtQuota = table.local?.status.error?.detail === "quota";
  if (first === undefined || !(isAtQuota || isUnconfirmed(first))) return false;
  const hasConflict = values.length > 1 || keepsSeen || mergedVersions(seen).length > 1;
  const isSeen = among(seen.original.map(valueOfVersion))(valueOfVersion(first));
  if (hasConflict || !isSeen || "isDefault" in first) return false;
  const freedBytes = bytesOf(valueOfVersion(first)) - bytesOf(values[0]);
  return freedBytes > (isAtQuota ? 0 : FREED_BYTES_MIN);
}

/** Whether it is this user's own value, and no copy of an older one, and has not synced. */
function isUnconfirmed(version: RecordVersion): boolean {
  return "pending" in version && !("isWrittenBack" in version);
}

/** Makes the new value the field's original, in place of the old one and most of its parts. */
function replacingOriginal(
  table: Table,
  field: string,
  kind: PartKind,
  { seen, values: [value] }: FieldChange,
): NameEdit[] {
  if (kind === "set") checkMembers(field, value as unknown[]);
  const { original, folded } = foldParts(seen, value);
  const replaces = among(seen.original.map(valueOfVersion));
  // The parts that protect a value from those of a concurrent insert must stay.
  const protecting = new Map(partsOfOriginal(kind, seen.name, original));
  const removals = removingParts(folded).filter(
    (each) => !each.replaces(protecting.get(each.name)),
  );
  return [...originalEdits(table, field, { values: [original], replaces }), ...removals];
}

function originalEdits(table: Table, field: string, edit: Omit<NameEdit, "name">): NameEdit[] {
  const [name, also] = originalNames(table, field);
  if (also === undefined) return [{ ...edit, name }];
  // A renamed field can be stored under two names. In a record that is one key, one of them is then
  // absent, which must not count as a value that the user has not seen.
  const replaces = (each: unknown): boolean => each === undefined || edit.replaces(each);
  return [
    { ...edit, name, replaces },
    { name: also, values: [], replaces },
  ];
}

/** A value that cannot be stored is left for the write to refuse, with its usual error. */
function bytesOf(value: unknown): number {
  try {
    return packValue(value).length;
  } catch {
    return Infinity;
  }
}
