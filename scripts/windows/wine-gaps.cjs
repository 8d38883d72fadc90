// Works around what Wine 8 lacks. The test loads it into every process there, and not on Windows.
//
// LMDB maps more than its file holds, and commits pages of that map as the file grows. Wine can do
// neither. So the file gets a small, fixed size first, and LMDB maps it in pieces. A run under
// Wine therefore says nothing about how the data file grows on Windows.
const assert = require("node:assert");
const { statSync, truncateSync } = require("node:fs");
const { Socket } = require("node:net");
const path = require("node:path");

const lmdb = require("@lmdb/lmdb-win32-x64/node.napi.node");

// Wine does not know the socket option TCP_KEEPALIVE, and fails the connection.
Socket.prototype.setKeepAlive = function () {
  return this;
};

const MAP_BYTES = 16 * 2 ** 20;
const MDB_REMAP_CHUNKS = 0x4000000;

const { Env } = lmdb;

function openWithFixedSize(env, given, flags, jsFlags) {
  const options = { ...given, mapSize: MAP_BYTES };
  const file = path.join(options.path, "data.mdb");
  const bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  // LMDB writes the headers of a new file before it fails to map it.
  if (bytes === 0) assert.throws(() => new Env().open(options, flags, jsFlags));
  if (bytes < MAP_BYTES) truncateSync(file, MAP_BYTES);
  return Env.prototype.open.call(env, options, flags | MDB_REMAP_CHUNKS, jsFlags);
}

lmdb.Env = new Proxy(Env, {
  construct() {
    const env = new Env();
    const value = (...args) => openWithFixedSize(env, ...args);
    return Object.defineProperty(env, "open", { value });
  },
});
