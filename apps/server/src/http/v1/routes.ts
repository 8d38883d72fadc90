/** The routes of the public API, with the parameters that each knows. */
import { PageError } from "../http-error.js";
import { decode } from "./parameters.js";

export type RouteName =
  | `${"GET" | "PUT" | "DELETE"} /v1/keys/{key}`
  | "POST /v1/counters/{key}"
  | "GET /v1/keys"
  | "POST /v1/batch"
  | "GET /v1/changes"
  | "GET /v1/status"
  | "GET /v1/openapi.json";

const TERMS = ["consistency", "timeoutMs"];

/** By the names that the table of rules has. A test compares both with the OpenAPI document. */
export const PARAMETERS: Readonly<Record<RouteName, readonly string[]>> = {
  "GET /v1/keys/{key}": [...TERMS, "unmerged"],
  "PUT /v1/keys/{key}": [...TERMS, "ttlMs", "keepTtl"],
  "DELETE /v1/keys/{key}": TERMS,
  "POST /v1/counters/{key}": [...TERMS, "amount", "ttlMs", "retry"],
  "GET /v1/keys": ["prefix", "after", "limit", "conflicts", "values", "delimiters"],
  "POST /v1/batch": TERMS,
  "GET /v1/changes": ["prefix", "since", "once", "unmerged"],
  "GET /v1/status": [],
  "GET /v1/openapi.json": [],
};

/** Everything after one of these is a key. */
const FOLDERS = ["/v1/keys/", "/v1/counters/"];

export interface Route {
  readonly name: RouteName;
  /** From the path; empty in other routes. */
  readonly key: string;
}

/**
 * The methods of a path, for the header `Allow`. Each path with GET also has HEAD.
 *
 * @throws PageError if there is no such path
 */
export function methodsOf(path: string): readonly string[] {
  const { template } = partsOf(path);
  const methods = Object.keys(PARAMETERS)
    .map((name) => name.split(" "))
    .flatMap(([method = "", its]) => (its === template ? [method] : []));
  if (methods.length === 0) {
    const message = `Unknown path: ${path}. /v1/openapi.json lists all`;
    throw new PageError(404, "unknown-path", message);
  }
  return [...(methods.includes("GET") ? ["HEAD"] : []), ...methods, "OPTIONS"];
}

/**
 * The key is the rest of the path, whether its slashes are encoded or not.
 *
 * @throws PageError if there is no such route
 */
export function routeOf(method: string, path: string): Route {
  const methods = methodsOf(path);
  if (!methods.includes(method)) {
    const allow = methods.join(", ");
    throw new PageError(405, "method-not-allowed", `Use ${allow}`, { allow });
  }
  const { template, key } = partsOf(path);
  const name = `${method === "HEAD" ? "GET" : method} ${template}` as RouteName;
  return { name, key: decode(key, "The key in the path") };
}

function partsOf(path: string): { readonly template: string; readonly key: string } {
  const folder = FOLDERS.find((each) => path.startsWith(each));
  if (folder === undefined) return { template: path, key: "" };
  return { template: `${folder}{key}`, key: path.slice(folder.length) };
}
