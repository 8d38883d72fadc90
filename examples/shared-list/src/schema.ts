/** The app's records. Each field syncs by itself, so edits of different fields merge. */
import type { StoredRecord } from "@vclock/local/records";
import { z } from "zod";

export const About = z.object({ name: z.string() });

const Item = z.object({
  title: z.string(),
  done: z.boolean().default(false),
  due: z.iso.date().optional(),
  assignee: z.string().optional(),
  labels: z.array(z.string()).default([]),
  votes: z.array(z.string()).default([]),
  photo: z
    .object({ key: z.string(), size: z.number(), type: z.string(), hash: z.string() })
    .optional(),
});

/** Each member of a set syncs by itself too, so two users can vote at the same time. */
export const ITEMS = { schema: Item, merge: { labels: "set", votes: "set" } } as const;

const Comment = z.object({ item: z.string(), text: z.string() });

/** The id of a comment names its author. The rule in `demo/access.ts` relies on that. */
export const COMMENTS = { schema: Comment, authors: true } as const;

/** The set with this member added, or removed if it was there. */
export function toggled(set: readonly string[], member: string): string[] {
  return set.includes(member) ? set.filter((each) => each !== member) : [...set, member];
}

export type ItemFields = z.output<typeof Item>;
export type ItemRecord = StoredRecord<ItemFields>;
export type CommentRecord = StoredRecord<z.output<typeof Comment>>;
