/**
 * Three servers, and the commands of `vc` that use them.
 */
import { connect as openSocket } from "node:net";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { type Client, connect } from "@vclock/sdk";
import { inject } from "vitest";

import { runCommand, runJson } from "./in-process.js";
import { type Finished, freePorts, runVc, Serving, TestShell } from "./processes.js";

/** The variables that lead `vc` to servers. */
export function envOf(ports: readonly string[]): Record<string, string> {
  return {
    VC_SERVERS: ports.map((port) => `localhost:${port}`).join(","),
    // The machine may be busy.
    VC_TIMEOUT_MS: "30000",
  };
}

/** Runs commands on servers that are already running. */
export class Commands {
  readonly env: Record<string, string>;

  constructor(readonly ports: readonly string[]) {
    this.env = envOf(ports);
  }

  /** As a process. */
  spawn(args: readonly string[], input?: string | Uint8Array): Promise<Finished> {
    return runVc(args, this.env, input);
  }

  vc(...args: readonly string[]): Promise<Finished> {
    return runCommand(args, this.env);
  }

  json(...args: readonly string[]): ReturnType<typeof runJson> {
    return runJson(args, this.env);
  }

  shell(...args: readonly string[]): TestShell {
    return new TestShell(args, this.env);
  }

  /** @param ports the first server that answers is used */
  connect(ports: readonly string[] = this.ports): Promise<Client> {
    const servers = ports.map((port) => `localhost:${port}`);
    return connect({ servers, consistency: "all", timeoutMs: 30_000 });
  }
}

/**
 * The cluster that the test files of this worker share, one after another; it starts when the first
 * one asks. Use keys of your own, and leave the servers running.
 */
export async function sharedCluster(): Promise<Commands & { readonly page: string }> {
  const answer = await new Promise<string>((resolve, reject) => {
    let text = "";
    openSocket(inject("sharedCluster"), "127.0.0.1")
      .on("data", (chunk: Buffer) => (text += chunk.toString()))
      .on("end", () => resolve(text))
      .on("error", reject)
      .write(process.env["VITEST_POOL_ID"] ?? "1");
  });
  const [admin, ...ports] = answer.split(" ");
  return Object.assign(new Commands(ports), { page: `http://localhost:${admin}/` });
}

/** Does what a button of the playground does. @param page the address of a server's page */
export async function playground(
  page: string,
  action: "pause" | "resume",
  server: string,
): Promise<void> {
  const answer = await fetch(`${page}api/playground/${action}`, {
    method: "POST",
    headers: { "content-type": "application/json", "x-vclock-page": "1" },
    body: JSON.stringify({ server }),
  });
  if (!answer.ok) throw new Error(await answer.text());
}

/** Three servers with data, which a test file may stop and start. */
export class OwnCluster extends Commands {
  readonly dir: string = mkdtempSync(join(tmpdir(), "vc-test-"));
  readonly serving: Serving[] = [];

  private constructor(
    ports: readonly string[],
    readonly adminPorts: readonly string[],
    readonly flags: readonly string[],
  ) {
    super(ports);
  }

  /** @param flags of `vc serve`, besides those for ports and data */
  static async start(...flags: readonly string[]): Promise<OwnCluster> {
    const ports = await freePorts(6);
    const cluster = new OwnCluster(ports.slice(0, 3), ports.slice(3), flags);
    await cluster.serve();
    return cluster;
  }

  /** The page of s1. */
  get page(): string {
    return `http://localhost:${this.adminPorts[0]}/`;
  }

  /** Starts these servers, or all, and waits until they are ready. */
  async serve(...only: readonly string[]): Promise<Serving> {
    const { dir, ports, adminPorts, flags } = this;
    const which = only.length === 0 ? [] : ["--only", ...only];
    const all = ["--ports", ...ports, "--admin-ports", ...adminPorts];
    const serving = new Serving("--data", dir, ...flags, ...which, ...all);
    this.serving.push(serving);
    await serving.event("ready");
    return serving;
  }

  async stop(): Promise<void> {
    await Promise.all(this.serving.map((serving) => serving.stop()));
    rmSync(this.dir, { recursive: true, force: true });
  }
}
