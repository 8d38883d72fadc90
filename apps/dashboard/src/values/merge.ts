/**
 * Merges values into one that the reader composes. Without their common ancestor, an item that only
 * one value has may have been added there or deleted elsewhere. So the merged value starts with the
 * items of all, and the reader leaves out what they do not want. With the ancestor, it starts with
 * the changes of all: what one value lacks is left out. Where only one value can stay, the reader
 * chooses it.
 */
import { isObject } from "@vclock/protocol/internal";
import { align, areSimilar } from "./align.js";
import type { Data } from "./msgpack.js";
import { writeData } from "./notation.js";

export interface Option {
  readonly text: string;
  /** The values that have it, by their number. */
  readonly owners: readonly number[];
}

/** A difference. With one option, to be kept or left out; with several, one of them stays. */
export interface Choice {
  /**
   * The field that differs, as `address.city`; empty for the whole value, and for lines of text.
   */
  readonly path: string;
  readonly options: readonly Option[];
  /**
   * Whether the other values have the same item at another place: the merged value starts with one
   * of them.
   */
  readonly isMoved: boolean;
  /**
   * Whether the two options are similar items of a list, which may also both stay: {@link BOTH}.
   */
  readonly areItems: boolean;
  /** The option that the merged value starts with; `undefined` if the reader has to choose. */
  readonly usual: number | undefined;
}

/**
 * The option that the reader picked for a choice, by the number of each; {@link LEFT_OUT} for none.
 */
export type Picks = ReadonlyMap<number, number>;
export const LEFT_OUT = -1;
export const BOTH = 2;

export interface Merge {
  readonly choices: readonly Choice[];
  /** The merged value; `undefined` while a choice is open. */
  readonly compose: (picks: Picks) => Data | undefined;
}

/** The number of the picked option; `undefined` while the choice is open. */
export function pickOf({ choices }: Merge, at: number, picks: Picks): number | undefined {
  return picks.get(at) ?? choices[at]?.usual;
}

/** Picks everything that one value has, and leaves out all else. */
export function picksLike({ choices }: Pick<Merge, "choices">, owner: number): Picks {
  return new Map(
    choices.map(({ options }, at) => [
      at,
      options.findIndex(({ owners }) => owners.includes(owner)),
    ]),
  );
}

/** With more differences, the reader chooses a whole value, and edits it. */
const CHOICES_MAX = 100;

/** The owner of the items of the common ancestor. */
const BASE = -1;

/** @param base the common ancestor of all values, if it is known */
export function mergeOf(values: readonly Data[], base?: Data): Merge {
  const all = values.map((data, owner): Owned => ({ data, owners: [owner] }));
  const found = base === undefined ? all : [{ data: base, owners: [BASE] }, ...all];
  let merger = new Merger(base !== undefined);
  let build = merger.merge(found, "");
  const like = () => values.map((_, owner) => picksLike(merger, owner));
  const areTold = () =>
    new Set(like().map((picks) => [...picks.values()].join(" "))).size >= distinct(all).length;
  if (merger.choices.length > CHOICES_MAX || !areTold()) {
    merger = new Merger(base !== undefined);
    build = merger.choose(distinct(found), "");
  }
  const { choices } = merger;
  return {
    choices,
    compose(picks) {
      const picked = choices.map(({ usual }, at) => picks.get(at) ?? usual);
      if (picked.includes(undefined)) return undefined;
      // If the picks match one of the values, return exactly that value, with its last line break.
      const same = like().findIndex((like) =>
        picked.every((option, at) => option === like.get(at)),
      );
      return values[same] ?? build((at) => picked[at] ?? LEFT_OUT);
    },
  };
}

interface Owned<D = Data> {
  readonly data: D;
  readonly owners: readonly number[];
}

interface Item<D = Data> extends Owned<D> {
  readonly key: string;
}

/** Makes the merged value of the picked options; `undefined` if it is left out. */
type Build = (pickOf: (at: number) => number) => Data | undefined;

interface Traits extends Partial<Pick<Choice, "isMoved" | "areItems">> {
  /** Whether the merged value has the same item at another place already. */
  readonly isRepeated?: boolean;
}

class Merger {
  readonly choices: Choice[] = [];
  readonly #hasBase: boolean;

  constructor(hasBase: boolean) {
    this.#hasBase = hasBase;
  }

