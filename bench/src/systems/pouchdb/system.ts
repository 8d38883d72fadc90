/**
 * PouchDB behind HTTP: one server, since it cannot be a cluster.
 */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { CouchClient } from "../couch-client.js";
import { builtServer, packageVersion, type System } from "../system.js";

export const pouchdb: System = {
  name: "pouchdb",
  start: async (workspace) => {
    const directory = join(workspace.directory, "pouchdb");
    await mkdir(directory);
    const server = workspace.start("pouchdb", process.execPath, [
      builtServer("pouchdb"),
      directory,
    ]);
    const { port } = await server.started;
    const connect = await CouchClient.open(port);
    return {
      versions: `PouchDB ${packageVersion("pouchdb-core")} with express-pouchdb ${packageVersion("express-pouchdb")}, LevelDB and undici`,
      processes: [server],
      ways: [
        { title: "PouchDB put", kind: "update", connect, counterpart: "vclock update, one" },
        { title: "PouchDB get", kind: "read", connect, counterpart: "vclock read, one" },
        { title: "PouchDB", kind: "mix", connect },
      ],
    };
  },
};
