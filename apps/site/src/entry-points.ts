/** The public entry points of all packages, from the exports in their package.json. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { foldersIn, root } from "./documents.js";

export interface EntryPoint {
  /** As programs import it: `@vclock/clock/lamport`. */
  readonly name: string;
  /** Its source, from the repository's root. */
  readonly source: string;
  /** The package's README, if this is the package itself. */
  readonly readme: string | undefined;
}

interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly exports: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
}

/**
 * A class that several entry points export is described at the first of them: first the ones that
 * all others share, last the package itself, which exports everything.
 */
const SHARED = ["./errors", "./version-vector"];

export function entryPoints(): EntryPoint[] {
  return [...foldersIn("packages"), "apps/server"].flatMap((dir) => {
    const manifest = JSON.parse(readFileSync(join(root, dir, "package.json"), "utf8")) as Manifest;
    if (manifest.private === true) return [];
    return Object.entries(manifest.exports)
      .flatMap(([path, target]) => {
        const source = typeof target === "string" ? undefined : target["@vclock/source"];
        return source === undefined || path.startsWith("./internal") ? [] : [{ path, source }];
      })
      .sort((a, b) => rank(a.path) - rank(b.path))
      .map(({ path, source }) => ({
        name: `${manifest.name}${path.slice(1)}`,
        source: join(dir, source),
        readme: path === "." ? `${dir}/README.md` : undefined,
      }));
  });
}

function rank(path: string): number {
  const shared = SHARED.indexOf(path);
  if (shared !== -1) return shared;
  return path === "." ? SHARED.length + 1 : SHARED.length;
}
