/** Reads what clients send over HTTP: bodies of bounded length, and fields of the right type. */
import { once } from "node:events";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { CausalContext } from "@vclock/clock";
import { checkKey, type Consistency, TTL_MS_MAX } from "@vclock/protocol";
import { messageOf } from "../errors/errors.js";
import { BodyBuffer } from "./body-buffer.js";
import type { HttpClient } from "./http-client.js";
import { HttpError } from "./http-error.js";

/** A JSON schema. */
export type Schema = Readonly<Record<string, unknown>>;

/**
 * A query parameter, a header or a member of a body: how to parse it, and how OpenAPI describes it.
 */
export interface Field<T> {
  readonly schema: Schema;
  /** @param given `undefined` if the field is missing @throws HttpError */
  readonly parse: (given: unknown, name: string) => T;
  /** The name of the header, if it is one. */
  readonly header?: string;
}

export type Fields = Readonly<Record<string, Field<unknown>>>;
/** A query or a body, before it is parsed. */
export type Given = Readonly<Record<string, unknown>>;
/** A query or a body, after it is parsed. */
export type Input<F extends Fields> = { readonly [Name in keyof F]: ReturnType<F[Name]["parse"]> };

/** @throws HttpError for the first field that is wrong */
export function parseFields<F extends Fields>(
  fields: F,
  given: Given,
  headers: IncomingHttpHeaders = {},
): Input<F> {
  const input: Record<string, unknown> = {};
  for (const name in fields) {
    const { parse, header } = fields[name] as Field<unknown>;
    input[name] = header ? parse(headers[header.toLowerCase()], header) : parse(given[name], name);
  }
  return input as Input<F>;
}

export function described<T>(field: Field<T>, description: string): Field<T> {
  return { ...field, schema: { ...field.schema, description } };
}

export const OPTIONAL_STRING: Field<string | undefined> = {
  schema: { type: "string" },
  parse(given, name) {
    if (given === undefined || given === null) return undefined;
    if (typeof given === "string") return given;
    throw HttpError.badRequest(`${name} is not a string`);
  },
};

/** Where a listing continues. An empty string is the beginning. */
export const AFTER: Field<string | undefined> = {
  ...OPTIONAL_STRING,
  parse: (given, name) => OPTIONAL_STRING.parse(given, name) || undefined,
};

export const KEY: Field<string> = {
  schema: { type: "string" },
  parse: (given) => orBadRequest("", () => checkKey(given)),
};

export const CONSISTENCY: Field<Consistency> = {
  schema: {
    enum: ["one", "quorum", "all"],
    default: "quorum",
    description: "How many servers take part.",
  },
  parse(given, name) {
    const level = OPTIONAL_STRING.parse(given, name) ?? "quorum";
    if (level === "one" || level === "quorum" || level === "all") return level;
    const message = `Unknown consistency ${JSON.stringify(level)}. Use one, quorum or all`;
    throw HttpError.badRequest(message);
  },
};

/** The token of a context, or `none` for nothing seen. */
export const TOKEN: Field<CausalContext | undefined> = {
  schema: { type: "string" },
  parse(given, name) {
    const token = OPTIONAL_STRING.parse(given, name);
    if (token === undefined) return undefined;
    if (token === "none") return CausalContext.empty;
    return orBadRequest(`${name}: `, () => CausalContext.fromToken(token));
  },
};

export const TTL: Field<number | undefined> = {
  schema: { type: "integer", minimum: 1, description: "After this time, the value is deleted." },
  parse(given, name) {
    if (given === undefined) return undefined;
    const ms = typeof given === "string" && /^\d{1,15}$/.test(given) ? Number(given) : given;
    if (typeof ms === "number" && Number.isInteger(ms) && ms >= 1 && ms <= TTL_MS_MAX) return ms;
    throw HttpError.badRequest(`${name} is not an integer from 1 to ${TTL_MS_MAX}`);
  },
};

/** Turns any error of a parser into a bad request. @param prefix of the message */
export function orBadRequest<T>(prefix: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw HttpError.badRequest(`${prefix}${messageOf(error)}`);
  }
}

/** @throws HttpError for text that is not percent-encoded UTF-8 */
export function decode(text: string, what: string): string {
  try {
    return text.includes("%") ? decodeURIComponent(text) : text;
  } catch {
    throw HttpError.badRequest(`${what} is not percent-encoded UTF-8`);
  }
}

interface Sender {
  readonly request: IncomingMessage;
  readonly client: Pick<HttpClient, "reserve">;
}

/** Room in a body for everything besides the value in base64. */
const BODY_SLACK_BYTES = 65_536;
const MEBIBYTE = 1_048_576;

/**
 * Waits for memory, which the body keeps until the response is closed.
 * @throws HttpError when it is too long for such a value
 */
export async function readBytes(
  { request, client }: Sender,
  valueBytesMax: number,
): Promise<Buffer> {
  const bytesMax = Math.ceil((valueBytesMax * 4) / 3) + BODY_SLACK_BYTES;
  const length = request.headers["content-length"];
  const expectedBytes = length === undefined ? undefined : Math.min(Number(length), bytesMax);
  await client.reserve(expectedBytes ?? bytesMax);
  if (request.errored) throw request.errored;
  const body = new BodyBuffer(expectedBytes, bytesMax);
  let bytes = 0;
  const collect = (chunk: Buffer): void => {
    bytes += chunk.length;
    // Read to the end, so that the sender gets the error. The server closes slow connections after
    // seconds.
    if (bytes <= bytesMax) body.append(chunk);
  };
  request.on("data", collect);
  // An async iterator over the request would cost as much as the rest of its route.
  try {
    await once(request, "end");
  } finally {
    // The request can outlive its share of the budget, and must not keep the body alive.
    request.off("data", collect);
  }
  if (bytes > bytesMax) {
    const mebibytes = Number((valueBytesMax / MEBIBYTE).toFixed(2));
    throw new HttpError(413, "too-large", `Value too large: at most ${mebibytes} MiB`);
  }
  return body.bytes;
}

/** @throws HttpError when the body is too long for such a value, or no JSON object */
export async function readBody(sender: Sender, valueBytesMax: number): Promise<Given> {
  const bytes = await readBytes(sender, valueBytesMax);
  try {
    const body: unknown = JSON.parse(bytes.toString("utf8"));
    if (typeof body === "object" && body !== null && !Array.isArray(body)) return body as Given;
  } catch {
    // Rejected below.
  }
  throw HttpError.badRequest("the body is not a JSON object");
}
