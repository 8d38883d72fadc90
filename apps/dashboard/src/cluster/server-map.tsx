/** The servers in a circle, and the connections between them. */
import type { ComponentChild } from "preact";
import { useCluster } from "../api/live.js";
import { hostClass, serverNames } from "../ui/hosts.js";
import type { PeerConnection } from "./model.js";

const RADIUS = 100;
const SERVER_RADIUS = 27;
/** Half the width of the drawing. */
const HALF = 140;
/** The space around a server's centre, for its circle and its name. */
const MARGIN = 50;
/** Longer names stand beside their servers. */
const INSIDE_MAX = 5;
/** The width for a name in pixels, and the width of a letter relative to the font size. */
const NAME_WIDTH = 108;
const LETTER_WIDTH = 0.6;
const FONT = 15;

interface Props<W> {
  readonly connections: readonly W[];
  /** What stands in the middle of a connection. */
  readonly middle?: (connection: W) => ComponentChild;
}

export function ServerMap<W extends PeerConnection>({ connections, middle }: Props<W>) {
  const cluster = useCluster();
  const { members } = cluster;
  /** Where a server stands, the first at the top. */
  const spot = (name: string) => {
    const at = members.findIndex((member) => member.name === name);
    const angle = (2 * Math.PI * at) / members.length - Math.PI / 2;
    return { x: RADIUS * Math.cos(angle), y: RADIUS * Math.sin(angle) };
  };
  const lowest = Math.max(...members.map(({ name }) => spot(name).y));
  const top = -RADIUS - MARGIN;
  const height = RADIUS + lowest + 2 * MARGIN;
  const names = serverNames(cluster);
  const longest = Math.max(...[...names.values()].map((name) => name.length));
  const isInside = longest <= INSIDE_MAX;
  const font = Math.min(FONT, NAME_WIDTH / (LETTER_WIDTH * longest));
  return (
    <div class="map">
      <svg class="connections" viewBox={`${-HALF} ${top} ${2 * HALF} ${height}`} aria-hidden="true">
        {connections.map(({ a, b, isUp }) => (
          <line
            key={`${a} ${b}`}
            class={isUp ? "connection" : "connection bad"}
            x1={spot(a).x}
            y1={spot(a).y}
            x2={spot(b).x}
            y2={spot(b).y}
          />
        ))}
        {members.map(({ name, status, isConnected }) => (
          <g
            key={name}
            class={`${hostClass(cluster, name)} ${status === undefined && isConnected !== true ? "away" : ""}`}
            transform={`translate(${spot(name).x} ${spot(name).y})`}
          >
            <title>{name}</title>
            <circle r={SERVER_RADIUS} />
            <text
              y={isInside ? 0 : (SERVER_RADIUS + 12) * (spot(name).y < -1 ? -1 : 1)}
              font-size={font}
            >
              {names.get(name)}
            </text>
          </g>
        ))}
      </svg>
      {middle === undefined
        ? null
        : connections.map((connection) => {
            const p = spot(connection.a);
            const q = spot(connection.b);
            const left = `${(((p.x + q.x) / 2 + HALF) / (2 * HALF)) * 100}%`;
            const below = `${(((p.y + q.y) / 2 - top) / height) * 100}%`;
            return (
              <div
                key={`${connection.a} ${connection.b}`}
                class="middle"
                style={{ left, top: below }}
              >
                {middle(connection)}
              </div>
            );
          })}
    </div>
  );
}
