"use strict";
// Loaded with --require: says at the end which files and which modules of Node were.
process.on("exit", () => {
  const loaded = { files: Object.keys(require.cache), ofNode: process.moduleLoadList };
  process.stderr.write(`${JSON.stringify(loaded)}\n`);
});
