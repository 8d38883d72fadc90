/** Preloaded into a server: after SIGTERM, closing a file never ends. */
const files = require("node:fs/promises");

let isStuck = false;
process.once("SIGTERM", () => (isStuck = true));

const { open } = files;
files.open = async (...args) => {
  const file = await open(...args);
  const close = file.close.bind(file);
  // As a real call would, the timer keeps the process alive.
  file.close = () => (isStuck ? new Promise(() => setInterval(() => {}, 1_000)) : close());
  return file;
};
require("node:module").syncBuiltinESMExports();
