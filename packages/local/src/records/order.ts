/**
 * The order of a query's records, and the first ones in that order. For 50 of 10,000 records, only
 * a few hundred are ever sorted: each other one loses a single comparison with the last of those.
 */
import { own } from "@vclock/protocol/internal";
import { firstWhere } from "../foundation/index.js";
import type { AnyRecord } from "./model/decode.js";
import { EditBase } from "./model/edit-base.js";
import { compareIds } from "./model/stored.js";
import type { Query } from "./query.js";
import { StartCheck } from "./start-check.js";

/** The place of a record. Its rank is what `orderBy` gives, and its id decides between equals. */
export interface Place {
  readonly id: string;
  readonly rank: unknown;
}

export class Order {
  readonly #orderBy: Query["orderBy"];
  readonly #sign: number;
  readonly #collator: Intl.Collator | undefined;
  readonly #start: Place | undefined;
  readonly #startCheck: StartCheck | undefined;

  constructor({ orderBy, reverse, locale, after, startAfter }: Query) {
    this.#orderBy = orderBy;
    this.#sign = reverse ? -1 : 1;
    this.#collator = locale === undefined ? undefined : new Intl.Collator(locale);
    if (after !== undefined) this.#start = { id: after, rank: undefined };
    else this.#start = startAfter && this.#locate(startAfter);
    if (startAfter === undefined || orderBy === undefined || EditBase.of(startAfter)) return;
    const isAtStart = (record: AnyRecord): boolean =>
      this.compare(this.#locate(record), this.#start as Place) === 0;
    this.#startCheck = new StartCheck(startAfter, isAtStart);
  }

  /** @throws {InvalidOptionError} if the record shows that JSON has changed `startAfter` */
  placeOf(record: AnyRecord): Place {
    this.#startCheck?.compareWith(record);
    return this.#locate(record);
  }

  #locate(record: AnyRecord): Place {
    const orderBy = this.#orderBy;
    if (typeof orderBy === "function") return { id: record.id, rank: orderBy(record) };
    return { id: record.id, rank: orderBy === undefined ? undefined : own(record, orderBy) };
  }

  isAfterStart(place: Place): boolean {
    return this.#start === undefined || this.compare(place, this.#start) > 0;
  }

  readonly compare = (a: Place, b: Place): number =>
    this.#compareRanks(a.rank, b.rank) || this.#sign * compareIds(a.id, b.id);

  /** Without a locale, strings are in the order of their code units, as fractional indexes need. */
  #compareRanks(a: unknown, b: unknown): number {
    if (isMissing(a) || isMissing(b)) return Number(isMissing(a)) - Number(isMissing(b));
    if (Array.isArray(a) && Array.isArray(b)) {
      for (let at = 0; at < a.length && at < b.length; at++) {
        const order = this.#compareRanks(a[at], b[at]);
        if (order !== 0) return order;
      }
      return this.#sign * (a.length - b.length);
    }
    if (this.#collator && typeof a === "string" && typeof b === "string")
      return this.#sign * this.#collator.compare(a, b);
    // Values of different types need some order too, or the sort would be inconsistent.
    const isAlike = typeName(a) === typeName(b);
    const x = isAlike ? (a as string) : typeName(a);
    const y = isAlike ? (b as string) : typeName(b);
    return this.#sign * (Number(x > y) - Number(x < y));
  }
}

function typeName(value: unknown): string {
  if (typeof value !== "object") return typeof value;
  if (Array.isArray(value)) return "object array";
  // `<` compares a date by its number, and so it does the objects of libraries such as Day.js.
  return typeof unwrap(value) === "number" ? "object number" : "object";
}

/** Like `NaN`, an invalid date is neither before nor after any value. */
function isMissing(value: unknown): boolean {
  return value === undefined || value === null || Number.isNaN(unwrap(value));
}

function unwrap(value: unknown): unknown {
  const isObject = typeof value === "object" && typeof value?.valueOf === "function";
  return isObject ? value.valueOf() : value;
}

/** Keeps at least the first `capacity` of the items that it is given, and at most twice as many. */
export class Ranking<Item extends Place> {
  /** It has dropped items after this place, and has all up to it. */
  bound: Place | undefined;
  readonly #order: Order;
  readonly #items: Item[] = [];
  readonly #byId = new Map<string, Item>();
  #capacity: number;
  #isSorted = true;

  constructor(order: Order, capacity: number) {
    this.#order = order;
    this.#capacity = capacity;
  }

  get size(): number {
    return this.#items.length;
  }

  get(id: string): Item | undefined {
    return this.#byId.get(id);
  }

  first(count: number): Item[] {
    return this.#sorted().slice(0, count);
  }

  /** Whether an item at this place is worth adding. */
  wants(place: Place): boolean {
    const isWithin = this.bound === undefined || this.#order.compare(place, this.bound) <= 0;
    return isWithin && this.#order.isAfterStart(place);
  }

  /** Adds one of many items. They are sorted together, later. */
  append(item: Item): void {
    const last = this.#items.at(-1);
    this.#isSorted &&= last === undefined || this.#order.compare(last, item) < 0;
    this.#items.push(item);
    this.#added(item);
  }

  insert(item: Item): void {
    this.#items.splice(this.#indexOf(item), 0, item);
    this.#added(item);
  }

  remove(item: Item): void {
    const at = this.#indexOf(item);
    // The app's own objects may have no consistent order, so the search can miss.
    this.#items.splice(this.#items[at] === item ? at : this.#items.indexOf(item), 1);
    this.#byId.delete(item.id);
  }

  /** Prepares to be given the dropped items again, and to keep more of them. */
  widen(): void {
    this.bound = undefined;
    this.#capacity *= 2;
  }

  #added(item: Item): void {
    this.#byId.set(item.id, item);
    if (this.size < 2 * this.#capacity) return;
    for (const { id } of this.#sorted().splice(this.#capacity)) this.#byId.delete(id);
    this.bound = this.#items.at(-1);
  }

  #indexOf(place: Place): number {
    return firstWhere(this.#sorted(), (each) => this.#order.compare(each, place) >= 0);
  }

  #sorted(): Item[] {
    if (!this.#isSorted) this.#items.sort(this.#order.compare);
    this.#isSorted = true;
    return this.#items;
  }
}
