/** What is drawn in the diagram. */
import type { LayoutEdge, LayoutItem, TraceEvent } from "@vclock/trace";
import { Component } from "preact";
import { timeText } from "../ui/time.js";
import type { Geometry } from "./geometry.js";
import { labelOf } from "./label.js";

export function Lane({ x, top, bottom }: { x: number; top: number; bottom: number }) {
  return <line class="lane" x1={x} x2={x} y1={Math.max(0, top)} y2={bottom} />;
}

interface Drawn {
  readonly geometry: Geometry;
  readonly colour: string;
}

export function Arrow({ edge, geometry, colour }: Drawn & { edge: LayoutEdge }) {
  const { from, to, isDirect } = edge;
  const x1 = geometry.x(from.column);
  const y1 = geometry.y(from.row);
  const x2 = geometry.x(to.column);
  const y2 = geometry.y(to.row);
  const d = `M${x1} ${y1}L${x2} ${y2}${head(x1, y1, x2, y2, geometry.radius)}`;
  return <path class={`arrow ${colour} ${isDirect ? "" : "via"}`} d={d} />;
}

/** The two strokes of an arrow's head, just before the mark that it points at. */
function head(x1: number, y1: number, x2: number, y2: number, radius: number): string {
  if (radius < 4) return "";
  const angle = Math.atan2(y2 - y1, x2 - x1);
  const tip = [x2 - (radius + 1) * Math.cos(angle), y2 - (radius + 1) * Math.sin(angle)] as const;
  const barb = (turn: number) =>
    `${(tip[0] - 7 * Math.cos(angle + turn)).toFixed(1)} ${(tip[1] - 7 * Math.sin(angle + turn)).toFixed(1)}`;
  return `M${barb(0.5)}L${tip[0].toFixed(1)} ${tip[1].toFixed(1)}L${barb(-0.5)}`;
}

export function PathLine({ items, geometry }: { items: LayoutItem[]; geometry: Geometry }) {
  if (items.length < 2) return null;
  const d = items.map(({ column, row }) => `${geometry.x(column)} ${geometry.y(row)}`).join("L");
  return <path class="way" d={`M${d}`} />;
}

interface MarkProps extends Drawn {
  readonly item: LayoutItem;
  /** `A` or `B` when it was chosen. */
  readonly mark: string | undefined;
  /** When it happened. It is shown where there is room for it. */
  readonly atMs: number | undefined;
  readonly isCursor: boolean;
  readonly isDim: boolean;
  readonly point: (event: TraceEvent) => void;
  readonly choose: (event: TraceEvent) => void;
}

export class EventMark extends Component<MarkProps> {
  /** Scrolling changes none of the properties. */
  override shouldComponentUpdate(next: MarkProps): boolean {
    return Object.entries(next).some(
      ([name, value]) => this.props[name as keyof MarkProps] !== value,
    );
  }

  override render() {
    const { item, geometry, colour, mark, atMs, isCursor, isDim, point, choose } = this.props;
    const { event } = item;
    const x = geometry.x(item.column);
    const y = geometry.y(item.row);
    const { radius: r } = geometry;
    const kind = event.fields["kind"] ?? "";
    const name = mark === undefined ? "" : `${mark}  `;
    const isBold = mark !== undefined || kind === "accepted" || kind === "conflict";
    const room = Math.floor(geometry.labelLength * (isBold ? 0.9 : 1)) - name.length;
    const at = atMs === undefined ? "" : timeText(atMs);
    const { text, time } = labelOf(event, at, geometry.names, room);
    const length = name.length + text.length + time.length;
    const plateWidth = Math.min(length * 6.2 + 6, geometry.column - 24);
    return (
      <g
        class={`event ${colour} ${kind} ${isDim ? "dim" : ""} ${mark === undefined ? "" : "chosen"}`}
        data-event={`${event.host}:${event.index}`}
        onPointerEnter={() => point(event)}
        onClick={() => choose(event)}
      >
        <rect
          class="catch"
          x={x - 12}
          y={y - geometry.row / 2}
          width={geometry.hasLabels ? geometry.column - 14 : 24}
          height={geometry.row}
        />
        {geometry.hasLabels ? (
          <rect class="plate" x={x + 15} y={y - 8} width={plateWidth} height={16} rx={3} />
        ) : null}
        {isCursor || mark !== undefined ? <circle class="ring" cx={x} cy={y} r={r + 5} /> : null}
        <Shape kind={kind} x={x} y={y} r={r} />
        {geometry.hasLabels ? (
          <text x={x + 17} y={y}>
            {name}
            {text}
            {time === "" ? null : <tspan class="time"> {time}</tspan>}
          </text>
        ) : null}
      </g>
    );
  }
}

function Shape({ kind, x, y, r }: { kind: string; x: number; y: number; r: number }) {
  const big = r + 1.5;
  if (kind === "accepted") {
    return <rect class="dot" x={x - big} y={y - big} width={2 * big} height={2 * big} rx={2} />;
  }
  if (kind === "conflict" || kind === "resolved") {
    const d = `M${x} ${y - big - 1}L${x + big + 1} ${y}L${x} ${y + big + 1}L${x - big - 1} ${y}Z`;
    return <path class="dot" d={d} />;
  }
  return <circle class="dot" cx={x} cy={y} r={r} />;
}
