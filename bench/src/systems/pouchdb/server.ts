/**
 * `express-pouchdb` with LevelDB, as a process. Its argument names the folder for the data.
 */
import { createServer } from "node:http";
import { join } from "node:path";
import expressPouchDB from "express-pouchdb";
import leveldb from "pouchdb-adapter-leveldb";
import PouchDB from "pouchdb-core";
import { listen } from "../sockets.js";

const directory = process.argv[2] as string;
const Database = PouchDB.plugin(leveldb).defaults({ prefix: join(directory, "/") });
listen(createServer(expressPouchDB(Database, { mode: "minimumForPouchDB" })));
