/** A built version of vclock: this one, or an earlier one to compare it with. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { connect } from "@vclock/sdk";
import { UsageError } from "../command-line.js";
import { commitIn } from "../results/machine.js";

export interface Build {
  /** The server's program. */
  readonly main: string;
  readonly commit?: string | undefined;
  /** Of its SDK. */
  readonly connect: typeof connect;
}

const SERVER = dirname(createRequire(import.meta.url).resolve("@vclock/server/package.json"));

/** What was built: a process of its own cannot run TypeScript. */
export const THIS_BUILD: Build = { main: join(SERVER, "dist/main.js"), connect };

/** @param folder another checkout of this repository @throws UsageError if it is not built */
export async function buildIn(folder: string): Promise<Build> {
  const main = resolve(folder, "apps/server/dist/main.js");
  const sdk = resolve(folder, "packages/sdk/dist/index.js");
  if (!existsSync(main) || !existsSync(sdk))
    throw new UsageError(
      `--before: ${folder} has no built vclock. Run npm run pretest and npm run build there.`,
    );
  const exports = (await import(pathToFileURL(sdk).href)) as Pick<Build, "connect">;
  return { main, commit: commitIn(folder), connect: exports.connect };
}
