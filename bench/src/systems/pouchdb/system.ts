/**
 * PouchDB behind HTTP: one server, since it cannot be a cluster.
 */
import { couchWays } from "../couch-client.js";
import { builtServer, packageVersion, type System } from "../system.js";

export const pouchdb: System = {
  name: "pouchdb",
  start: async (workspace) => {
    const args = [builtServer("pouchdb"), await workspace.folder("pouchdb")];
    const server = workspace.start("pouchdb", process.execPath, args);
    const { port } = await server.started;
    return {
      versions: `PouchDB ${packageVersion("pouchdb-core")} with express-pouchdb ${packageVersion("express-pouchdb")}, LevelDB and undici`,
      processes: [server],
      ways: await couchWays("PouchDB", port),
    };
  },
};
