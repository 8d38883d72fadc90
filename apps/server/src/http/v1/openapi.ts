/** The OpenAPI document of the public API. A test compares it with the routes and with real answers. */
import { BYTES, JSON_TYPE, MSGPACK, TEXT } from "./content.js";
import { CODES, PROBLEM_TYPE } from "./problem.js";
import { KEYS_MAX } from "./listing.js";
import { OPERATIONS_MAX } from "./batch.js";
import { TIMEOUT_MS, TIMEOUT_MS_MAX } from "./parameters.js";
import { PARAMETERS, type RouteName } from "./routes.js";

type Schema = Readonly<Record<string, unknown>>;

const text: Schema = { type: "string" };
const count: Schema = { type: "integer", minimum: 0 };
const flag: Schema = { type: "boolean", default: false };
const ref = (name: string): Schema => ({ $ref: `#/components/schemas/${name}` });
const listOf = (items: Schema): Schema => ({ type: "array", items });
const object = (properties: Schema, optional: readonly string[] = []): Schema => ({
  type: "object",
  properties,
  required: Object.keys(properties).filter((name) => !optional.includes(name)),
});

const context = { ...text, description: "What this answer has seen: for Vclock-Context." };
const participation = { server: text, answered: listOf(text), unreachable: listOf(text) };
const versions = listOf(ref("Version"));

const TTL: Schema = { ...count, description: "How long the value stays, if it expires." };

const SCHEMAS: Schema = {
  Version: {
    ...object({ dot: text, type: text, value: {}, ttlMs: TTL }, ["ttlMs"]),
    description: `A value: text if its type is ${TEXT}, JSON if it is ${JSON_TYPE}, otherwise base64.`,
  },
  Written: object(
    {
      key: text,
      dot: { type: ["string", "null"], description: "Null if there was nothing to delete." },
      siblings: {
        ...count,
        description: "How many values the key has. More than one is a conflict.",
      },
      context,
      value: { type: "integer", description: "Of an addition: the counter's value." },
      ttlMs: { ...TTL, description: "Of an addition: how long the counter stays, if it expires." },
      ...participation,
    },
    ["value", "ttlMs"],
  ),
  Key: object({ key: text, siblings: count, versions, context }, ["versions", "context"]),
  KeyPage: object(
    {
      keys: listOf(ref("Key")),
      branches: listOf(ref("Branch")),
      total: {
        ...object({ keys: count, conflicts: count }),
        description: "Of all keys with the prefix.",
      },
      after: { type: ["string", "null"], description: "For the next page. Null on the last page." },
    },
    ["branches", "total"],
  ),
  Branch: {
    ...object({
      prefix: text,
      keys: count,
      conflicts: { ...count, description: "How many of the keys have several values." },
      first: text,
      last: text,
    }),
    description: "Keys that begin alike, up to a delimiter.",
  },
  Operation: {
    ...object(
      {
        method: { enum: ["GET", "PUT", "DELETE"] },
        key: text,
        value: {},
        type: text,
        context: text,
        ttlMs: { type: "integer", minimum: 1, description: "For a PUT." },
        keepTtl: { type: "boolean", description: "For a PUT." },
      },
      ["value", "type", "context", "ttlMs", "keepTtl"],
    ),
    additionalProperties: false,
  },
  Batch: {
    ...object(
      {
        operations: { ...listOf(ref("Operation")), maxItems: OPERATIONS_MAX },
        atomic: {
          ...flag,
          description:
            "Carry out all updates and deletes together, or none; or read all keys at the same moment.",
        },
      },
      ["atomic"],
    ),
    additionalProperties: false,
  },
  Result: object(
    {
      status: count,
      key: text,
      versions: {
        ...versions,
        description: "Of a GET: the value of the key, or several with status 300.",
      },
      context,
      dot: { type: ["string", "null"], description: "Of a PUT or DELETE, as in Written." },
      siblings: { ...count, description: "Of a PUT or DELETE, as in Written." },
      code: { ...text, description: "Of an error. Its other members are those of Problem." },
      ...participation,
    },
    ["versions", "context", "dot", "siblings", "code", ...Object.keys(participation)],
  ),
  Results: object({
    results: { ...listOf(ref("Result")), description: "In the order of the operations." },
    session: { ...text, description: "For Vclock-Session." },
  }),
  Change: object(
    {
      type: { enum: ["changed", "gap", "progress"] },
      key: text,
      versions,
      context,
      token: { ...text, description: "A later stream can continue here: for since." },
      server: text,
    },
    ["key", "versions", "context"],
  ),
  Problem: {
    ...object(
      {
        type: { ...text, format: "uri" },
        title: text,
        status: count,
        detail: text,
        code: { ...text, examples: CODES },
        applied: {
          enum: ["no", "unknown"],
          description: "Whether an update may have been applied.",
        },
        versions,
        context,
      },
      ["applied", "versions", "context"],
    ),
  },
  Status: object({ name: text, phase: text, keys: count, conflicts: count, peers: listOf({}) }),
};

