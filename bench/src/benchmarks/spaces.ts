import { connect } from "@vclock/sdk";
import type { Benchmark, Run } from "../benchmark.js";
import type { Connect } from "../load/client.js";
import {
  disturbances,
  measureInRounds,
  over,
  perSecond,
  ratioOf,
  serversCpuUs,
} from "../load/rounds.js";
import { STANDARD_LOAD } from "../load/workload.js";
import { endUsers } from "../systems/end-users.js";
import { TIMEOUT_MS } from "../systems/system.js";
import { Cluster } from "../systems/vclock.js";

const FEW = 10;
const MANY = 100_000;
const KEYS_AT_ONCE = 1_000;
const LOAD = { ...STANDARD_LOAD, keys: 1_000 };

export const spaces: Benchmark = {
  name: "spaces",
  title: "Checking roles in spaces",
  method: `One server, and ${LOAD.connections} connections of an end user. Half of the operations are reads, and half are updates. The ratio is that of the CPU times in the table, to the first row.`,
  run: async (run) => {
    const { accessFile, tokenOf } = endUsers(run.workspace.directory, {
      plain: { write: ["plain/{sub}/"] },
      app: { write: ["app/{sub}/"], spaces: "spaces/" },
    });
    const many = run.settings.quick ? KEYS_AT_ONCE : MANY;
    const start = (count: number) => serve(run, accessFile, count, tokenOf("app", "ann"));
    const small = await start(FEW);
    const large = await start(many);
    const bob = (issuer: string): string => tokenOf(issuer, "bob");
    const caseOf = (
      title: string,
      at: Cluster,
      token: string,
      prefixOf: (index: number) => string,
    ) => ({
      title,
      connect: connectAs(at, token, prefixOf),
      load: LOAD,
      servers: at.pids,
    });
    const cases = [
      caseOf("own keys; the issuer has no spaces", small, bob("plain"), () => "plain/bob/"),
      caseOf("own keys; the issuer has spaces", small, bob("app"), () => "app/bob/"),
      caseOf(`as a member; ${FEW} spaces`, small, bob("app"), (index) => spaceOf(index % FEW)),
      caseOf(`as a member; ${many.toLocaleString("en")} spaces`, large, bob("app"), (index) =>
        spaceOf(((index % FEW) * many) / FEW),
      ),
    ];
    const measured = await measureInRounds(run, cases, 5);
    const rows = measured.map((row) => [
      row.of.title,
      over(row, perSecond),
      over(row, serversCpuUs),
      ratioOf(row, measured[0], serversCpuUs),
    ]);
    const head = ["requests", "per second", "server's CPU µs", "ratio"];
    return { head, rows, notes: disturbances(measured) };
  },
};

function spaceOf(number: number): string {
  return `spaces/{app:ann/${number}}/`;
}

/** A server with so many spaces of Ann, in each of which Bob is a writer. */
async function serve(
  { workspace }: Run,
  accessFile: string,
  count: number,
  token: string,
): Promise<Cluster> {
  const cluster = await Cluster.start(workspace, 1, { optionsOf: () => ({ accessFile }) });
  const ann = await connect({ servers: cluster.addresses, token, timeoutMs: TIMEOUT_MS });
  for (let first = 0; first < count; first += KEYS_AT_ONCE) {
    const length = Math.min(KEYS_AT_ONCE, count - first);
    const keys = Array.from({ length }, (_, at) => `${spaceOf(first + at)}members/app:bob`);
    await ann.updateMany(keys.map((key) => [key, "writer"] as const));
  }
  await ann.close();
  return cluster;
}

function connectAs(
  { addresses }: Cluster,
  token: string,
  prefixOf: (index: number) => string,
): Connect {
  return async (index) => {
    const client = await connect({ servers: addresses, token, timeoutMs: TIMEOUT_MS });
    const prefix = prefixOf(index);
    return {
      read: (key) => client.read(prefix + key),
      write: (key, value) => client.update(prefix + key, value),
      close: () => client.close(),
    };
  };
}
