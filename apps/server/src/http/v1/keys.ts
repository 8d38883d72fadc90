/** `/v1/keys/{key}`: reads, updates and deletes one key. */
import type { IncomingHttpHeaders } from "node:http";
import { checkKey, type ReadReply, type WriteReply } from "@vclock/protocol";
import { addRequest, keepingTtl } from "@vclock/protocol/internal";
import { messageOf } from "../../errors.js";
import { bodyBytesOf, type Fields, optionalText, readBytes } from "../fields.js";
import { PageError } from "../http-error.js";
import { type ApiParts, type Call, type Headers, send, sendJson } from "./call.js";
import { acceptedContentOf, valueOf } from "./content.js";
import { additionDocument, readProblem, writeDocument } from "./documents.js";
import { checkTtl, contextIn, flag, sessionToken, termsOf } from "./parameters.js";
import { isProblem, NOT_A_VALUE, PROBLEM_TYPE } from "./problem.js";

/** With an update that is rejected if the key has changed, no side of a partition could write. */
const CONDITIONS = ["if-match", "if-none-match", "if-modified-since", "if-unmodified-since"];

export class Keys {
  readonly #parts: ApiParts;

  constructor(parts: ApiParts) {
    this.#parts = parts;
  }

  async read(call: Call): Promise<void> {
    const { asker, request, response, query } = call;
    const key = validKey(call.key);
    const { client, memory } = this.#parts;
    const unmerged = flag(query, "unmerged");
    const asked = { type: "read", key, ...termsOf(query, request), others: [], unmerged } as const;
    await memory.room();
    const reply = await client.ask(asker.user, asked);
    const bytes = reply.versions.reduce((sum, { value }) => sum + value.bytes.length, 0);
    memory.hold(response, bytes);
    const headers = tokens(reply);
    const [version, ...others] = reply.versions;
    if (version === undefined || others.length > 0) {
      const document = readProblem(key, reply);
      sendJson(call, document.status, { ...headers, "content-type": PROBLEM_TYPE }, document);
      return;
    }
    const { type, body } = acceptedContentOf(version.value, request.headers.accept);
    const ttl = version.ttlMs === undefined ? {} : { "vclock-ttl": String(version.ttlMs) };
    send(call, 200, { ...headers, ...ttl, "content-type": type }, body);
  }

  async update(call: Call): Promise<void> {
    const { asker, request, query } = call;
    const write = this.#write(call);
    const body = await this.#body(call);
    const given = valueOf(request.headers["content-type"], body);
    const value = flag(query, "keepTtl") ? keepingTtl(given) : given;
    const ttlMs = checkTtl(query["ttlMs"]);
    const asked = { type: "update", ...write, ...termsOf(query, request), value, ttlMs } as const;
    this.#answer(call, await this.#parts.client.ask(asker.user, asked));
  }

  /** Adds to a counter. */
  async add(call: Call): Promise<void> {
    const { asker, request, query } = call;
    const write = this.#write(call);
    if (write.context !== undefined) {
      throw PageError.badRequest("Vclock-Context does not concern counters. Leave it out");
    }
    if (Number(request.headers["content-length"] ?? 0) > 0 || request.headers["transfer-encoding"])
      throw PageError.badRequest("Send what to add in the path: ?amount=5");
    const add = { amount: amountOf(query), id: additionId(request.headers), settled: undefined };
    const isRetry = flag(query, "retry");
    if (isRetry && add.id === undefined)
      throw PageError.badRequest("retry needs the Idempotency-Key of the first request");
    const ttlMs = checkTtl(query["ttlMs"]);
    const reply = await this.#parts.client.ask(asker.user, {
      type: "update",
      ...write,
      ...termsOf(query, request),
      ...addRequest(add, isRetry),
      ttlMs,
      returnVersions: true,
    });
    sendJson(call, 200, tokens(reply), additionDocument(call.key, reply));
  }

  async delete(call: Call): Promise<void> {
    const { asker, request, query } = call;
    const asked = { type: "delete", ...this.#write(call), ...termsOf(query, request) } as const;
    this.#answer(call, await this.#parts.client.ask(asker.user, asked));
  }

  #write({ key, request }: Call) {
    const condition = CONDITIONS.find((name) => request.headers[name] !== undefined);
    if (condition !== undefined) {
      const message = `${condition} is not supported. Send Vclock-Context instead: the update then keeps values that you have not seen`;
      throw PageError.badRequest(message);
    }
    return { key: validKey(key), context: contextIn(request), returnVersions: false };
  }

  async #body({ request, response }: Call): Promise<Uint8Array> {
    const { memory, valueBytesMax } = this.#parts;
    checkWhole(request.headers);
    await memory.room();
    memory.hold(response, bodyBytesOf(request, valueBytesMax));
    const body = await readBytes(request, valueBytesMax);
    if (isProblem(body)) throw PageError.badRequest(NOT_A_VALUE);
    return body;
  }

  #answer(call: Call, reply: WriteReply): void {
    sendJson(call, 200, tokens(reply), writeDocument(call.key, reply));
  }
}

/** Nothing, a part or a compressed form of a value must not be stored in its place. @throws PageError */
function checkWhole(headers: IncomingHttpHeaders): void {
  if (headers["content-length"] === undefined && headers["transfer-encoding"] === undefined) {
    throw PageError.badRequest("The value is missing. Send it as the body, with curl -d VALUE");
  }
  if (headers["content-range"] !== undefined) {
    throw PageError.badRequest("Content-Range is not supported. Send the whole value");
  }
  const encoding = headers["content-encoding"] ?? "identity";
  if (encoding.toLowerCase() !== "identity") {
    const message = `Content-Encoding ${encoding} is not supported. Send the value as it is`;
    throw new PageError(415, "unsupported-type", message);
  }
}

function validKey(key: string): string {
  try {
    return checkKey(key);
  } catch (error) {
    throw PageError.badRequest(messageOf(error));
  }
}

function amountOf(query: Fields): number {
  const text = optionalText(query, "amount") ?? "1";
  const amount = Number(text);
  if (/^[+-]?\d{1,16}$/.test(text) && Number.isSafeInteger(amount)) return amount;
  throw PageError.badRequest("amount is not a whole number, or too large");
}

/** With an id, an increment counts once as long as the counter remembers the id. */
function additionId(headers: IncomingHttpHeaders): string | undefined {
  const id = headers["idempotency-key"];
  if (id === undefined || (typeof id === "string" && /^[ -~]{8,64}$/.test(id))) return id;
  throw PageError.badRequest("Idempotency-Key: send 8 to 64 ASCII characters");
}

function tokens(reply: ReadReply | WriteReply): Headers {
  const session = sessionToken(reply.clock);
  const context = reply.type === "readReply" ? session : reply.context.toToken();
  return { "vclock-context": context, "vclock-session": session };
}
