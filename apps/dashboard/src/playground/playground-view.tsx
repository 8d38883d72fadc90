/** A cluster to play with: cut connections, pause servers, write on both sides of a partition. */
import { switchConnection } from "../api/client.js";
import { useCluster } from "../api/live.js";
import type { Cluster, PlaygroundState } from "../api/types.js";
import { clockTable, newestOf, connectionsOf } from "../cluster/model.js";
import { ServerMap } from "../cluster/server-map.js";
import type { Held } from "../keys/model.js";
import { useHeld } from "../keys/use-reading.js";
import { Button } from "../ui/controls.js";
import { ErrorNote } from "../ui/error-note.js";
import { type Task, useTask } from "../ui/task.js";
import { Side } from "./side.js";
import { Tour } from "./tour-card.js";
import { rolesOf, TOUR_KEY } from "./tour.js";

export function PlaygroundView({ playground }: { playground: PlaygroundState }) {
  const cluster = useCluster();
  const [answers, refreshHeld] = useHeld(TOUR_KEY);
  // A server without a page cannot be asked, and takes no part in the tour.
  const silent = new Set(cluster.members.filter((m) => m.isConnected).map(({ name }) => name));
  const held = answers.filter(({ server }) => !silent.has(server));
  const task = useTask();
  const roles = rolesOf(cluster);
  const fresh = withReadings(cluster, held);
  const { nodes, newest } = clockTable(fresh);
  const heal = () =>
    task.run(async () => {
      for (const [a, b] of playground.cuts) await switchConnection("heal", a, b);
    });
  return (
    <>
      <h2 class="hidden">Playground</h2>
      <ErrorNote task={task} />
      <div class="play">
        {roles === undefined ? null : <Tour {...{ playground, held, roles, refreshHeld, heal }} />}
        <section class="card">
          <h2>Connections</h2>
          <PlaygroundMap {...{ playground, task, heal }} />
        </section>
      </div>
      <div class="servers">
        {fresh.members.map((member, i) => (
          <Side
            key={member.name}
            {...{ member, task, nodes, newest, refreshHeld }}
            state={playground.servers.find(({ name }) => name === member.name)?.state}
            latest={held.find(({ server }) => server === member.name)?.reading}
            suggestion={["green", "gold", "red"][i] ?? "violet"}
          />
        ))}
      </div>
    </>
  );
}

/**
 * The servers with the clocks of what was read from them, where those are newer than what they last
 * said.
 */
function withReadings(cluster: Cluster, held: readonly Held[]): Cluster {
  const members = cluster.members.map((member) => {
    const { status } = member;
    const reading = held.find(({ server }) => server === member.name)?.reading;
    if (status === undefined || reading === undefined) return member;
    return { ...member, status: { ...status, clock: newestOf([status.clock, reading.clock]) } };
  });
  return { ...cluster, members };
}

interface MapProps {
  readonly playground: PlaygroundState;
  readonly task: Task;
  /** Restores all connections. */
  readonly heal: () => void;
}

/** The servers and their connections, each with a button that cuts or restores it. */
function PlaygroundMap({ playground: { cuts }, task, heal }: MapProps) {
  const connections = connectionsOf(useCluster()).map(({ a, b, isUp }) => {
    const isDisconnected = cuts.some((ends) => ends.includes(a) && ends.includes(b));
    return { a, b, isDisconnected, isUp: isUp && !isDisconnected };
  });
  return (
    <div class="stack">
      <ServerMap
        connections={connections}
        middle={({ a, b, isDisconnected }) => (
          <Button
            look={isDisconnected ? "main small" : "small"}
            aria-label={`${isDisconnected ? "Restore" : "Cut"} the connection between ${a} and ${b}`}
            onClick={() => task.run(() => switchConnection(isDisconnected ? "heal" : "cut", a, b))}
          >
            {isDisconnected ? "Restore" : "Cut"}
          </Button>
        )}
      />
      <div class="row center">
        <Button disabled={cuts.length === 0} onClick={heal}>
          Restore all connections
        </Button>
      </div>
    </div>
  );
}