  merge(found: readonly Owned[], path: string): Build {
    // With so many differences, the reader chooses a whole value instead.
    if (this.choices.length > CHOICES_MAX) return () => undefined;
    const values = distinct(found);
    const live = values.filter(isLive);
    const [first] = live;
    if (first !== undefined && live.length === 1) return () => first.data;
    const areAll = (is: (data: Data) => boolean) => live.every(({ data }) => is(data));
    const those = (is: (data: Data) => boolean) => values.filter(({ data }) => is(data));
    if (areAll(isObject)) return this.#fields(those(isObject), path);
    const items =
      path === "" && areAll(isText)
        ? this.#lines(those(isText) as readonly Owned<string>[])
        : areAll(Array.isArray)
          ? this.#items(those(Array.isArray), path)
          : undefined;
    return items ?? this.choose(values, path);
  }

  /** One of them stays. */
  choose(values: readonly Owned[], path: string): Build {
    const live = values.filter(isLive);
    const at = this.#ask(path, live, formatBriefly);
    return (pickOf) => live[pickOf(at)]?.data;
  }

  /** @returns the number of the new choice */
  #ask<D>(
    path: string,
    options: readonly Owned<D>[],
    show: (data: D) => string,
    traits: Traits = {},
  ): number {
    const { isMoved = false, isRepeated = false, areItems = false } = traits;
    // An option that the ancestor has is the old state, which other values have changed or deleted.
    const changed = options.filter(({ owners }) => !owners.includes(BASE));
    const [only] = changed;
    const usual =
      options.length === 1
        ? isRepeated || only === undefined
          ? LEFT_OUT
          : 0
        : this.#hasBase && changed.length === 1 && only !== undefined
          ? options.indexOf(only)
          : undefined;
    this.choices.push({
      path,
      options: options.map(({ data, owners }) => ({
        text: show(data),
        owners: owners.filter((owner) => owner !== BASE),
      })),
      isMoved,
      areItems,
      usual,
    });
    return this.choices.length - 1;
  }

  #lines(texts: readonly Owned<string>[]): Build | undefined {
    const isWindows = texts.every(({ data }) => data.includes("\r\n"));
    const lineBreak = isWindows ? "\r\n" : "\n";
    const lists = texts.map(({ data, owners }) =>
      data
        .replace(/\r?\n$/, "")
        .split(/\r?\n/)
        .map((line): Item<string> => ({ key: line, data: line, owners })),
    );
    const build = this.#sequence(lists, texts, "", (line) => line);
    if (build === undefined) return undefined;
    const end = this.#lastBreak(texts);
    return (pickOf) => build(pickOf).join(lineBreak) + (end(pickOf) ? lineBreak : "");
  }

  /** Whether the merged text ends with a line break. */
  #lastBreak(texts: readonly Owned<string>[]): (pickOf: (at: number) => number) => boolean {
    const ended = texts.filter(({ data }) => data.endsWith("\n"));
    const live = ended.filter(isLive);
    if (live.length === 0 || live.length === texts.filter(isLive).length) {
      return () => live.length > 0;
    }
    const owners = ended.flatMap((text) => text.owners);
    const options = [{ data: "(line break at the end)", owners }];
    const at = this.#ask("", options, String);
    return (pickOf) => pickOf(at) !== LEFT_OUT;
  }

  #items(arrays: readonly Owned[], path: string): Build | undefined {
    const lists = arrays.map(({ data, owners }) =>
      (data as readonly Data[]).map((item): Item => ({ key: keyOf(item), data: item, owners })),
    );
    return this.#sequence(lists, arrays, path, formatBriefly);
  }

  /**
   * All items, each once where several lists have it at the same place.
   * @returns `undefined` if too many differ
   */
  #sequence<D>(
    lists: readonly (readonly Item<D>[])[],
    values: readonly Owned[],
    path: string,
    show: (data: D) => string,
  ): ((pickOf: (at: number) => number) => readonly D[]) | undefined {
    const all = values.reduce((sum, { owners }) => sum + liveOwners(owners), 0);
    const found = lists.reduce((first, second) => interleave(first, second));
    const items = found.filter(isLive);
    const different = items.filter(({ owners }) => liveOwners(owners) < all);
    if (different.length > CHOICES_MAX) return undefined;
    const replacing = new Set(found.filter((_, i) => i > 0 && !isLive(found[i - 1] as Item<D>)));
    /** By item: its choice, and its number among the options. */
    const places = new Map<Item<D>, readonly [choice: number, option: number]>();
    different.forEach((item, i) => {
      if (places.has(item)) return;
      const next = different[i + 1];
      const isPair =
        next !== undefined &&
        (areVariants(item, next) || (replacing.has(item) && areRivals(item, next)));
      const options = isPair ? [item, next] : [item];
      const duplicates = isPair ? [] : different.filter((other) => isSameElsewhere(other, item));
      const isRepeated = duplicates.some(
        (duplicate) => different.indexOf(duplicate) < i && !duplicate.owners.includes(BASE),
      );
      const isMoved = duplicates.length > 0;
      const at = this.#ask(path, options, show, { isMoved, isRepeated, areItems: isPair });
      options.forEach((option, number) => places.set(option, [at, number]));
    });
    return (pickOf) => {
      const isKept = (item: Item<D>) => {
        const [choice, option] = places.get(item) ?? [];
        if (choice === undefined) return true;
        const picked = pickOf(choice);
        return picked === option || picked === BOTH;
      };
      return items.filter(isKept).map(({ data }) => data);
    };
  }

  #fields(objects: readonly Owned[], path: string): Build {
    const live = objects.filter(isLive);
    const names = new Set(live.flatMap(({ data }) => Object.keys(data as object)));
    const fields = Array.from(names, (name) => {
      const found = objects.flatMap(({ data, owners }) => {
        const fields = data as { readonly [name: string]: Data };
        return Object.hasOwn(fields, name) ? [{ data: fields[name] ?? null, owners }] : [];
      });
      const at = path === "" ? name : `${path}.${name}`;
      const areAll = found.filter(isLive).length === live.length;
      return [name, areAll ? this.merge(found, at) : this.choose(distinct(found), at)] as const;
    });
    return (pickOf) =>
      Object.fromEntries(
        fields.flatMap(([name, build]) => {
          const data = build(pickOf);
          return data === undefined ? [] : [[name, data]];
        }),
      );
  }
}

