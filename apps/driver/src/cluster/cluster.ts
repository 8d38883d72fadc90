/**
 * The servers of one scenario or chaos run: processes, their data, the network between them, and a
 * client for each.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type Client, connect, type ServerStatus } from "@vclock/sdk";
import type { ServerOptions } from "@vclock/server";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { describeExit, serverCommand, ServerProcess } from "@vclock/toolkit/server-process";
import { reason, ServerProcessError, StepError } from "../errors.js";
import { everyServer, type Position, serverName } from "../scenario/types.js";
import type { FrameSetup } from "./frames.js";
import { lastLines } from "./logs.js";
import { Network } from "./network.js";
import { type Look, until } from "./poll.js";
import type { Reaper } from "./reaper.js";

export interface ClusterSetup {
  readonly servers: number;
  /** Free ports by default. */
  readonly ports?: readonly number[] | undefined;
  /** Without them, servers have no HTTP ports, and do not compare their clocks. */
  readonly adminPorts?: readonly number[] | undefined;
  readonly tuning: Readonly<Record<string, number>>;
  /** The folder for data and logs; a temporary one by default. */
  readonly dir?: string;
  /** The folder of a server's data; by default one in `dir`. */
  readonly dataDir?: ((name: string) => string) | undefined;
  /** Added to the environment of a server's process. */
  readonly env?: ((name: string) => Readonly<Record<string, string>>) | undefined;
  /** Needed to disturb single frames. */
  readonly frames?: FrameSetup;
  readonly limits?: Readonly<Record<string, number>>;
  /** Without it, servers accept each other without a proof. */
  readonly clusterSecretFile?: string;
}

/** One server, whichever process runs it at the moment. */
interface Member {
  readonly position: Position;
  readonly name: string;
  readonly dataDir: string;
  readonly logFile: string;
  process?: ServerProcess | undefined;
  client?: Promise<Client> | undefined;
  /** The id it had before it last went down. */
  idBefore?: string | undefined;
}

export type MemberState = "running" | "paused" | "down";

/** The name that all servers have for their cluster. */
export const CLUSTER_NAME = "vc-driver";
const CONNECT_MS = 5_000;
/** Short, because a status is asked for again and again. */
const STATUS_MS = 3_000;
/**
 * Always the built file, even when this module runs from source, because the process runs in plain
 * Node.
 */
const MAIN = join(
  dirname(createRequire(import.meta.url).resolve("@vclock/server/package.json")),
  "dist/main.js",
);

export class Cluster {
  /** The folder with data and logs. */
  readonly dir: string;
  readonly network: Network;
  /** The positions of all servers. */
  readonly all: readonly Position[];
  readonly #members: readonly Member[];
  readonly #setup: ClusterSetup;
  readonly #reaper: Reaper;
  readonly #failure = new AbortController();

