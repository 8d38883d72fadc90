/** `POST /v1/batch`: several operations in one request. Each succeeds or fails by itself, unless they are to be atomic. */
import { VersionVector } from "@vclock/clock";
import { checkKey } from "@vclock/protocol";
import { keepingTtl } from "@vclock/protocol/internal";
import type { User } from "../../access/user.js";
import { messageOf } from "../../errors.js";
import { bodyBytesOf, readBytes } from "../fields.js";
import { PageError } from "../http-error.js";
import { Stream } from "../stream.js";
import { type ApiParts, type Call, sendJson } from "./call.js";
import { extract, JSON_TYPE } from "./content.js";
import { writeDocument } from "./documents.js";
import { readResult, runGroup } from "./atomic-batch.js";
import { parseJson, writeJson } from "./json.js";
import type { Operation } from "./operation.js";
import { checkTtl, contextIn, sessionToken, type Terms, termsOf, tokenOf } from "./parameters.js";
import { isProblem, NOT_A_VALUE, problemOf } from "./problem.js";

export const OPERATIONS_MAX = 1_000;
/** How many are under way at once, which bounds the memory for their results. */
const AT_ONCE = 64;
/** A body may have as many bytes as a few of the longest values. */
const VALUES = 4;

const MEMBERS: ReadonlySet<string> = new Set([
  "method",
  "key",
  "value",
  "type",
  "context",
  "ttlMs",
  "keepTtl",
]);

export async function runBatch(parts: ApiParts, call: Call): Promise<void> {
  const { asker, request, response, query } = call;
  const { memory, gate, valueBytesMax } = parts;
  const terms = termsOf(query, request);
  if (contextIn(request) !== undefined) {
    throw PageError.badRequest(
      "Vclock-Context is for one key. Give each operation its own context",
    );
  }
  await memory.room();
  memory.hold(response, bodyBytesOf(request, VALUES * valueBytesMax));
  const body = await readBytes(request, VALUES * valueBytesMax);
  const { operations, isAtomic } = operationsIn(parseJson(body.toString("utf8")));
  gate.count(asker.user, operations.length - 1);
  if (isAtomic) {
    for (const { method, key } of operations) gate.checkKey(asker, `${method} /v1/keys/{key}`, key);
    const { documents, clock } = await runGroup(parts, asker.user, operations, terms);
    sendJson(call, 200, {}, { results: documents, session: sessionToken(clock) });
    return;
  }
  let seen = terms.session ?? VersionVector.empty;
  const stream = new Stream(asker, response);
  response.setHeader("content-type", JSON_TYPE);
  const run = async (operation: Operation): Promise<object> => {
    const { method, key } = operation;
    try {
      gate.checkKey(asker, `${method} /v1/keys/{key}`, key);
      const [document, clock] = await carryOut(parts, asker.user, operation, terms);
      seen = seen.merge(clock);
      return document;
    } catch (error) {
      if (!(error instanceof PageError)) throw error;
      return { key, ...problemOf(error, method !== "GET") };
    }
  };
  for (let at = 0; at < operations.length; at += AT_ONCE) {
    const results = await Promise.all(operations.slice(at, at + AT_ONCE).map(run));
    const text = results.map(writeJson).join(",");
    // All operations are carried out, even if the client has left.
    await stream.write(`${at === 0 ? '{"results":[' : ","}${text}`);
  }
  response.end(`],"session":"${sessionToken(seen)}"}\n`);
}

async function carryOut(
  { client }: ApiParts,
  user: User,
  operation: Operation,
  terms: Terms,
): Promise<readonly [document: object, clock: VersionVector]> {
  const { method, key } = operation;
  if (method === "GET") {
    const reply = await client.ask(user, { type: "read", key, ...terms });
    return [readResult(key, reply), reply.clock];
  }
  const write = { key, context: operation.context, returnVersions: false, ...terms };
  const reply =
    method === "PUT"
      ? await client.ask(user, {
          type: "update",
          ...write,
          value: operation.value,
          ttlMs: operation.ttlMs,
        })
      : await client.ask(user, { type: "delete", ...write });
  return [{ status: 200, ...writeDocument(key, reply) }, reply.clock];
}

/** Checks all operations before the first is carried out. @throws PageError */
function operationsIn(body: unknown): {
  readonly operations: readonly Operation[];
  readonly isAtomic: boolean;
} {
  const {
    operations,
    atomic = false,
    ...others
  } = (body ?? {}) as {
    readonly operations?: unknown;
    readonly atomic?: unknown;
  };
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw PageError.badRequest(`Unknown member ${JSON.stringify(unknown)}`);
  if (!Array.isArray(operations)) {
    throw PageError.badRequest('Send {"operations": [{"method": "GET", "key": "…"}, …]}');
  }
  if (operations.length === 0) throw PageError.badRequest("operations is empty: send at least one");
  if (operations.length > OPERATIONS_MAX) {
    throw PageError.badRequest(`Too many operations: at most ${OPERATIONS_MAX}`);
  }
  if (typeof atomic !== "boolean") throw PageError.badRequest("atomic is neither true nor false");
  const keys = new Set<string>();
  const checked = operations.map((given: unknown, index) => {
    try {
      const operation = operationOf((given ?? {}) as Readonly<Record<string, unknown>>);
      if (keys.has(operation.key)) throw PageError.badRequest("the key is there twice");
      keys.add(operation.key);
      return operation;
    } catch (error) {
      throw PageError.badRequest(`operations[${index}]: ${messageOf(error)}`);
    }
  });
  return { operations: checked, isAtomic: atomic };
}

function operationOf(given: Readonly<Record<string, unknown>>): Operation {
  const unknown = Object.keys(given).find((name) => !MEMBERS.has(name));
  if (unknown !== undefined)
    throw PageError.badRequest(`unknown member ${JSON.stringify(unknown)}`);
  const key = checkKey(given["key"]);
  const { method, type, value, keepTtl = false } = given;
  const ofPut = ["ttlMs", "keepTtl"].find((name) => given[name] !== undefined);
  if (method !== "PUT" && ofPut !== undefined)
    throw PageError.badRequest(`only a PUT can have ${ofPut}`);
  if (typeof keepTtl !== "boolean") throw PageError.badRequest("keepTtl is neither true nor false");
  if (method === "GET") return { method, key };
  const context = tokenOf("context", given["context"]);
  if (method === "DELETE") return { method, key, context };
  if (method === "PUT") {
    const extracted = extract(type, value);
    const text = typeof value === "string" ? value : writeJson(value);
    if (isProblem(Buffer.from(text))) throw PageError.badRequest(NOT_A_VALUE);
    const sent = keepTtl ? keepingTtl(extracted) : extracted;
    return { method, key, context, value: sent, ttlMs: checkTtl(given["ttlMs"]) };
  }
  throw PageError.badRequest("method is not GET, PUT or DELETE");
}
