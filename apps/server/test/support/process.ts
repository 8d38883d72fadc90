import { fileURLToPath } from "node:url";
import { ServerProcess } from "@vclock/toolkit/server-process";
import type { ServerOptions } from "../../src/config/options.js";

export const MAIN: string = fileURLToPath(new URL("../../dist/main.js", import.meta.url));

interface LogLine {
  readonly n: number;
  readonly level: number;
  readonly event: string;
}

/** A server in a process of its own, from the built `main`, and what it prints. */
export class LoggingProcess extends ServerProcess {
  /** All lines but the one that says where it listens. */
  readonly lines: readonly string[];

  /** @param config the argument: options, or any text; without one, there is no argument */
  constructor(config?: ServerOptions | string, env: Readonly<Record<string, string>> = {}) {
    const lines: string[] = [];
    const argument = typeof config === "object" ? JSON.stringify(config) : config;
    super({
      name: "the server",
      command: [process.execPath, MAIN, ...(argument === undefined ? [] : [argument])],
      env,
      log: (line) => lines.push(line),
    });
    this.lines = lines;
  }

  /** The log so far, when its format is JSON. */
  get log(): LogLine[] {
    return this.lines.map((line) => JSON.parse(line) as LogLine);
  }
}
