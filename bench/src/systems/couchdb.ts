/**
 * One server of CouchDB, which PouchDB syncs with.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import type { Workspace } from "../workspace.js";

export const COUCHDB = {
  name: "couchdb",
  needs: { program: "couchdb", install: "conda install -c conda-forge couchdb" },
};

export interface CouchDb {
  /** Of an empty database that any client may read and write. */
  readonly url: string;
  readonly version: string;
  readonly pid: number;
  /** Makes another such database, and returns its URL. */
  readonly createDatabase: (name: string) => Promise<string>;
}

/** CouchDB does not start without an administrator. */
const ADMIN = { name: "bench", password: "bench" };

const ERLANG_FLAGS = [
  "-kernel error_logger silent",
  "-sasl sasl_error_logger false",
  "-noinput",
  // Idle schedulers would spin, which counts as CPU time.
  "+sbwt none +sbwtdcpu none +sbwtdio none",
];

export async function startCouchDb(workspace: Workspace): Promise<CouchDb> {
  const directory = await workspace.folder("couchdb");
  const [port = 0] = await freePorts(1);
  const settings = join(directory, "settings.ini");
  await writeFile(settings, settingsOf(directory, port));
  // Without a node name, Erlang starts no daemon that would outlive the benchmark.
  const flags = join(directory, "vm.args");
  await writeFile(flags, `${ERLANG_FLAGS.join("\n")}\n`);
  const env = { COUCHDB_INI_FILES: settings, COUCHDB_ARGS_FILE: flags };
  const { pid = 0 } = workspace.start("couchdb", "couchdb", [], env);
  const url = `http://${LOOPBACK}:${port}/`;
  await workspace.until("the start of CouchDB", async () => (await fetch(`${url}_up`)).ok);
  const { version } = (await (await fetch(url)).json()) as { readonly version: string };
  const credentials = Buffer.from(`${ADMIN.name}:${ADMIN.password}`).toString("base64");
  const headers = { authorization: `Basic ${credentials}` };
  const createDatabase = async (name: string): Promise<string> => {
    const { status } = await fetch(url + name, { method: "PUT", headers });
    if (status !== 201) throw new Error(`CouchDB did not create the database: status ${status}`);
    return url + name;
  };
  return { url: await createDatabase("bench"), version, pid, createDatabase };
}

function settingsOf(directory: string, port: number): string {
  return [
    "[couchdb]",
    `database_dir = ${directory}`,
    `view_index_dir = ${directory}`,
    "single_node = true",
    "default_security = everyone",
    // One shard is the cheapest for small databases.
    "[cluster]",
    "q = 1",
    "[chttpd]",
    `bind_address = ${LOOPBACK}`,
    `port = ${port}`,
    "[admins]",
    `${ADMIN.name} = ${ADMIN.password}`,
    "[log]",
    "level = critical",
    "",
  ].join("\n");
}
