// Decides which tests of a release are tests of its public API. A test of internals may fail after
// any refactoring, and says nothing about the programs of users.
import { posix } from "node:path";

const IMPORT = /^import \{([^{}]*)\} from "(\.[^"\n]*)\.js"/gm;
const EXPORT = /^export (?:abstract )?(?:class|const|function|namespace) (\w+)/gm;

/** The values that API snapshots export. */
export function exportedNames(snapshots) {
  return new Set(Array.from(snapshots.matchAll(EXPORT), ([, name]) => name));
}

/**
 * A test in `test/` uses its package as a whole, so it runs even if it also looks inside. A unit
 * test in `src/` runs if it imports only what users can import.
 *
 * @param {string} path of the test, from the root
 * @param {string} code
 * @param {Set<string>} exported by the release
 * @param {(path: string) => boolean} exists whether the present code has a file
 * @returns {string | undefined}
 */
export function reasonToLeaveOut(path, code, exported, exists) {
  const isInternal = (binding) => {
    const [name] = binding.trim().split(" ");
    return name !== "" && name !== "type" && !exported.has(name);
  };
  const internalModules = [...code.matchAll(IMPORT)]
    .filter(([, bindings]) => bindings.split(",").some(isInternal))
    .map(([, , from]) => posix.join(path, "..", `${from}.ts`))
    .filter((module) => module.includes("/src/"));
  if (internalModules.length === 0) return undefined;
  if (path.includes("/src/")) return "unit tests of internals";
  return internalModules.every(exists) ? undefined : "they import an internal module that is gone";
}