const isText = (data: Data): boolean => typeof data === "string";

/** How many of the merged values have it. */
function liveOwners(owners: readonly number[]): number {
  return owners.filter((owner) => owner !== BASE).length;
}

/** Whether one of the merged values has it, and not only their common ancestor. */
function isLive({ owners }: Pick<Owned, "owners">): boolean {
  return liveOwners(owners) > 0;
}

/** Equal values become one with all their owners. */
function distinct(found: readonly Owned[]): readonly Owned[] {
  const values = new Map<string, Owned>();
  for (const { data, owners } of found) {
    const key = keyOf(data);
    values.set(key, { data, owners: [...(values.get(key)?.owners ?? []), ...owners] });
  }
  return [...values.values()];
}

/**
 * The items of both lists. Those that they have in common, in the same order, become one; similar
 * ones become neighbours.
 */
function interleave<D>(first: readonly Item<D>[], second: readonly Item<D>[]): readonly Item<D>[] {
  return align(first, second, ({ key }) => key).flatMap(({ isSame, first: a, second: b }) => {
    if (!isSame) return zip(a, b);
    return a.map(({ data, key, owners }, i) => ({
      data,
      key,
      owners: owners.concat(b[i]?.owners ?? []),
    }));
  });
}

/**
 * Items of two lists that have nothing in common, one list after the other, but for items at the
 * same place that are similar.
 */
function zip<D>(first: readonly Item<D>[], second: readonly Item<D>[]): readonly Item<D>[] {
  const items: Item<D>[] = [];
  let done = 0;
  const shorter = Math.min(first.length, second.length, CHOICES_MAX);
  for (let i = 0; i < shorter; i++) {
    const a = first[i];
    const b = second[i];
    if (a === undefined || b === undefined || !areVariants(a, b)) continue;
    items.push(...first.slice(done, i), ...second.slice(done, i), a, b);
    done = i + 1;
  }
  return [...items, ...first.slice(done), ...second.slice(done)];
}

/** Whether two items seem to be one that was changed on one side, or differently on both. */
function areVariants(a: Item<unknown>, b: Item<unknown>): boolean {
  return a.key !== b.key && !haveCommonOwner(a, b) && areSimilar(a.key, b.key);
}

/** Whether both items are new, and no value has both. */
function areRivals(a: Item<unknown>, b: Item<unknown>): boolean {
  return ![...a.owners, ...b.owners].includes(BASE) && !haveCommonOwner(a, b);
}

/**
 * Whether two items are the same one, which the values have at different places. An indented line,
 * or one without a word, belongs to the lines around it.
 */
function isSameElsewhere(a: Item<unknown>, b: Item<unknown>): boolean {
  return a.key === b.key && /^\S*[\p{L}\p{N}]/u.test(a.key) && !haveCommonOwner(a, b);
}

function haveCommonOwner(a: Item<unknown>, b: Item<unknown>): boolean {
  return a.owners.some((owner) => b.owners.includes(owner));
}

/** Equal data has the same key. */
function keyOf(data: Data): string {
  if (typeof data === "string") return JSON.stringify(data);
  if (typeof data === "bigint") return `${data}n`;
  return typeof data === "object" ? writeData(data, true) : String(data);
}

const TEXT_MAX = 300;

function formatBriefly(data: Data): string {
  const text = writeData(data).replaceAll(/\n\s*/g, " ");
  return text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX)}…` : text;
}
