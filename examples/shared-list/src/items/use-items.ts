import { useRecordList } from "@vclock/local/react";
import type { ItemRecord } from "../schema.js";
import type { Project } from "../sync.js";
import { nameOf } from "../ui/format.js";

export const FILTERS = {
  All: () => true,
  Open: (item) => !item.done,
  Mine: (item, user) => nameOf(item.assignee ?? "") === user,
} satisfies Record<string, (item: ItemRecord, user: string) => boolean>;

export const ORDERS = {
  // Ids sort by time, so the newest items need only one page. Another order reads all items.
  Newest: { reverse: true },
  "Due date": { orderBy: "due" },
  Title: { orderBy: (item: ItemRecord) => item.title.toLowerCase() },
  Votes: { orderBy: (item: ItemRecord) => item.votes.length, reverse: true },
} as const;

export type Query = { filter: keyof typeof FILTERS; order: keyof typeof ORDERS; search: string };

/** The first items of a query, kept current. */
export function useItems({ items, user }: Project, query: Query, limit: number) {
  const { filter, order, search } = query;
  const where = (item: ItemRecord): boolean =>
    FILTERS[filter](item, user) && item.title.toLowerCase().includes(search.toLowerCase());
  return useRecordList(items, { where, limit, ...ORDERS[order] }, [filter, order, search, user]);
}
