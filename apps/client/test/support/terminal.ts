import { PassThrough } from "node:stream";
import { stripVTControlCharacters } from "node:util";

import type { Terminal } from "../../src/keys/ask-which.js";

/** The keys to press when the questions have shown a text since the last keys. */
export type Step = readonly [shown: string, keys: string];

/**
 * A terminal for questions, with a user who does these steps. Those that are done are removed from
 * the list.
 */
export function terminalOf(steps: Step[]): Terminal {
  const [input, output] = [new PassThrough(), new PassThrough()];
  let shown = "";
  output.on("data", (chunk: Buffer) => {
    shown += stripVTControlCharacters(chunk.toString());
    const [next] = steps;
    if (next === undefined || !shown.includes(next[0])) return;
    shown = "";
    steps.shift();
    // The prompt is still drawing.
    setImmediate(() => input.write(next[1]));
  });
  return { input, output };
}
