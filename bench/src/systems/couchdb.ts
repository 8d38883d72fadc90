/**
 * One server of CouchDB. Three would need a cluster, which takes several steps to set up.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { couchWays } from "./couch-client.js";
import { packageVersion, type System } from "./system.js";

/** CouchDB does not start without an administrator. */
const ADMIN = { name: "bench", password: "bench" };

export const couchdb: System = {
  name: "couchdb",
  needs: { program: "couchdb", install: "conda install -c conda-forge couchdb" },
  start: async (workspace) => {
    const directory = await workspace.folder("couchdb");
    const [port = 0] = await freePorts(1);
    const settings = join(directory, "settings.ini");
    await writeFile(settings, settingsOf(directory, port));
    // Without a node name, Erlang starts no daemon that would outlive the benchmark.
    const flags = join(directory, "vm.args");
    await writeFile(
      flags,
      "-kernel error_logger silent\n-sasl sasl_error_logger false\n-noinput\n",
    );
    const server = workspace.start("couchdb", "env", [
      `COUCHDB_INI_FILES=${settings}`,
      `COUCHDB_ARGS_FILE=${flags}`,
      "couchdb",
    ]);
    const url = `http://${LOOPBACK}:${port}/`;
    await workspace.until("the start of CouchDB", async () => (await fetch(`${url}_up`)).ok);
    const { version } = (await (await fetch(url)).json()) as { readonly version: string };
    const credentials = Buffer.from(`${ADMIN.name}:${ADMIN.password}`).toString("base64");
    return {
      versions: `CouchDB ${version} with undici ${packageVersion("undici")}`,
      processes: [server],
      ways: await couchWays("CouchDB", port, { authorization: `Basic ${credentials}` }),
    };
  },
};

function settingsOf(directory: string, port: number): string {
  return [
    "[couchdb]",
    `database_dir = ${directory}`,
    `view_index_dir = ${directory}`,
    "single_node = true",
    "default_security = everyone",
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