  private constructor(setup: ClusterSetup, network: Network, reaper: Reaper) {
    this.#setup = setup;
    this.#reaper = reaper;
    this.network = network;
    this.all = everyServer(setup.servers);
    this.dir = setup.dir ?? mkdtempSync(join(tmpdir(), "vc-driver-"));
    mkdirSync(join(this.dir, "data"), { recursive: true });
    this.#members = this.all.map((position) => {
      const name = serverName(position);
      return {
        position,
        name,
        dataDir: setup.dataDir?.(name) ?? join(this.dir, "data", name),
        logFile: join(this.dir, `${name}.log`),
      };
    });
  }

  /** Makes the network. No server runs yet. */
  static async open(setup: ClusterSetup, reaper: Reaper): Promise<Cluster> {
    return new Cluster(setup, await Network.open(setup.servers, setup.frames), reaper);
  }

  /** Fires when a server ends unexpectedly. The reason is a {@link ServerProcessError}. */
  get failed(): AbortSignal {
    return this.#failure.signal;
  }

  /** The servers that run and are not paused. */
  get running(): readonly Position[] {
    return this.all.filter((position) => this.state(position) === "running");
  }

  state(position: Position): MemberState {
    const { process } = this.#member(position);
    if (process === undefined) return "down";
    return process.isPaused ? "paused" : "running";
  }

  /** Where clients reach a server; `undefined` while it is down. */
  port(position: Position): number | undefined {
    return this.#member(position).process?.listening?.port;
  }

  /** A server's files, and what is known of its earlier process. */
  member(position: Position): Readonly<Pick<Member, "dataDir" | "logFile" | "idBefore">> {
    return this.#member(position);
  }

  /**
   * Starts a server that is down. Resolves when it listens.
   *
   * @throws ServerProcessError when it does not. Its log says why.
   */
  async start(position: Position): Promise<void> {
    const member = this.#member(position);
    if (member.process !== undefined) throw new StepError(`${member.name} is running already`);
    const started = new ServerProcess({
      name: member.name,
      command: serverCommand(MAIN, this.#optionsOf(member)),
      log: member.logFile,
      env: this.#setup.env?.(member.name) ?? {},
    });
    const { pid } = started;
    if (pid !== undefined) {
      this.#reaper.watch(pid);
      void started.ended.then(() => this.#reaper.forget(pid));
    }
    try {
      const { port } = await started.untilListening();
      member.process = started;
      this.network.aim(position, port);
    } catch (error) {
      await started.kill();
      throw new ServerProcessError(reason(error), { cause: error });
    }
    started.failure().catch((error: unknown) => {
      this.#failure.abort(new ServerProcessError(reason(error), { cause: error }));
    });
  }

  /**
   * Stops the process with SIGSTOP. Its connections survive.
   *
   * @param network `hold` keeps back what others send to it; with `pass` it reads that when it is
   *   resumed
   */
  async pause(position: Position, network: "hold" | "pass" = "hold"): Promise<void> {
    const process = this.#running(position, "pause");
    if (process.isPaused) throw new StepError(`${process.name} is paused already`);
    // The network first, so that nothing it still sends arrives.
    if (network === "hold") this.network.setPaused(position, true);
    await process.pause();
  }

  resume(position: Position): void {
    const process = this.#running(position, "resume");
    if (!process.isPaused) throw new StepError(`${process.name} is not paused`);
    process.resume();
    this.network.setPaused(position, false);
  }

  /** Ends a server with SIGKILL (`kill`) or SIGTERM (`stop`). */
  async end(position: Position, how: "kill" | "stop"): Promise<void> {
    const member = this.#member(position);
    const process = this.#running(position, how);
    if (how === "stop" && process.isPaused) {
      throw new StepError(`${member.name} is paused, so it cannot stop; resume or kill it`);
    }
    member.idBefore = process.listening?.node;
    member.process = undefined;
    const exit = await (how === "kill" ? process.kill() : process.stop());
    this.network.aim(position, undefined);
    this.network.setPaused(position, false);
    await this.#disconnect(member);
    if (how === "stop" && exit.code !== 0) {
      throw new ServerProcessError(`${member.name} ${describeExit(exit)} after SIGTERM`);
    }
  }

  /** Stops a server if it runs, and starts it. */
  async restart(position: Position): Promise<void> {
    if (this.state(position) !== "down") await this.end(position, "stop");
    await this.start(position);
  }

  loseDisk(position: Position): void {
    const { name, process, dataDir } = this.#member(position);
    if (process !== undefined) {
      throw new StepError(`${name} is running; kill or stop it before it loses its disk`);
    }
    rmSync(dataDir, { recursive: true, force: true });
  }

  /** A client that is connected to this server only. */
  async client(position: Position): Promise<Client> {
    const member = this.#member(position);
    this.#running(position, "ask");
    member.client ??= connect({
      servers: [`${LOOPBACK}:${this.port(position)}`],
      serverNames: [member.name],
      cluster: CLUSTER_NAME,
      connectTimeoutMs: CONNECT_MS,
      agent: CLUSTER_NAME,
    });
    try {
      return await member.client;
    } catch (error) {
      member.client = undefined;
      throw error;
    }
  }

  /** A server's status, or why it does not answer. */
  async status(position: Position, signal?: AbortSignal): Promise<ServerStatus | string> {
    try {
      const client = await this.client(position);
      return await client.at(0).status({ timeoutMs: STATUS_MS, ...(signal && { signal }) });
    } catch (error) {
      return reason(error);
    }
  }

  /**
   * Waits until all these servers answer and their statuses are as `look` wants them.
   *
   * @throws DeadlineError with what was seen last
   */
  untilStatuses(
    positions: readonly Position[],
    expected: string,
    withinMs: number,
    signal: AbortSignal,
    look: (statuses: readonly ServerStatus[]) => Look,
  ): Promise<string> {
    return until(expected, withinMs, signal, async () => {
      const answers = await Promise.all(positions.map((position) => this.status(position, signal)));
      const silent = answers.flatMap((answer, index) =>
        typeof answer === "string" ? `${serverName(positions[index] ?? 0)}: ${answer}` : [],
      );
      return silent.length > 0
        ? [false, silent.join("; ")]
        : look(answers as readonly ServerStatus[]);
    });
  }

  /** The last lines of each server's log. */
  logs(lines: number): Record<string, readonly string[]> {
    return Object.fromEntries(
      this.#members.map(({ name, logFile }) => [name, lastLines(logFile, lines)]),
    );
  }

  /** Kills all servers and closes the network. Data and logs stay. */
  async close(): Promise<void> {
    await Promise.all(
      this.#members.map(async (member) => {
        const { process } = member;
        member.process = undefined;
        await this.#disconnect(member);
        await process?.kill();
      }),
    );
    await this.network.close();
  }

  #optionsOf({ name, position, dataDir }: Member): ServerOptions {
    const { ports, adminPorts, tuning, limits = {}, clusterSecretFile } = this.#setup;
    return {
      cluster: CLUSTER_NAME,
      name,
      members: this.#members.map((peer) => ({
        name: peer.name,
        host: LOOPBACK,
        port: this.network.port(position, peer.position),
        ...(adminPorts && { adminPort: adminPorts[peer.position] ?? 0 }),
      })),
      listen: { host: LOOPBACK, port: ports?.[position] ?? 0 },
      ...(adminPorts === undefined && { admin: null }),
      dataDir,
      logLevel: "info",
      logFormat: "pretty",
      tuning,
      limits,
      ...(clusterSecretFile === undefined ? {} : { clusterSecretFile }),
    };
  }

  #member(position: Position): Member {
    const member = this.#members[position];
    if (member === undefined) throw new StepError(`there is no server ${position}`);
    return member;
  }

  #running(position: Position, verb: string): ServerProcess {
    const { name, process } = this.#member(position);
    if (process === undefined) throw new StepError(`cannot ${verb} ${name}: it is down`);
    return process;
  }

  async #disconnect(member: Member): Promise<void> {
    const { client } = member;
    member.client = undefined;
    await client?.then((each) => each.close()).catch(() => {});
  }
}
