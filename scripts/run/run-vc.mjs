// Runs the `vc` command in this process, so signals, terminal and exit code are its own.
import { basename, delimiter, dirname, join, relative } from "node:path";
import { pathToFileURL } from "node:url";

import { root } from "../lib.mjs";

const repeatMs = 500;

/**
 * Turns one Ctrl-C into one SIGINT. The terminal signals npm and this process, and npm forwards its
 * signal too, which a command would take for a second Ctrl-C.
 */
function ignoreRepeatedInterrupts() {
  const emit = process.emit.bind(process);
  let last = -Infinity;
  process.emit = function (event, ...args) {
    if (event === "SIGINT") {
      const now = performance.now();
      if (now - last < repeatMs) return true;
      last = now;
    }
    return emit(event, ...args);
  };
}

/**
 * Whether the shell finds the running command by its name, for example through a link to this clone
 * in /usr/local/bin.
 */
function isOnPath(file, { PATH = "", npm_lifecycle_event: byNpm }) {
  const isNamed = ["vc", "vclock"].includes(basename(file));
  return byNpm === undefined && isNamed && PATH.split(delimiter).includes(dirname(file));
}

/**
 * What the commands that `vc` suggests start with.
 *
 * @param {string} file the file that Node was started with
 * @returns {string} the same file, if its name is enough
 */
export function calledAs(file, env = process.env) {
  if (isOnPath(file, env)) return file;
  const path = relative(process.cwd(), join(root, "vc"));
  if (process.platform === "win32") return `node ${path}`;
  return path.startsWith(".") ? path : `./${path}`;
}

/** Runs `vc` with `args`, as if its bin had been called. */
export async function runVc(args) {
  const bin = join(root, "apps/client/bin/run.js");
  process.argv = [process.execPath, calledAs(process.argv[1] ?? ""), ...args];
  ignoreRepeatedInterrupts();
  await import(pathToFileURL(bin).href);
}
