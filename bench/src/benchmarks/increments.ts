import { randomUUID } from "node:crypto";
import { type Client, connect } from "@vclock/sdk";
import type { Benchmark } from "../benchmark.js";
import type { Connect } from "../load/client.js";
import {
  disturbances,
  measureInRounds,
  over,
  perSecond,
  ratioOf,
  serversCpuUs,
} from "../load/rounds.js";
import { STANDARD_LOAD, Workload } from "../load/workload.js";
import { SERVERS, TIMEOUT_MS } from "../systems/system.js";
import { Cluster } from "../systems/vclock.js";

const UPDATES = { ...STANDARD_LOAD, readShare: 0 };
const MANY = 100;
const IDS_REMEMBERED = 256;
const QUORUM = { consistency: "quorum" } as const;

type Add = (client: Client, key: string) => Promise<unknown>;

const withId: Add = (client, key) =>
  client.counter(`named/${key}`).add(1, { ...QUORUM, id: randomUUID() });
const withoutId: Add = (client, key) => client.counter(`plain/${key}`).add(1, QUORUM);

export const increments: Benchmark = {
  name: "increments",
  title: "Increments of counters",
  method: `Three servers and ${UPDATES.connections} connections, each with one request in flight at \`quorum\`. All clients list the servers in the same order. An id is a UUID, and each counter already remembers ${IDS_REMEMBERED} ids. CPU time is that of all servers, per operation.`,
  unpublished: ["per second", "servers' CPU µs"],
  run: async (run) => {
    const many = run.settings.quick ? 2 : MANY;
    const cluster = await Cluster.start(run.workspace, SERVERS);
    await cluster.fill(new Workload(UPDATES).records());
    run.progress(`giving ${many} counters their ids`);
    await fillIds(cluster, many);
    const servers = cluster.pids;
    const caseOf = (title: string, add: Add, keys: number) => ({
      title,
      connect: connectTo(cluster, add),
      load: { ...UPDATES, keys },
      servers,
    });
    const cases = [
      { title: "update", connect: () => cluster.connect("quorum")(0), load: UPDATES, servers },
      caseOf("increment with an id, 1 counter", withId, 1),
      caseOf(`increment with an id, ${many} counters`, withId, many),
      caseOf(`increment without an id, ${many} counters`, withoutId, many),
    ];
    const measured = await measureInRounds(run, cases, 5);
    const rows = measured.map((row) => [
      row.of.title,
      ratioOf(row, measured[0], serversCpuUs),
      over(row, perSecond),
      over(row, serversCpuUs),
    ]);
    const head = ["operation", "CPU ratio to an update", "per second", "servers' CPU µs"];
    return { head, rows, notes: disturbances(measured) };
  },
};

function connectTo({ addresses }: Cluster, add: Add): Connect {
  return async () => {
    const client = await connect({ servers: addresses, timeoutMs: TIMEOUT_MS });
    return {
      read: (key) => client.read(key),
      write: (key) => add(client, key),
      close: () => client.close(),
    };
  };
}

async function fillIds(cluster: Cluster, counters: number): Promise<void> {
  const records = new Workload({ ...UPDATES, keys: counters }).records();
  const client = await connectTo(cluster, withId)(0);
  for (let count = 0; count < IDS_REMEMBERED; count++)
    await Promise.all(records.map(([key, value]) => client.write(key, value)));
  await client.close();
  await cluster.untilServing();
}
