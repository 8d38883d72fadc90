/**
 * One PostgreSQL server with default settings, used through `psql`.
 */
import { execFile } from "node:child_process";
import { chmod, chown } from "node:fs/promises";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { promisify } from "node:util";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { PATH } from "@vclock/toolkit/programs";
import type { Workspace } from "../workspace.js";

export const POSTGRESQL = {
  name: "postgresql",
  needs: { program: "initdb", install: "conda install -c conda-forge postgresql" },
};

export interface PostgreSql {
  readonly version: string;
  /** Runs statements, each in a transaction of its own, and returns what they print. */
  readonly query: (statements: Iterable<string>) => Promise<string>;
  readonly stop: () => Promise<unknown>;
}

const NOBODY = 65_534;
const IS_ROOT = process.getuid?.() === 0;
const ROLE = "bench";

export async function startPostgreSql(workspace: Workspace): Promise<PostgreSql> {
  const folder = await workspace.folder("postgresql");
  if (IS_ROOT) {
    await chmod(workspace.directory, 0o711);
    await chown(folder, NOBODY, NOBODY);
  }
  const setup = ["--pgdata", folder, "--username", ROLE, "--auth", "trust", "--encoding", "UTF8"];
  await execute(unprivileged("initdb", [...setup, "--no-locale", "--no-sync"]));
  const [port = 0] = await freePorts(1);
  const address = ["-h", LOOPBACK, "-p", String(port)];
  const [program, args] = unprivileged("postgres", ["-D", folder, "-k", "", ...address]);
  const server = workspace.start("postgresql", program, args);
  const plain = ["--no-psqlrc", "--quiet", "--tuples-only", "--no-align"];
  const psql = [...address, ...plain, "--set", "ON_ERROR_STOP=1", "postgres", ROLE];
  const query = (statements: Iterable<string>): Promise<string> =>
    execute(["psql", psql], statements);
  await workspace.until("the start of PostgreSQL", async () => (await query(["select 1"])) === "1");
  return { version: await query(["show server_version"]), query, stop: () => server.stop() };
}

type Command = readonly [program: string, args: readonly string[]];

/** PostgreSQL refuses to run as root. */
function unprivileged(program: string, args: readonly string[]): Command {
  if (!IS_ROOT) return [program, args];
  const user = [`--reuid=${NOBODY}`, `--regid=${NOBODY}`, "--clear-groups"];
  // A change of the user would untie the program from this process.
  return ["setpriv", [...user, "--pdeathsig", "keep", "--", program, ...args]];
}

async function execute(
  [program, args]: Command,
  statements: Iterable<string> = [],
): Promise<string> {
  const running = promisify(execFile)(program, args, { cwd: "/", env: { PATH } });
  const input = Readable.from(statements).map((statement: string) => `${statement};\n`);
  // If the program fails, its own message says more than the broken pipe.
  pipeline(input, running.child.stdin as NodeJS.WritableStream).catch(() => undefined);
  return (await running).stdout.trim();
}
