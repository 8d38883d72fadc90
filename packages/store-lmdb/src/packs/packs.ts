/**
 * The packs of a store. A key is either in the pack of its group or a pair of its own, never both.
 * Any key may be on its own, so the pairs of an older store are valid as they are.
 */
import { StoreDamagedError, type Batch, type Range } from "@vclock/replica";

import { copied } from "../copied.js";
import type { Database, Rows } from "../environment.js";
import { keyText } from "../journal/key-order.js";
import { rowsIn, type FoundPair, type Pair } from "../rows.js";
import { groupOf, groupsAround, isPackable, mayHaveGroups } from "./groups.js";
import { decodePack, encodePack, memberOf, MEMBERS_MAX, soundValue, type Member } from "./pack.js";

/** What a batch changes in LMDB. */
export interface Changes {
  /** Of the pairs that are on their own. */
  readonly pairs: Batch;
  /** By their groups. */
  readonly packs: Batch;
}

/** A pack that a batch may change. */
interface Draft {
  readonly group: Uint8Array;
  /** Ascending. */
  readonly members: Member[];
  isChanged: boolean;
}

interface ReadPack {
  readonly group: Uint8Array;
  members: Member[] | undefined;
  isRepeated: boolean;
}

/** All methods throw `StoreDamagedError` for a pack whose keys cannot be read. */
export class Packs {
  readonly #pairs: Database;
  readonly #rows: Rows;
  /**
   * By table, the pack that was read last in this turn of the event loop. A sync reads the keys of
   * a record one after the other, so a pack is decoded whole once it, or the one before it, is read
   * twice.
   */
  readonly #lastRead = new Map<number | undefined, ReadPack>();

  constructor(pairs: Database, packs: Rows) {
    this.#pairs = pairs;
    this.#rows = packs;
  }

