/** The collection of the simulated app, in each of its versions. */
import type { Random } from "@vclock/simulation";
import { z } from "zod";
import type { CollectionOptions, LocalCollection, StoredRecord } from "../../../src/records.js";
import { type Kind, type Mark, marksIn } from "./marks.js";
import type { Swarm } from "./swarm.js";

export const CARDS = "a/cards/";

export type Fields = Record<string, unknown>;
export type Card = StoredRecord<Fields>;
export type Cards = LocalCollection<Fields>;

/**
 * - `newer` has renamed `text` to `title`, and has added `details.sprint`.
 * - `older` runs today's library with the earlier schema.
 * - `released` runs release c9607f31. It knows no field that merges.
 */
export type Version = "newer" | "older" | "released";

export interface App {
  readonly version: Version;
  /** What its schema has. */
  readonly kinds: readonly Kind[];
  readonly options: CollectionOptions<Fields>;
}

/** Making a schema takes longer than a run. */
const apps = new Map<string, App>();

export function appOf(version: Version, swarm: Swarm): App {
  const name = [version, swarm.oneKey, swarm.merges, swarm.ranges, swarm.authors].join();
  const app = apps.get(name) ?? makeApp(version, swarm);
  apps.set(name, app);
  return app;
}

function makeApp(version: Version, { oneKey, merges, ranges, authors }: Swarm): App {
  const isNewer = version === "newer";
  const hasMerging = !(merges && version === "released");
  const kinds: Kind[] = ["title", "note"];
  const shape: Record<string, z.ZodType> = {
    [fieldOf("title", version)]: z.string(),
    note: z.string().optional(),
  };
  if (hasMerging) {
    kinds.push("priority", "label");
    const sprint = isNewer && { sprint: z.string().optional() };
    shape["details"] = z.object({ priority: z.string(), ...sprint });
    shape["labels"] = z.array(z.string());
    shape["updatedAt"] = z.number().optional();
  }
  if (isNewer) kinds.push("sprint");
  if (ranges) {
    kinds.push("start", "end");
    shape["start"] = z.string();
    shape["end"] = z.string();
  }
  const schema = z.object(shape).refine(({ start, end }) => !ranges || dayOf(start) < dayOf(end));
  const merge = { labels: "set", details: "fields", updatedAt: "latest" } as const;
  const options = {
    schema,
    oneKey,
    onInvalid: () => {},
    ...(authors && { authors }),
    ...(isNewer && { storedAs: { title: "text" } }),
    ...(merges && hasMerging && { merge }),
  };
  return { version, kinds, options };
}

export function fieldOf(kind: Kind, version: Version): string {
  if (kind === "title") return version === "newer" ? "title" : "text";
  if (kind === "priority" || kind === "sprint") return "details";
  return kind === "label" ? "labels" : kind;
}

/** Mostly the newest one, so that the users meet. */
export function pickCard<T>(random: Random, cards: readonly T[]): T {
  return random.pick(random.chance(0.8) ? cards.slice(-1) : cards);
}

/** A start or an end is a mark and a digit. */
export function dayOf(value: unknown): number {
  return Number(String(value).at(-1));
}

/** The marks of the values that a record shows, without those in its conflicts. */
export function shownIn(card: Card | undefined): Mark[] {
  return marksIn({ ...card, $conflicts: undefined, $invalid: undefined });
}

/** The marks of one field, with those in its conflict. */
export function marksOfField(card: Card, field: string): Mark[] {
  return marksIn([card[field], card.$conflicts?.[field]]);
}
