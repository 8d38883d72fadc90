/** How a route of the public API is declared. */
import type { Need } from "../../access/rules.js";
import { decode, type Fields, type Input, KEY, parseFields, type Schema } from "../fields.js";
import { HttpError } from "../http-error.js";
import type { Call, Headers, Outcome, Reply } from "../router.js";
import { type Route, route, type RouteName } from "../router.js";
import { JSON_TYPE } from "./content.js";
import { writeJson } from "./json.js";

/** What OpenAPI says about a route. */
interface Description {
  /** The `operationId`, after which generated clients name their methods. Never change it. */
  readonly id: string;
  readonly summary: string;
  readonly description?: string;
  /**
   * Query parameters and headers. Any other parameter is rejected, since it may be a misspelt one.
   */
  readonly input: Fields;
  /** The schema of the request's body, by media type. */
  readonly body?: Schema;
  /** The same for a response with status 200. */
  readonly reply: Schema;
  /** The meaning of other statuses that are no failures. */
  readonly statuses?: Readonly<Record<number, string>>;
}

interface Declaration<F extends Fields> extends Description {
  readonly need: Need;
  readonly input: F;
  /** Accept any query, such as one that a tool adds to bypass caches. */
  readonly ignoresQuery?: boolean;
  readonly run: (call: Call, input: Input<F>) => Outcome;
}

export type PublicRoute = Route & Description;

export function publicRoute<F extends Fields>(
  name: RouteName,
  declaration: Declaration<F>,
): PublicRoute {
  const { need, input, ignoresQuery = false } = declaration;
  const known = Object.keys(input).filter((each) => input[each]?.header === undefined);
  const run = (call: Call) => {
    const { url = "/", headers } = call.request;
    const query = ignoresQuery ? {} : parseQuery(url, known);
    if (name.endsWith("{key}")) KEY.parse(call.key, "key");
    return declaration.run(call, parseFields(input, query, headers));
  };
  return { ...declaration, ...route(name, { need, run }) };
}

/** @throws HttpError for a name that is unknown, or is there twice */
export function parseQuery(url: string, known: readonly string[]): Record<string, string> {
  const given: Record<string, string> = {};
  if (!url.includes("?")) return given;
  const query = url.slice(url.indexOf("?") + 1);
  decode(query, "The query");
  for (const [name, value] of new URLSearchParams(query)) {
    if (!known.includes(name)) {
      const names = known.length === 0 ? "none" : known.join(", ");
      throw HttpError.badRequest(`Unknown parameter ${JSON.stringify(name)}. Known: ${names}`);
    }
    if (Object.hasOwn(given, name)) throw HttpError.badRequest(`${name} is there twice`);
    given[name] = value;
  }
  return given;
}

/** A document, and a line break for readers at a terminal. */
export function jsonReply(document: unknown, headers: Headers = {}, status = 200): Reply {
  const body = `${writeJson(document)}\n`;
  return { status, headers: { "content-type": JSON_TYPE, ...headers }, body };
}
