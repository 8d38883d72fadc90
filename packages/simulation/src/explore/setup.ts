/** The first state of a small world. */
import type { ClientRequest } from "@vclock/protocol";
import { valueOf } from "../cluster/describe.js";
import { Draft, type Ground } from "./draft.js";
import type { Cells } from "./layout.js";
import { nameOfServer } from "./machine.js";
import type { Records } from "./records.js";
import type { SmallRequest, SmallWorld } from "./small-world.js";
import { connectAll, passHeartbeat, powerFailure, takeTurn } from "./turns.js";

/** Heartbeats until new servers are connected, serve, and know this of each other. */
const ROUNDS = 3;
/** The client of the prepared requests. It does not wait for answers. */
const PREPARED_CLIENT = 1_000;

/**
 * Starts the servers on empty disks. Depending on the world, they also connect, serve and process
 * the prepared requests.
 *
 * @throws Violation
 */
export function begin(ground: Ground, records: Records): Cells {
  const { layout, places, world } = ground;
  const { emptyDisk: disk, noOperations: operations } = records;
  const servers = Array.from({ length: layout.servers }, (_, server) => server);
  const down = servers.map((server) => places.down({ server, disk, operations, starts: 0 }).id);
  const draft = new Draft(ground, layout.initial(down, world.faults));
  for (const server of servers) draft.start(server);
  if (world.start === "empty") {
    draft.cells[layout.touched] = distinctServers(world);
    return draft.cells;
  }
  let cells = settle(ground, draft.cells);
  for (let round = 0; round < ROUNDS; round++)
    cells = settle(ground, passHeartbeat(ground, cells).cells);
  for (const [i, asked] of (world.prepared ?? []).entries()) {
    const prepared = new Draft(ground, cells);
    prepared.take(asked.server, `prepared ${i}`, () => [
      { type: "request", client: PREPARED_CLIENT, request: preparedRequest(i, asked) },
    ]);
    cells = settle(ground, prepared.cells);
    cells = settle(ground, passHeartbeat(ground, cells).cells);
  }
  cells = settle(ground, restartAll(ground, cells));
  cells[layout.touched] = distinctServers(world);
  for (const server of servers) {
    const place = places.get(cells[server] as number);
    const isReady =
      place.isUp &&
      place.status.phase === "serving" &&
      place.status.peers.every(({ up, phase }) => up && phase === "serving");
    if (!isReady)
      throw new RangeError(`${nameOfServer(server)} of ${world.name} does not get ready to serve`);
  }
  return cells;
}

/** Servers that are not interchangeable from the beginning, one bit each. */
function distinctServers({ servers, requests, prepared = [] }: SmallWorld): number {
  let distinct = 0;
  for (const { server } of [...requests.flat(), ...prepared]) {
    if (server !== undefined) distinct |= 1 << server;
  }
  // These must be the first servers. Otherwise, no server is interchangeable.
  return (distinct & (distinct + 1)) === 0 ? distinct : (1 << servers) - 1;
}

function preparedRequest(
  i: number,
  { operation, key, consistency = "one" }: SmallRequest,
): ClientRequest {
  const common = { id: PREPARED_CLIENT, key, consistency, session: undefined, timeoutMs: 1_000 };
  if (operation === "read") return { type: "read", ...common };
  const write = { ...common, context: undefined, returnVersions: false };
  return operation === "delete"
    ? { type: "delete", ...write }
    : { type: "update", ...write, value: valueOf(`p${i}`) };
}

/** Restarts all servers on their disks, so that their input histories are short. */
function restartAll(ground: Ground, cells: Cells): Cells {
  return connectAll(ground, powerFailure(ground, cells)).cells;
}

function settle(ground: Ground, start: Cells): Cells {
  let cells = start;
  for (;;) {
    const draft = takeTurn(ground, cells);
    if (draft === undefined) return cells;
    cells = draft.cells;
  }
}
