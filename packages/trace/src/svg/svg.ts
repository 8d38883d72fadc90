import { escapeMarkup, nameOf } from "../characters/escape.js";
import type { TraceEvent } from "../event.js";
import type { Execution } from "../execution.js";
import { type Layout, type LayoutItem, type LayoutOptions, layOut } from "../layout/layout.js";
import { drawEdges, drawGround, drawHead, drawPath, itemDrawer } from "./draw.js";
import { Geometry } from "./geometry.js";
import { styleOf, type Theme } from "./style.js";

export interface SvgOptions extends Omit<LayoutOptions, "keep"> {
  /** Default: `auto`, which follows the reader's system. */
  readonly theme?: Theme;
  /**
   * The width in pixels. Default: as many as the hosts need, up to 1,120. Drawings of many hosts
   * are wider.
   */
  readonly width?: number;
  /** Events to mark, such as a causal path. A line connects them, and all others are faint. */
  readonly highlight?: Iterable<TraceEvent>;
}

const TITLE_HEIGHT = 58;

/**
 * Draws an execution as an SVG document, without scripts and external files. Time runs downwards.
 * Tooltips show the host, clock and fields of events. Equal executions give equal documents.
 *
 * @throws {UnknownHostError} when `hosts` names a host without events.
 * @example
 * const { executions } = readLog('asks\na {"a":1}\nhears\nb {"a":1,"b":1}');
 * toSvg(executions[0], { theme: "dark", width: 720 }).startsWith("<svg") //=> true
 */
export function toSvg(execution: Execution, options: SvgOptions = {}): string {
  const { theme = "auto", width, highlight = [], ...rest } = options;
  const marked = [...highlight];
  const layout = layOut(execution, { ...rest, keep: marked });
  const geometry = new Geometry(layout, width);
  const top = TITLE_HEIGHT + geometry.headHeight;
  const height = Math.ceil(top + geometry.bodyHeight);
  const path = marked.flatMap((event) => layout.itemOf(event) ?? []);
  const isOnPath = new Set(path);
  const draw = itemDrawer(execution, geometry);
  const isDim = (item: LayoutItem) => isOnPath.size > 0 && !isOnPath.has(item);
  const items = layout.items.map((item) => draw(item, isDim(item) ? ' class="dim"' : ""));
  const edges = drawEdges(geometry, layout);
  const label = execution.label === "" ? "Space–time diagram" : execution.label;
  const size = `width="${geometry.width}" height="${height}" viewBox="0 0 ${geometry.width} ${height}"`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" class="vc" role="img" aria-labelledby="vc-title vc-desc" ${size}>`,
    `<title id="vc-title">${escapeMarkup(label)}</title>`,
    `<desc id="vc-desc">${escapeMarkup(descriptionOf(layout))}</desc>`,
    `<style>${styleOf(theme)}</style>`,
    `<rect class="back" width="${geometry.width}" height="${height}"/>`,
    `<text class="title" x="16" y="28">${escapeMarkup(label)}</text>`,
    `<text class="summary" x="16" y="46">${escapeMarkup(countsOf(layout))}</text>`,
    drawHead(geometry, TITLE_HEIGHT),
    // An inner document clips the messages from and to rows that are not drawn.
    `<svg class="vc" y="${top}" width="${geometry.width}" height="${geometry.bodyHeight}">`,
    drawGround(geometry, layout),
    isOnPath.size > 0 ? `<g class="dim">${edges}</g>` : edges,
    drawPath(geometry, path),
    ...items,
    `</svg></svg>\n`,
  ].join("\n");
}

/** `24 events · 3 hosts · 8 messages`. */
export function countsOf({ eventCount, hosts, edges }: Layout): string {
  return [
    numberOf(eventCount, "event"),
    numberOf(hosts.length, "host"),
    numberOf(edges.length, "message"),
  ].join(" · ");
}

/** The drawing in words, for screen readers. */
function descriptionOf(layout: Layout): string {
  const names = layout.hosts
    .slice(0, 30)
    .map((host) => nameOf(host))
    .join(", ");
  const more = layout.hosts.length > 30 ? ` and ${layout.hosts.length - 30} others` : "";
  return (
    `${countsOf(layout)}. A vertical line for each host, from left to right: ${names}${more}. ` +
    "Time runs downwards. Events are dots on the lines, messages are arrows. " +
    "An event happened before another if a path of lines and arrows leads down from it to the other."
  );
}

function numberOf(count: number, noun: string): string {
  return `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;
}
