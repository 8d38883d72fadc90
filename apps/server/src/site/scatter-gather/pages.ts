/** Listings of several workers, put together in the order of the keys. */
import type { KeysReply, KeysRequest } from "@vclock/protocol";
import type { Asked, Workers } from "../workers.js";

/** The keys of one worker in a listing. */
export interface Page<T> {
  readonly items: readonly T[];
  /** Where its next page starts; `undefined` on the last one. */
  readonly after: string | undefined;
}

/** One page of the keys of all workers. @throws FailedRequest */
export async function listTogether(
  workers: Workers,
  asked: Asked<KeysRequest>,
): Promise<KeysReply> {
  const { request } = asked;
  const share = { ...request, limit: shareOf(request.limit, workers) };
  const responses = await workers.askAll({ ...asked, request: share });
  const pages = responses.map(({ reply }) => ({ items: reply.keys, after: reply.after }));
  const { items: keys, after } = mergePages(pages, request.limit);
  return { type: "keysReply", id: request.id, keys, after, server: workers.name };
}

/** How many keys to ask each worker for, so that all together are one page. */
export function shareOf(limit: number, workers: Workers): number {
  return Math.ceil(limit / workers.count());
}

/**
 * Puts pages together that begin after the same key.
 *
 * The result ends with the page that ends first: the next keys of that worker are not known.
 */
export function mergePages<T extends { readonly key: string }>(
  pages: readonly Page<T>[],
  limit: number,
): Page<T> {
  const ends = pages.flatMap(({ after }) => (after === undefined ? [] : [Buffer.from(after)]));
  const [end] = ends.toSorted((a, b) => a.compare(b));
  // Two workers may have the same part.
  const items = new Map<string, readonly [bytes: Buffer, item: T]>();
  for (const item of pages.flatMap((page) => page.items)) {
    const bytes = Buffer.from(item.key);
    if (end === undefined || bytes.compare(end) <= 0) items.set(item.key, [bytes, item]);
  }
  const sorted = [...items.values()].toSorted(([a], [b]) => a.compare(b));
  // The pages together can exceed the limit, because each worker's share is rounded up.
  const kept = sorted.slice(0, limit).map(([, item]) => item);
  return { items: kept, after: sorted.length > limit ? kept.at(-1)?.key : end?.toString() };
}