  find(key: Uint8Array): Member | undefined {
    const group = groupOf(key);
    if (group === undefined) return undefined;
    let last = this.#lastRead.get(key[0]);
    if (last !== undefined && Buffer.compare(last.group, group) === 0) last.isRepeated = true;
    else {
      if (this.#lastRead.size === 0) queueMicrotask(this.forgetReads);
      const isInRun = last?.isRepeated === true;
      last = { group: copied(group, 0, group.length), members: undefined, isRepeated: false };
      this.#lastRead.set(key[0], last);
      if (!isInRun) return this.#membersOf(group, key)[0];
    }
    last.members ??= this.#membersOf(group);
    return last.members.find((member) => isSameInGroup(member.key, key, group));
  }

  /** Call it when LMDB starts to show a newer commit. */
  readonly forgetReads = (): void => this.#lastRead.clear();

  /** The pairs of a range, ascending. @param alone those that are on their own */
  withMembers(range: Range, alone: Iterable<FoundPair>): Iterable<FoundPair> {
    return mayHaveGroups(range) ? merged(this.#membersIn(range), alone) : alone;
  }

  /** Puts each pair of a batch into its pack if it fits there, and takes it out if it does not. */
  changesOf({ puts, deletes }: Batch): Changes {
    const drafts = new Drafts((group) => this.#membersOf(group));
    const pairs = { puts: [] as Pair[], deletes: [] as Uint8Array[] };
    for (const key of deletes) if (!remove(drafts.of(key), key)) pairs.deletes.push(key);
    for (const pair of puts) {
      const [key, value] = pair;
      const draft = drafts.of(key);
      const wasMember = remove(draft, key);
      if (draft === undefined || draft.members.length === MEMBERS_MAX || !isPackable(key, value)) {
        pairs.puts.push(pair);
        continue;
      }
      draft.members.splice(placeOf(draft.members, key), 0, memberOf(key, value));
      draft.isChanged = true;
      if (!wasMember && this.#pairs.get(key) !== undefined) pairs.deletes.push(key);
    }
    return { pairs, packs: drafts.toBatch() };
  }

  /** Groups can lie within others, as records do within their space. */
  *#membersIn({ from, to }: Range): Generator<FoundPair, void> {
    const inside = (members: Member[]): Member[] =>
      members.slice(placeOf(members, from), placeOf(members, to));
    /** Members of the groups so far that a later group may precede, ascending. */
    let waiting = groupsAround(from)
      .flatMap((group) => inside(this.#membersOf(group)))
      .sort(byKey);
    for (const [group, pack] of rowsIn(this.#rows, { from, to }, PACKS_AT_FIRST)) {
      for (const member of waiting.splice(0, placeOf(waiting, group))) yield found(member);
      const members = inside(decoded(group, pack));
      waiting = waiting.length === 0 ? members : [...waiting, ...members].sort(byKey);
    }
    for (const member of waiting) yield found(member);
  }

  #membersOf(group: Uint8Array, only?: Uint8Array): Member[] {
    const pack = this.#rows.get(group);
    return pack === undefined ? [] : decoded(group, pack, only);
  }
}

/** How many packs the first run of a range reads. */
const PACKS_AT_FIRST = 2;

/** The packs of a batch's keys. Each is read once. */
class Drafts {
  readonly #byGroup = new Map<string, Draft>();
  /** Most batches are in order, so the next key often has the same group. */
  #last: Draft | undefined;

  constructor(private readonly read: (group: Uint8Array) => Member[]) {}

  of(key: Uint8Array): Draft | undefined {
    const group = groupOf(key);
    if (group === undefined) return undefined;
    if (this.#last !== undefined && Buffer.compare(this.#last.group, group) === 0)
      return this.#last;
    const name = keyText(group);
    this.#last = this.#byGroup.get(name) ?? { group, members: this.read(group), isChanged: false };
    this.#byGroup.set(name, this.#last);
    return this.#last;
  }

  toBatch(): Batch {
    const puts: Pair[] = [];
    const deletes: Uint8Array[] = [];
    for (const { group, members, isChanged } of this.#byGroup.values()) {
      if (!isChanged) continue;
      if (members.length === 0) deletes.push(group);
      else puts.push([group, encodePack(group, members)]);
    }
    return { puts, deletes };
  }
}

/** @returns whether the key was a member */
function remove(draft: Draft | undefined, key: Uint8Array): boolean {
  if (draft === undefined) return false;
  const at = placeOf(draft.members, key);
  const member = draft.members[at];
  if (member === undefined || Buffer.compare(member.key, key) !== 0) return false;
  draft.members.splice(at, 1);
  draft.isChanged = true;
  return true;
}

function decoded(group: Uint8Array, pack: Uint8Array, only?: Uint8Array): Member[] {
  const members = decodePack(group, pack, only);
  if (members !== undefined) return members;
  throw new StoreDamagedError(`the pack ${Buffer.from(group).toString("hex")} is damaged`);
}

/** The keys of a group can differ only from its last byte on. */
function isSameInGroup(a: Uint8Array, b: Uint8Array, group: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let at = group.length - 1; at < a.length; at++) if (a[at] !== b[at]) return false;
  return true;
}

function found(member: Member): FoundPair {
  return [member.key, soundValue(member)];
}

/** How many members come before a key. */
function placeOf(members: readonly Member[], key: Uint8Array): number {
  let low = 0;
  for (let high = members.length; low < high;) {
    const middle = (low + high) >> 1;
    if (Buffer.compare((members[middle] as Member).key, key) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function* merged(a: Iterator<FoundPair, void>, b: Iterable<FoundPair>): Generator<FoundPair, void> {
  let next = a.next();
  for (const pair of b) {
    for (; next.done !== true && Buffer.compare(next.value[0], pair[0]) < 0; next = a.next())
      yield next.value;
    yield pair;
  }
  for (; next.done !== true; next = a.next()) yield next.value;
}

function byKey(a: Member, b: Member): number {
  return Buffer.compare(a.key, b.key);
}
