import type { Layout, LayoutEdge, LayoutItem } from "../layout/layout.js";
import type { Part } from "../svg/draw.js";

/** The rows of a tile: some screens. */
const ROWS = 64;
/**
 * A message through more tiles is drawn only in the first and last ones, so that long messages do
 * not make the page larger.
 */
const TILES_MAX = 8;

/** Splits a layout into tiles, so that the browser paints only those in view. */
export function tilesOf({ from, to, items, edges }: Layout): Part[] {
  const count = Math.ceil(Math.max(0, to - from + 1) / ROWS);
  const tiles = Array.from({ length: count }, (_, i) => ({
    items: [] as LayoutItem[],
    edges: [] as LayoutEdge[],
    from: from + i * ROWS,
    to: Math.min(to, from + (i + 1) * ROWS - 1),
  }));
  const tileOf = (row: number): number =>
    Math.min(count - 1, Math.max(0, Math.floor((row - from) / ROWS)));
  for (const item of items) tiles[tileOf(item.row)]?.items.push(item);
  for (const edge of edges) {
    const first = tileOf(edge.from.row);
    const last = tileOf(edge.to.row);
    const half = last - first < TILES_MAX ? last - first : TILES_MAX / 2;
    for (let at = first; at <= last; at++) {
      if (at - first <= half || last - at <= half) tiles[at]?.edges.push(edge);
    }
  }
  return tiles;
}