/** By name, with what each is for. */
const QUERY: Readonly<Record<string, readonly [schema: Schema, description: string]>> = {
  consistency: [
    { enum: ["one", "quorum", "all"], default: "quorum" },
    "How many servers take part.",
  ],
  timeoutMs: [{ ...count, maximum: TIMEOUT_MS_MAX, default: TIMEOUT_MS }, "How long it may take."],
  unmerged: [flag, "Show conflicting values that a merge rule would merge."],
  amount: [{ type: "integer", default: 1 }, "What to add. Negative to subtract."],
  ttlMs: [{ type: "integer", minimum: 1 }, "After this time, the value is deleted."],
  keepTtl: [flag, "Keep the key's TTL. ttlMs then applies only if the key has no value."],
  retry: [
    flag,
    "This Idempotency-Key was sent before. The increment counts once, or the request fails because the server cannot tell whether it was counted.",
  ],
  prefix: [text, "Only keys that begin with this."],
  after: [text, "The member after of the previous page."],
  limit: [
    { type: "integer", minimum: 1, maximum: KEYS_MAX, default: 100 },
    "The most keys of a page. Pages can be shorter.",
  ],
  conflicts: [flag, "Only keys with several values."],
  values: [flag, "Also the values."],
  delimiters: [
    { ...text, examples: ["/"] },
    "Count all keys that have one of these characters after the prefix in branches.",
  ],
  since: [text, "The token of a change, or beginning for all keys. Default: from now on."],
  once: [flag, "End the stream when all present changes are told."],
};

const headerParameter = (name: string, description: string): Schema => ({
  name,
  in: "header",
  schema: text,
  description,
});
const CONTEXT = headerParameter(
  "Vclock-Context",
  "The update replaces what this covers: the context of an earlier answer, or none. Without it, the update replaces every value.",
);
const SESSION = headerParameter(
  "Vclock-Session",
  "From an earlier answer: this answer covers everything that one did.",
);
const IDEMPOTENCY_KEY = headerParameter(
  "Idempotency-Key",
  "A random text of 8 to 64 characters. Requests with the same one count once, whichever servers they go to, as long as it is among the last 256 for this counter.",
);
const KEY = { name: "key", in: "path", required: true, schema: text };
const TOKENS = {
  "Vclock-Context": { schema: text },
  "Vclock-Session": { schema: text },
};

const json = (schema: Schema) => ({ [JSON_TYPE]: { schema } });
const value = {
  [TEXT]: { schema: text },
  [JSON_TYPE]: { schema: {} },
  [BYTES]: {},
  [MSGPACK]: {},
};
const changes = { schema: ref("Change") };

interface Operation {
  readonly summary: string;
  readonly description?: string;
  readonly headers?: readonly Schema[];
  readonly requestBody?: Schema;
  readonly content: Schema;
  readonly answers?: Readonly<Record<string, Schema>>;
}

