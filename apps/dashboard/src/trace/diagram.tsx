/**
 * The space–time diagram: a line per server, time downwards, messages as arrows. Only the rows in
 * sight are drawn, so ten thousand events scroll as smoothly as ten.
 */
import { type LayoutItem, showControls, type TraceEvent } from "@vclock/trace";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Arrow, EventMark, Lane, PathLine } from "./marks.js";
import { Geometry } from "./geometry.js";
import { type Picture, stepFrom, timedEvents } from "./model.js";

export interface DiagramProps {
  readonly picture: Picture;
  /** Pixels from row to row. */
  readonly row: number;
  readonly colourOf: (host: string) => string;
  readonly chosen: readonly TraceEvent[];
  readonly path: readonly TraceEvent[];
  readonly cursor: TraceEvent | undefined;
  /** Whether events come and go: then what the reader looks at stays in its place. */
  readonly isLive: boolean;
  /** Whether to stay with the newest events. */
  readonly isFollowing: boolean;
  readonly setFollowing: (isFollowing: boolean) => void;
  readonly point: (event: TraceEvent) => void;
  readonly choose: (event: TraceEvent) => void;
  readonly forget: () => void;
}

interface Sight {
  readonly top: number;
  readonly height: number;
  readonly width: number;
}

const STEPS = new Set(["ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", "Home", "End"]);

export function Diagram(props: DiagramProps) {
  const { picture, row, colourOf, chosen, path, cursor, setFollowing } = props;
  const { layout } = picture;
  const box = useRef<HTMLDivElement>(null);
  const [sight, setSight] = useState<Sight>({ top: 0, height: 600, width: 900 });
  const geometry = useMemo(
    () => new Geometry(layout, row, sight.width),
    [layout, row, sight.width],
  );
  const height = Math.max(geometry.height(layout), sight.height - 4);
  useSight(box, setSight, setFollowing);
  useAnchor(box, props, height);
  const [from, to] = geometry.rows(sight.top, sight.top + sight.height);
  const items = layout.items.filter(({ row }) => row >= from && row <= to);
  const edges = layout.edges.filter((edge) => edge.to.row >= from && edge.from.row <= to);
  const top = geometry.y(from) - row;
  const bottom = Math.min(height, geometry.y(to) + row);
  const way = path.flatMap((event) => layout.itemOf(event) ?? []);
  const onPath = new Set(path);
  const timed = useMemo(() => timedEvents(picture), [picture]);
  const width = Math.max(sight.width, geometry.x(layout.hosts.length));
  const at = cursor === undefined ? undefined : layout.itemOf(cursor);
  return (
    <div class="diagram">
      <div
        class={geometry.isNarrow ? "lanes narrow" : "lanes"}
        aria-hidden="true"
        style={{ width: `${width}px` }}
      >
        {layout.hosts.map((host, column) => (
          <span
            key={host}
            title={showControls(host)}
            class={`server ${colourOf(host)}`}
            style={{ left: `${geometry.x(column) - 10}px`, maxWidth: `${geometry.column - 8}px` }}
          >
            {geometry.names.get(showControls(host))}
          </span>
        ))}
      </div>
      <div
        class="events"
        ref={box}
        tabIndex={0}
        role="application"
        aria-label="Space–time diagram"
        aria-describedby="diagram-keys"
        onKeyDown={(event) =>
          onKey(event, props, at, (item) => reveal(box.current, geometry, item))
        }
      >
        <div style={{ height: `${height}px`, width: `${width}px` }}>
          <svg width={width} height={height} aria-hidden="true">
            {layout.hosts.map((host, column) => (
              <Lane key={host} x={geometry.x(column)} top={top} bottom={bottom} />
            ))}
            <g class={path.length > 0 ? "arrows dim" : "arrows"}>
              {edges.map((edge) => (
                <Arrow
                  key={`${edge.from.column} ${edge.from.row} ${edge.to.column} ${edge.to.row}`}
                  {...{ edge, geometry }}
                  colour={colourOf(edge.from.event.host)}
                />
              ))}
            </g>
            <PathLine items={way} geometry={geometry} />
            {items.map((item) => (
              <EventMark
                key={`${item.event.host} ${item.event.index}`}
                item={item}
                geometry={geometry}
                colour={colourOf(item.event.host)}
                mark={"AB"[chosen.indexOf(item.event)]}
                atMs={timed.get(item.event)}
                isCursor={item === at}
                isDim={onPath.size > 0 && !onPath.has(item.event)}
                point={props.point}
                choose={props.choose}
              />
            ))}
          </svg>
        </div>
      </div>
      <p class="hidden" role="status">
        {cursor === undefined ? "" : showControls(`${cursor.host}: ${cursor.text}`)}
      </p>
      <p id="diagram-keys" class="hidden">
        Arrow keys move from event to event. Enter selects an event, and a second one to compare it
        with. Escape clears the selection.
      </p>
    </div>
  );
}

