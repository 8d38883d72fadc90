/** `POST /v1/batch`: several operations in one request. Each succeeds or fails by itself, unless they are to be atomic. */
import { VersionVector } from "@vclock/clock";
import { keepingTtl } from "@vclock/protocol/internal";
import type { User } from "../../access/user.js";
import { bodyBytesOf, described, type Field, type Given, KEY, orBadRequest } from "../fields.js";
import { parseFields, readBytes, type Schema, TOKEN, TTL } from "../fields.js";
import { PageError } from "../http-error.js";
import type { Call, Reply } from "../router.js";
import type { Services } from "../services.js";
import { Stream } from "../stream.js";
import { type Operation, readResult, runGroup } from "./atomic-batch.js";
import { extract, JSON_TYPE } from "./content.js";
import { sessionToken, writeDocument } from "./documents.js";
import { parseJson, writeJson } from "./json.js";
import { flag, type Terms, TERMS } from "./parameters.js";
import { isProblem, NOT_A_VALUE, problemOf } from "./problem.js";
import { jsonReply, type PublicRoute, publicRoute } from "./route.js";
import * as is from "./schemas.js";

const OPERATIONS_MAX = 1_000;
/** How many are under way at once, which bounds the memory for their results. */
const AT_ONCE = 64;
/** A body may have as many bytes as a few of the longest values. */
const VALUES = 4;

/** A member whose meaning depends on the others. */
const unparsed = (schema: Schema): Field<unknown> => ({ schema, parse: (given) => given });

const OPERATION = {
  method: unparsed({ enum: ["GET", "PUT", "DELETE"] }),
  key: KEY,
  value: unparsed({}),
  type: unparsed(is.string),
  context: unparsed(is.string),
  ttlMs: described(TTL, "For a PUT."),
  keepTtl: flag("For a PUT.", [false, true]),
};

const BATCH = {
  operations: {
    schema: {
      ...is.listOf(is.component("Operation", is.objectOf(OPERATION, ["method", "key"]))),
      maxItems: OPERATIONS_MAX,
    },
    parse: parseOperations,
  },
  atomic: flag(
    "Carry out all updates and deletes together, or none; or read all keys at the same moment.",
    [false, true],
  ),
};

const RESULT = is.object(
  { status: is.count, key: is.string },
  {
    versions: is.about(is.versions, "Of a GET: the value of the key, or several with status 300."),
    context: is.context,
    dot: is.about(is.stringOrNull, "Of a PUT or DELETE, as in Written."),
    siblings: is.about(is.count, "Of a PUT or DELETE, as in Written."),
    code: is.about(is.string, "Of an error. Its other members are those of Problem."),
    ...is.participation,
  },
);

const RESULTS = is.object({
  results: is.about(is.listOf(is.component("Result", RESULT)), "In the order of the operations."),
  session: is.about(is.string, "For Vclock-Session."),
});

export const batch: PublicRoute = publicRoute("POST /v1/batch", {
  id: "runBatch",
  summary: "Several operations on different keys",
  description:
    "Each succeeds or fails by itself, and has the status that it would have alone. An atomic batch fails as a whole.",
  need: "read",
  input: TERMS,
  body: is.asJson(is.component("Batch", is.objectOf(BATCH, ["operations"]))),
  reply: is.asJson(is.component("Results", RESULTS)),
  run: runBatch,
});

async function runBatch(call: Call, terms: Terms): Promise<Reply | void> {
  const { services, asker, request, response } = call;
  const { memory, gate } = services;
  const { valueBytesMax } = services.settings.tuning;
  if (request.headers["vclock-context"] !== undefined) {
    throw PageError.badRequest(
      "Vclock-Context is for one key. Give each operation its own context",
    );
  }
  await memory.room();
  memory.hold(response, bodyBytesOf(request, VALUES * valueBytesMax));
  const body = await readBytes(request, VALUES * valueBytesMax);
  const given = membersOf(parseJson(body.toString("utf8")), BATCH, "Unknown member");
  const { operations, atomic } = parseFields(BATCH, given);
  gate.count(asker.user, operations.length - 1);
  if (atomic) {
    for (const { method, key } of operations) gate.checkKey(asker, `${method} /v1/keys/{key}`, key);
    const { documents, clock } = await runGroup(services, asker.user, operations, terms);
    return jsonReply({ results: documents, session: sessionToken(clock) });
  }
  let seen = terms.session ?? VersionVector.empty;
  const stream = new Stream(asker, response);
  response.setHeader("content-type", JSON_TYPE);
  const run = async (operation: Operation): Promise<object> => {
    const { method, key } = operation;
    try {
      gate.checkKey(asker, `${method} /v1/keys/{key}`, key);
      const [document, clock] = await carryOut(services, asker.user, operation, terms);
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
  { client }: Services,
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

/** @throws PageError for a member that is not known */
function membersOf(value: unknown, known: object, complaint: string): Given {
  const given = (value ?? {}) as Given;
  const unknown = Object.keys(given).find((name) => !Object.hasOwn(known, name));
  if (unknown !== undefined) throw PageError.badRequest(`${complaint} ${JSON.stringify(unknown)}`);
  return given;
}

/** Checks all operations before the first is carried out. @throws PageError */
function parseOperations(operations: unknown): readonly Operation[] {
  if (!Array.isArray(operations)) {
    throw PageError.badRequest('Send {"operations": [{"method": "GET", "key": "…"}, …]}');
  }
  if (operations.length === 0) throw PageError.badRequest("operations is empty: send at least one");
  if (operations.length > OPERATIONS_MAX) {
    throw PageError.badRequest(`Too many operations: at most ${OPERATIONS_MAX}`);
  }
  const keys = new Set<string>();
  return operations.map((given: unknown, index) =>
    orBadRequest(`operations[${index}]: `, () => {
      const operation = parseOperation(membersOf(given, OPERATION, "unknown member"));
      if (keys.has(operation.key)) throw PageError.badRequest("the key is there twice");
      keys.add(operation.key);
      return operation;
    }),
  );
}

function parseOperation(given: Given): Operation {
  const { method, key, type, value, ttlMs, keepTtl } = parseFields(OPERATION, given);
  const ofPut = ["ttlMs", "keepTtl"].find((name) => given[name] !== undefined);
  if (method !== "PUT" && ofPut !== undefined)
    throw PageError.badRequest(`only a PUT can have ${ofPut}`);
  if (method === "GET") return { method, key };
  const context = TOKEN.parse(given["context"], "context");
  if (method === "DELETE") return { method, key, context };
  if (method === "PUT") {
    const extracted = extract(type, value);
    const text = typeof value === "string" ? value : writeJson(value);
    if (isProblem(Buffer.from(text))) throw PageError.badRequest(NOT_A_VALUE);
    const sent = keepTtl ? keepingTtl(extracted) : extracted;
    return { method, key, context, value: sent, ttlMs };
  }
  throw PageError.badRequest("method is not GET, PUT or DELETE");
}
