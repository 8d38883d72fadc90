/**
 * Finds the gaps in a set of updates. Yjs numbers the content of each client from 0, and holds back
 * an item until it has the earlier ones of that client, and the item's neighbours and parent.
 *
 * It works without a `Y.Doc`, because an open document can have what the copy lacks.
 */
import * as Y from "yjs";

/** From `start` up to, but without, `end`. */
interface Span {
  readonly client: number;
  readonly start: number;
  end: number;
}

/** What an update has, and what it builds on. */
export interface Outline {
  readonly spans: readonly Span[];
  /** The items that refer to an item of another client. */
  readonly links: readonly { readonly source: Y.ID; readonly target: Y.ID }[];
  /** For each client, the clock up to which the update has or needs its content. */
  readonly reach: Clocks;
}

export interface Outlined {
  readonly outlines: readonly Outline[];
  readonly bytes: number;
}

/** A clock for each Yjs client. */
export type Clocks = ReadonlyMap<number, number>;

/** `undefined` if the value is not an update. */
export function outlineOf(value: Uint8Array): Outline | undefined {
  const spans: Span[] = [];
  const links: Outline["links"][number][] = [];
  const reach = new Map<number, number>();
  const extend = (client: number, end: number): unknown =>
    reach.set(client, Math.max(end, reach.get(client) ?? 0));
  const structs = structsOf(value);
  if (structs === undefined) return undefined;
  for (const struct of structs) {
    const { client, clock } = struct.id;
    const end = clock + struct.length;
    const last = spans.at(-1);
    if (last?.client === client && last.end === clock) last.end = end;
    else spans.push({ client, start: clock, end });
    extend(client, end);
    if (!(struct instanceof Y.Item)) continue;
    for (const target of [struct.origin, struct.rightOrigin, struct.parent]) {
      if (!(target instanceof Y.ID) || target.client === client) continue;
      links.push({ source: struct.id, target });
      extend(target.client, target.clock + 1);
    }
  }
  return { spans, links, reach };
}

/** Leaves out the placeholders that a merge puts into gaps. */
function structsOf(value: Uint8Array): (Y.Item | Y.GC)[] | undefined {
  try {
    return Y.decodeUpdate(value).structs.filter(
      (struct) => struct instanceof Y.Item || struct instanceof Y.GC,
    );
  } catch {
    return undefined;
  }
}

/** For each client with a gap, the first clock that is needed and missing. */
export function gapsIn(updates: readonly Outlined[]): Clocks {
  const outlines = updates.flatMap((update) => update.outlines);
  const ends = new Map<number, number>();
  const spans = outlines.flatMap((outline) => outline.spans).sort((a, b) => a.start - b.start);
  for (const { client, start, end } of spans) {
    const known = ends.get(client) ?? 0;
    if (start <= known && known < end) ends.set(client, end);
  }
  const gaps = new Map<number, number>();
  for (const { reach } of outlines) {
    for (const [client, needed] of reach) {
      const known = ends.get(client) ?? 0;
      if (known < needed) gaps.set(client, known);
    }
  }
  return gaps;
}

/** The updates that Yjs cannot apply in full. */
export function heldBackOf<U extends Outlined>(updates: readonly U[], gaps: Clocks): U[] {
  if (gaps.size === 0) return [];
  const stops = new Map(gaps);
  const stopOf = (client: number): number => stops.get(client) ?? Infinity;
  const links = updates.flatMap(({ outlines }) => outlines.flatMap((each) => each.links));
  for (let hasMoved = true; hasMoved;) {
    hasMoved = false;
    for (const { source, target } of links) {
      if (target.clock < stopOf(target.client) || source.clock >= stopOf(source.client)) continue;
      stops.set(source.client, source.clock);
      hasMoved = true;
    }
  }
  return updates.filter((update) => hasSpan(update, ({ client, end }) => end > stopOf(client)));
}

/** The candidates that fill the gaps, and their own gaps in turn. It prefers small ones. */
export function fillersOf<U extends Outlined>(
  updates: readonly Outlined[],
  candidates: readonly U[],
): Set<U> {
  const bySize = [...candidates].sort((a, b) => a.bytes - b.bytes);
  const fillers = new Set<U>();
  for (let count = -1; count < fillers.size;) {
    count = fillers.size;
    for (const [lacking, clock] of gapsIn([...updates, ...fillers])) {
      const fills = ({ client, start, end }: Span): boolean =>
        client === lacking && start <= clock && clock < end;
      const filler = [...fillers, ...bySize].find((each) => hasSpan(each, fills));
      if (filler !== undefined) fillers.add(filler);
    }
  }
  return fillers;
}

function hasSpan({ outlines }: Outlined, matches: (span: Span) => boolean): boolean {
  return outlines.some(({ spans }) => spans.some(matches));
}
