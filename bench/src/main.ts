/**
 * The command. Exits with 0 when everything was measured, 1 when something failed, 2 for a mistake
 * on the command line, and 130 when it was interrupted.
 */
import { UsageError } from "./command-line.js";
import { run } from "./run.js";

const interrupt = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) {
  process.once(signal, () => interrupt.abort(new Error("interrupted")));
}
const { stdout, stderr } = process;
// The reader is gone, as `head` is after some lines.
for (const stream of [stdout, stderr]) {
  stream.on("error", () => interrupt.abort(new Error("interrupted")));
}
const clear = stderr.isTTY ? "\r\u001B[2K" : "";
const end = stderr.isTTY ? "" : "\n";
const output = {
  print: (text: string) => {
    stderr.write(clear);
    stdout.write(`${text}\n`);
  },
  progress: (what: string) => void stderr.write(`${clear}${what}${end}`),
};

try {
  await run(process.argv.slice(2), output, interrupt.signal);
} catch (error) {
  const isExpected = error instanceof UsageError || interrupt.signal.aborted;
  stderr.write(
    `${clear}${isExpected ? (error as Error).message : String((error as Error).stack)}\n`,
  );
  // What was in flight may still wait for servers that are gone.
  process.exit(interrupt.signal.aborted ? 130 : error instanceof UsageError ? 2 : 1);
}