function onKey(
  event: KeyboardEvent,
  { picture, point, choose, forget, cursor }: DiagramProps,
  at: LayoutItem | undefined,
  reveal: (item: LayoutItem) => void,
): void {
  if (STEPS.has(event.key)) {
    event.preventDefault();
    const item = stepFrom(picture.layout, at, event.key as Parameters<typeof stepFrom>[2]);
    if (item === undefined) return;
    point(item.event);
    reveal(item);
  } else if (event.key === "Enter" || event.key === " ") {
    event.preventDefault();
    if (cursor !== undefined) choose(cursor);
  } else if (event.key === "Escape") forget();
}

/** Scrolls as far as is needed to see an event. */
function reveal(box: HTMLDivElement | null, geometry: Geometry, { row }: LayoutItem): void {
  if (box === null) return;
  const y = geometry.y(row);
  const room = 2 * geometry.row;
  if (y < box.scrollTop + room) box.scrollTop = y - room;
  else if (y > box.scrollTop + box.clientHeight - room) {
    box.scrollTop = y - box.clientHeight + room;
  }
}

/**
 * Stays with the newest events, or with what the reader looks at when more is drawn above it or the
 * zoom changes.
 */
function useAnchor(
  box: { readonly current: HTMLDivElement | null },
  { isLive, isFollowing, row }: DiagramProps,
  height: number,
): void {
  const before = useRef({ height, row });
  useLayoutEffect(() => {
    const element = box.current;
    const was = before.current;
    before.current = { height, row };
    if (element === null) return;
    const half = element.clientHeight / 2;
    if (isFollowing) element.scrollTop = height;
    else if (row !== was.row) {
      element.scrollTop = ((element.scrollTop + half) * row) / was.row - half;
    } else if (isLive) element.scrollTop += height - was.height;
  }, [isLive, isFollowing, height, row]);
}

/** What part of the diagram is seen, and whether the reader has scrolled to its end. */
function useSight(
  box: { readonly current: HTMLDivElement | null },
  setSight: (sight: Sight) => void,
  setFollowing: (isFollowing: boolean) => void,
): void {
  useEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    let frame: number | undefined;
    const look = () => {
      frame = undefined;
      const { scrollTop: top, clientHeight: height, clientWidth: width } = element;
      // Nothing, while another view is shown.
      if (width > 0) setSight({ top, height, width });
    };
    const changed = () => (frame ??= requestAnimationFrame(look));
    const byHand = () => {
      const left = element.scrollHeight - element.scrollTop - element.clientHeight;
      if (left > 30) setFollowing(false);
    };
    const observer = new ResizeObserver(changed);
    observer.observe(element);
    element.addEventListener("scroll", changed, { passive: true });
    element.addEventListener("wheel", () => requestAnimationFrame(byHand), { passive: true });
    element.addEventListener("touchmove", byHand, { passive: true });
    element.addEventListener("keyup", byHand);
    look();
    return () => {
      observer.disconnect();
      if (frame !== undefined) cancelAnimationFrame(frame);
    };
  }, []);
}