const OPERATIONS: Readonly<Record<RouteName, Operation>> = {
  "GET /v1/keys/{key}": {
    summary: "Read a value",
    headers: [SESSION],
    content: value,
    answers: {
      300: {
        ...answer("The key has several values, in versions.", PROBLEM_TYPE, "Problem"),
        headers: TOKENS,
      },
      404: { ...answer("There is no such key.", PROBLEM_TYPE, "Problem"), headers: TOKENS },
    },
  },
  "PUT /v1/keys/{key}": {
    summary: "Update a value",
    headers: [CONTEXT, SESSION],
    requestBody: { required: true, content: value },
    content: json(ref("Written")),
  },
  "POST /v1/counters/{key}": {
    summary: "Add to a counter",
    description: "GET /v1/keys/{key} reads it. Additions are never lost, and never in conflict.",
    headers: [IDEMPOTENCY_KEY, SESSION],
    content: json(ref("Written")),
  },
  "DELETE /v1/keys/{key}": {
    summary: "Delete a key",
    headers: [CONTEXT, SESSION],
    content: json(ref("Written")),
  },
  "GET /v1/keys": { summary: "List keys", headers: [SESSION], content: json(ref("KeyPage")) },
  "POST /v1/batch": {
    summary: "Several operations on different keys",
    description:
      "Each succeeds or fails by itself, and has the status that it would have alone. An atomic batch fails as a whole.",
    headers: [SESSION],
    requestBody: { required: true, content: json(ref("Batch")) },
    content: json(ref("Results")),
  },
  "GET /v1/changes": {
    summary: "Follow changes",
    headers: [SESSION],
    content: { "application/x-ndjson": changes, "text/event-stream": changes },
  },
  "GET /v1/status": { summary: "The state of this server", content: json(ref("Status")) },
  "GET /v1/openapi.json": { summary: "This document", content: json({ type: "object" }) },
};

function answer(description: string, type: string, schema: string): Schema {
  return { description, content: { [type]: { schema: ref(schema) } } };
}

function withoutContent(responses: Readonly<Record<string, Schema>>): Schema {
  return Object.fromEntries(
    Object.entries(responses).map(([status, { content: _, ...response }]) => [status, response]),
  );
}

export function openApi(): Schema {
  const paths: Record<string, Record<string, unknown>> = {};
  for (const [name, operation] of Object.entries(OPERATIONS)) {
    const { headers = [], content, answers, ...rest } = operation;
    const [method = "", path = ""] = name.split(" ");
    const query = PARAMETERS[name as RouteName].map((parameter) => {
      const [schema, description] = QUERY[parameter] ?? [];
      return { name: parameter, in: "query", schema, description };
    });
    const isKey = path.includes("{key}");
    const parameters = [...(isKey ? [KEY] : []), ...query, ...headers];
    const responses: Readonly<Record<string, Schema>> = {
      200: { description: "Done.", content, ...(isKey ? { headers: TOKENS } : {}) },
      ...answers,
      default: answer("An error.", PROBLEM_TYPE, "Problem"),
    };
    const operations = (paths[path] ??= {});
    operations[method.toLowerCase()] = { ...rest, parameters, responses };
    if (isKey && method === "GET") {
      const summary = "The status and the headers of a read, without the value";
      operations["head"] = { summary, parameters, responses: withoutContent(responses) };
    }
  }
  return {
    openapi: "3.1.0",
    info: {
      title: "vclock",
      version: "1",
      description: "A replicated key-value store that keeps concurrent values as siblings.",
    },
    externalDocs: { url: "https://github.com/vclock/vclock/blob/main/docs/guides/http.md" },
    security: [{}, { token: [] }],
    paths,
    components: {
      schemas: SCHEMAS,
      securitySchemes: { token: { type: "http", scheme: "bearer" } },
    },
  };
}
