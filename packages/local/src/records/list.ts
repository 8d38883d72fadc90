/**
 * Runs a query once. There are no indexes: for `{ where: (todo) => !todo.done, limit: 20 }`, it
 * looks at the records in the order of their ids until 20 have matched. With `orderBy`, it looks at
 * all of them first.
 */
import { recordsPrefix } from "@vclock/protocol/internal";
import { pacer } from "../foundation/index.js";
import { cacheOf } from "./cache/caches.js";
import type { Entry } from "./cache/entry.js";
import { readEntries } from "./cache/record-cache.js";
import { type AnyRecord, copyRecord } from "./model/decode.js";
import { tick } from "./model/edit-base.js";
import { earlierChanges, isRecursion } from "./model/schema.js";
import type { Span } from "./model/stored.js";
import type { Table } from "./model/table.js";
import { Order, type Place, Ranking } from "./order.js";
import { checkQuery, type Query, selected, spanOf } from "./query.js";

interface Match extends Place {
  readonly shared: AnyRecord;
  readonly readAt: number;
}

export async function* listRecords(
  table: Table,
  query: Query,
): AsyncGenerator<AnyRecord, void, undefined> {
  checkQuery(table, query);
  if (query.id === undefined && isRecursion(table)) return;
  const { orderBy, stopsAt, limit = Infinity } = query;
  const order = new Order(query);
  const ranking = new Ranking<Match>(order, limit);
  const pace = pacer();
  const askedAt = tick();
  let left = limit;
  reading: for await (const { entries, readAt } of pagesOf(table, query)) {
    for (const entry of entries) {
      if (orderBy === undefined && !order.isAfterStart({ id: entry.id, rank: undefined })) continue;
      if (stopsAt?.(entry.id)) break reading;
      const isCurrent = entry.isCurrent(askedAt);
      const shared = selected(
        table,
        query,
        entry,
        isCurrent ? entry.decoded : await entry.decode(askedAt),
      );
      if (!isCurrent) await pace();
      if (shared === undefined) continue;
      if (orderBy === undefined) {
        yield copyRecord(table, shared, readAt);
        if (--left === 0) return;
      } else {
        const { id, rank } = order.placeOf(shared);
        const match = { id, rank, shared, readAt };
        if (ranking.wants(match)) ranking.append(match);
      }
    }
    await pace();
  }
  for (const { shared, readAt } of ranking.first(limit)) {
    yield copyRecord(table, shared, readAt);
    await pace();
  }
}

async function* pagesOf(
  table: Table,
  query: Query,
): AsyncGenerator<{ entries: readonly Entry[]; readAt: number }, void, undefined> {
  const { foundation } = table;
  const deleted = Boolean(query.deleted);
  await earlierChanges(table, recordsPrefix(table.prefix));
  await foundation?.stored();
  const cache = foundation && cacheOf(foundation, table, deleted);
  for (let span: Span = spanOf(query); ;) {
    const readAt = tick();
    const { entries, isLast } = await (cache?.page(span) ??
      readEntries({ table, deleted, isAsync: false, mayRunAppCode: true }, table.store, span));
    yield { entries, readAt };
    if (isLast) return;
    span = { ...span, after: entries.at(-1)?.id };
  }
}
