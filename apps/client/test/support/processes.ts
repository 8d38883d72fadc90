/**
 * Runs the built `vc` as a process.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface, type Interface } from "node:readline";

import { freePorts as freePortNumbers } from "@vclock/toolkit/ports";

export const BIN: string = join(import.meta.dirname, "../../bin/run.js");

/** How a command ended, and what it printed. */
export interface Finished {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Free ports, as words of a command line. */
export async function freePorts(count: number): Promise<string[]> {
  return (await freePortNumbers(count)).map(String);
}

/** The environment of this process, without variables that change what `vc` does. */
export function cleanEnv(extra: Readonly<Record<string, string>>): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(
    ([name]) => !/^(?:VC_|npm_|NODE_OPTIONS$|NO_COLOR$|FORCE_COLOR$|DEBUG$|VITEST)/.test(name),
  );
  return { ...Object.fromEntries(kept), XDG_STATE_HOME: "/dev/null", ...extra };
}

export function startVc(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  stdout: "pipe" | number = "pipe",
  stderr: "pipe" | number = "pipe",
  cwd: string = tmpdir(),
): ChildProcess {
  if (!existsSync(join(BIN, "../../bundle/vc.cjs"))) throw new Error("Build @vclock/cli first.");
  return spawn(process.execPath, [BIN, ...args], {
    cwd,
    env: cleanEnv(env),
    stdio: ["pipe", stdout, stderr],
  });
}

/** Collects what a process prints until it ends. */
export async function finished(child: ChildProcess): Promise<Finished> {
  const out: Buffer[] = [];
  const err: Buffer[] = [];
  child.stdout?.on("data", (chunk: Buffer) => out.push(chunk));
  child.stderr?.on("data", (chunk: Buffer) => err.push(chunk));
  const code = await new Promise<number | null>((resolve) => child.once("close", resolve));
  return { code, stdout: Buffer.concat(out).toString(), stderr: Buffer.concat(err).toString() };
}

/** Waits until a process has printed `text`. Returns all that it has printed, on both outputs. */
export function untilPrinted(child: ChildProcess, text: string | RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let printed = "";
    const hear = (chunk: Buffer): void => {
      printed += chunk.toString();
      if (typeof text === "string" ? printed.includes(text) : text.test(printed)) resolve(printed);
    };
    child.stdout?.on("data", hear);
    child.stderr?.on("data", hear);
    child.once("close", () => reject(new Error(`ended before it printed ${text}: ${printed}`)));
  });
}

/** Runs `vc` with this standard input. */
export function runVc(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  input?: string | Uint8Array,
): Promise<Finished> {
  const child = startVc(args, env);
  child.stdin?.end(input);
  return finished(child);
}

/** The JSON documents that a process prints, one per line. */
export class Documents<T = any> {
  readonly all: T[] = [];
  readonly ended: Promise<Finished>;
  readonly #lines: Interface;

  constructor(readonly child: ChildProcess) {
    this.ended = finished(child);
    this.#lines = createInterface({ input: child.stdout as NodeJS.ReadableStream });
    this.#lines.on("line", (line) => this.all.push(JSON.parse(line) as T));
  }

  /** Waits for the first document that matches; it may have been printed already. */
  async find(matches: (document: T) => boolean): Promise<T> {
    for (;;) {
      const found = this.all.find(matches);
      if (found !== undefined) return found;
      await Promise.race([
        new Promise((resolve) => this.#lines.once("line", resolve)),
        this.ended.then(({ code, stderr }) => {
          if (this.all.some(matches)) return;
          throw new Error(`vc ended with ${code} before it printed that: ${stderr}`);
        }),
      ]);
    }
  }

  /** Takes the next document. */
  async next(): Promise<T> {
    await this.find(() => true);
    return this.all.shift() as T;
  }
}

/** An event that `vc serve --json` printed. */
export type ServeEvent = Readonly<Record<string, unknown>> & { readonly event: string };

/**
 * A running `vc serve --json`; without admin ports and a data folder, unless the flags say
 * otherwise.
 */
export class Serving extends Documents<ServeEvent> {
  constructor(...flags: readonly string[]) {
    const admin = flags.includes("--admin-ports") ? [] : ["--admin-ports", "none"];
    const data = flags.includes("--data") ? [] : ["--memory"];
    super(startVc(["serve", "--json", "--log-level", "warn", ...admin, ...data, ...flags]));
  }

  event(type: string, name?: string): Promise<ServeEvent> {
    return this.find(
      (event) => event.event === type && (name === undefined || event["name"] === name),
    );
  }

  /** The process id of a server. */
  async pid(name: string): Promise<number> {
    return Number((await this.event("listening", name))["pid"]);
  }

  async stop(): Promise<Finished> {
    this.child.kill("SIGTERM");
    return this.ended;
  }
}

/** `vc shell --json`: a line in, a document out. */
export class TestShell extends Documents {
  constructor(args: readonly string[], env: Readonly<Record<string, string>>) {
    super(startVc(["shell", "--json", ...args], env));
  }

  send(line: string): void {
    this.child.stdin?.write(`${line}\n`);
  }

  run(line: string): Promise<any> {
    this.send(line);
    return this.next();
  }

  async close(): Promise<Finished> {
    this.child.stdin?.end();
    return this.ended;
  }
}

/** Waits until `condition` holds. */
export async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await new Promise((resolve) => setTimeout(resolve, 20));
}
