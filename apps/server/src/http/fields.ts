/** Reads what clients send over HTTP: bodies of bounded length, fields of the right type. */
import type { IncomingMessage } from "node:http";
import { CausalContext } from "@vclock/clock";
import { checkKey, type Consistency, type Value } from "@vclock/protocol";
import { messageOf } from "../errors.js";
import { PageError } from "./http-error.js";

export type Fields = Readonly<Record<string, unknown>>;

/** Beside the value in base64. */
const BODY_SLACK_BYTES = 65_536;
const MEGABYTE = 1_048_576;

/** The longest body for a value of this length. */
function bodyBytesMaxOf(valueBytesMax: number): number {
  return Math.ceil((valueBytesMax * 4) / 3) + BODY_SLACK_BYTES;
}

/** How many bytes {@link readBytes} may keep of a body that has not arrived yet. */
export function bodyBytesOf({ headers }: IncomingMessage, valueBytesMax: number): number {
  const length = Number(headers["content-length"] ?? Number.POSITIVE_INFINITY);
  return Math.min(length, bodyBytesMaxOf(valueBytesMax));
}

/** @throws PageError when the body is too long for such a value */
export async function readBytes(request: IncomingMessage, valueBytesMax: number): Promise<Buffer> {
  const bytesMax = bodyBytesMaxOf(valueBytesMax);
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    // Read to the end, so that the sender gets the error. The server closes slow connections after seconds.
    if (bytes <= bytesMax) chunks.push(chunk);
  }
  if (bytes > bytesMax) {
    const megabytes = Number((valueBytesMax / MEGABYTE).toFixed(2));
    throw new PageError(413, "too-large", `Value too large: at most ${megabytes} MB`);
  }
  return Buffer.concat(chunks);
}

/** @throws PageError when the body is too long for such a value, or no JSON object */
export async function readBody(request: IncomingMessage, valueBytesMax: number): Promise<Fields> {
  const bytes = await readBytes(request, valueBytesMax);
  try {
    const body: unknown = JSON.parse(bytes.toString("utf8"));
    if (typeof body === "object" && body !== null && !Array.isArray(body)) return body as Fields;
  } catch {
    // Rejected below.
  }
  throw PageError.badRequest("the body is not a JSON object");
}

export function text(fields: Fields, name: string): string {
  const value = optionalText(fields, name);
  if (value === undefined) throw PageError.badRequest(`${name} is missing`);
  return value;
}

export function optionalText(fields: Fields, name: string): string | undefined {
  const value = fields[name];
  if (value === undefined || value === null || typeof value === "string") return value ?? undefined;
  throw PageError.badRequest(`${name} is not a text`);
}

/** A whole number from a text or a number; `fallback` where there is none. */
export function count(fields: Fields, name: string, fallback: number, max: number): number {
  const value = fields[name];
  if (value === undefined || value === null) return fallback;
  const number = typeof value === "string" && value !== "" ? Number(value) : value;
  if (Number.isSafeInteger(number) && (number as number) >= 0) {
    return Math.min(number as number, max);
  }
  throw PageError.badRequest(`${name} is not a whole number`);
}

export function keyOf(fields: Fields): string {
  const key = text(fields, "key");
  try {
    checkKey(key);
  } catch (error) {
    throw PageError.badRequest(messageOf(error));
  }
  return key;
}

export function consistencyOf(fields: Fields): Consistency {
  const value = optionalText(fields, "consistency") ?? "quorum";
  if (value === "one" || value === "quorum" || value === "all") return value;
  throw PageError.badRequest(
    `Unknown consistency ${JSON.stringify(value)}. Use one, quorum or all`,
  );
}

/** A read's token; `none` for nothing seen; left out for what the server holds. */
export function contextOf(fields: Fields): CausalContext | undefined {
  const token = optionalText(fields, "context");
  if (token === undefined) return undefined;
  if (token === "none") return CausalContext.empty;
  try {
    return CausalContext.fromToken(token);
  } catch (error) {
    throw PageError.badRequest(`context: ${messageOf(error)}`);
  }
}

/** `{ tag, base64 }`: servers never look into values. */
export function valueOf(fields: Fields): Value {
  const { tag, base64 } = (fields["value"] ?? {}) as Fields;
  const isTag = Number.isInteger(tag) && (tag as number) >= 0 && (tag as number) <= 255;
  if (!isTag || typeof base64 !== "string") throw PageError.badRequest("value is missing");
  const bytes = Buffer.from(base64, "base64");
  if (bytes.toString("base64") !== base64) throw PageError.badRequest("value is not base64");
  return { tag: tag as number, bytes: new Uint8Array(bytes) };
}
