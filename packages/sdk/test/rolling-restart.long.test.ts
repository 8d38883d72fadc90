import { expect, it } from "vitest";
import { connect, type Client } from "../src/index.js";
import { Cluster } from "./support/cluster.js";
import { eventually } from "./support/eventually.js";

/** The requests that each client always has in flight. */
const IN_FLIGHT = 16;

it("restarting one server after the other under load fails no request", async () => {
  const cluster = await Cluster.start(3, { onDisk: true });
  const { addresses } = cluster;
  const clients = await Promise.all(
    addresses.map((_, first) =>
      connect({
        servers: [...addresses.slice(first), ...addresses.slice(0, first)],
        timeoutMs: 20_000,
      }),
    ),
  );
  const failures: unknown[] = [];
  let done = 0;
  const end = new AbortController();
  const load = async (client: Client, key: string): Promise<void> => {
    while (!end.signal.aborted) {
      const asked = key.endsWith("0") ? client.read(key) : client.update(key, `value ${done}`);
      await asked.catch((error: unknown) => failures.push(error));
      done += 1;
    }
  };
  const loads = clients.flatMap((client, of) =>
    Array.from({ length: IN_FLIGHT }, (_, key) => load(client, `${of}-${key}`)),
  );
  for (const name of cluster.names) {
    const before = done;
    await cluster.stop(name);
    await cluster.restart(name);
    await cluster.ready();
    await eventually(() => done > before + 100);
  }
  end.abort();
  await Promise.all(loads);
  await Promise.all(clients.map((client) => client.close()));
  await cluster.stopAll();
  expect(failures).toEqual([]);
}, 60_000);
