/**
 * Reads the steps of a scenario. A step is a mapping; one of its fields is named after an action.
 */
import { isScalar, isSeq } from "yaml";
import {
  context,
  contextName,
  expectation,
  key,
  label,
  level,
  server,
  someServers,
  timeoutMs,
} from "./fields.js";
import { links, waitCondition } from "./network-fields.js";
import {
  anything,
  Fields,
  guess,
  integer,
  items,
  lineOf,
  Misfit,
  misfit,
  oneOf,
  recording,
  type Spot,
  text,
} from "../yaml/nodes.js";
import { FAULTS, type FaultStep, type Step } from "./types.js";

type StepOf<T> = T extends FaultStep["type"] ? FaultStep : Extract<Step, { type: T }>;

/** The fields that a step has besides those of all steps. */
type Own<T> = Omit<StepOf<T>, "type" | "line" | "say">;
type Reader<T> = (fields: Fields, servers: number) => Own<T>;

export const REPEAT_MAX = 10_000;
export const BURST_MAX = 100_000;
const DEPTH_MAX = 8;

function request(fields: Fields, servers: number, kind: "read" | "write") {
  return {
    server: fields.optional("server", server(servers)) ?? 0,
    level: fields.optional("consistency", level),
    timeoutMs: fields.optional("timeoutMs", timeoutMs),
    session: fields.optional("session", label),
    save: fields.optional("save", contextName),
    expect: fields.optional("expect", expectation(kind, servers)),
  };
}

/** Without `expect`, `withinMs` has nothing to wait for. */
function retried(fields: Fields): { withinMs: number | undefined } {
  const withinMs = fields.optional("withinMs", (spot) => {
    if (!fields.has("expect")) throw new Misfit(spot, "expected `expect` beside `withinMs`");
    return timeoutMs(spot);
  });
  return { withinMs };
}

const fault: Reader<FaultStep["type"]> = (fields, servers) => {
  const type = FAULTS.find((each) => fields.has(each)) ?? "kill";
  return { servers: fields.required(type, someServers(servers), type) };
};

const readers: { readonly [T in Step["type"]]: Reader<T> } = {
  update: (fields, servers) => ({
    key: fields.required("update", key, "an update"),
    value: fields.required("value", anything, "an update"),
    context: fields.optional("context", context(servers)),
    ...request(fields, servers, "write"),
  }),
  delete: (fields, servers) => ({
    key: fields.required("delete", key, "a delete"),
    context: fields.optional("context", context(servers)),
    ...request(fields, servers, "write"),
  }),
  read: (fields, servers) => ({
    key: fields.required("read", key, "a read"),
    ...request(fields, servers, "read"),
    ...retried(fields),
  }),
  resolve: (fields, servers) => ({
    key: fields.required("resolve", key, "a resolve"),
    value: fields.required("value", anything, "a resolve"),
    ...request(fields, servers, "write"),
  }),
  keys: (fields, servers) => ({
    prefix: fields.optional("keys", (spot) => (isEmpty(spot) ? "" : key(spot))) ?? "",
    server: fields.optional("server", server(servers)) ?? 0,
    timeoutMs: fields.optional("timeoutMs", timeoutMs),
    expect: fields.optional("expect", expectation("keys", servers)),
    ...retried(fields),
  }),
  status: (fields, servers) => ({
    server: fields.required("status", server(servers), "a status"),
    expect: fields.optional("expect", expectation("status", servers)),
    ...retried(fields),
  }),
  partition: (fields, servers) => ({
    ...fields.required("partition", links(servers), "a partition"),
    how: fields.optional("how", oneOf(["silent", "reset"])) ?? "silent",
  }),
  heal: (fields) => {
    fields.optional("heal", () => true);
    return {};
  },
  wait: (fields, servers) => ({
    condition: fields.required("wait", waitCondition(servers), "a wait"),
    servers: fields.optional("servers", someServers(servers)),
    timeoutMs: fields.optional("timeoutMs", timeoutMs),
  }),
  parallel: (fields, servers) => ({
    branches: fields.required("parallel", (spot) => branches(spot, servers), "parallel steps"),
  }),
  repeat: (fields, servers) => ({
    times: fields.required("repeat", integer(1, REPEAT_MAX, "a number of times"), "a repeat"),
    as: fields.optional("as", label) ?? "i",
    steps: fields.required("steps", (spot) => steps(spot, servers), "a repeat"),
  }),
  burst: (fields, servers) => ({
    burst: fields.required("burst", label, "a burst"),
    count: fields.required("count", integer(1, BURST_MAX), "a burst"),
    inFlight: fields.optional("inFlight", integer(1, 1_024)) ?? 32,
    servers: fields.optional("servers", someServers(servers)),
    level: fields.optional("consistency", level),
    timeoutMs: fields.optional("timeoutMs", timeoutMs),
  }),
  "check-burst": (fields, servers) => ({
    burst: fields.required("check-burst", label, "a check of a burst"),
    server: fields.optional("server", server(servers)) ?? 0,
    level: fields.optional("consistency", level),
  }),
  pause: fault,
  resume: fault,
  kill: fault,
  stop: fault,
  restart: fault,
  "lose-disk": fault,
};

/** The names of all actions. */
const ACTIONS = Object.keys(readers) as readonly Step["type"][];

function isEmpty({ node }: Spot): boolean {
  return node === null || (isScalar(node) && (node.value === null || node.value === ""));
}

function step(spot: Spot, servers: number): Step {
  const line = lineOf(spot);
  if (isScalar(spot.node) && spot.node.value === "heal") {
    return { type: "heal", line, say: undefined };
  }
  const expected = `a step: a mapping with one of ${ACTIONS.join(", ")}`;
  const fields = new Fields(spot, expected);
  const named = ACTIONS.filter((action) => fields.has(action));
  const [type] = named;
  if (type === undefined) {
    const hint = guess(fields.names[0], ACTIONS);
    throw new Misfit(spot, `expected ${expected}; it has none of them${hint}`);
  }
  if (named.length > 1)
    throw new Misfit(spot, `expected one action in a step, got ${named.join(" and ")}`);
  const say = fields.optional("say", text("a sentence"));
  const own = readers[type](fields, servers);
  fields.end(`a step with \`${type}\``);
  return { type, line, say, ...own } as Step;
}

let depth = 0;

/** A list of steps. Reports the mistakes of each step. */
export function steps(spot: Spot, servers: number): readonly Step[] {
  const list = items(spot, "a list of steps");
  if (list.length === 0) throw misfit(spot, "at least one step");
  if (depth >= DEPTH_MAX) throw new Misfit(spot, `expected steps nested at most ${DEPTH_MAX} deep`);
  depth += 1;
  try {
    return list.flatMap((item) => recording(spot.source, () => step(item, servers)) ?? []);
  } finally {
    depth -= 1;
  }
}

/** Each branch is one step, or a list of steps. */
function branches(spot: Spot, servers: number): readonly (readonly Step[])[] {
  const list = items(spot, "a list of steps that run at the same time");
  if (list.length < 2) throw misfit(spot, "at least two steps that run at the same time");
  return list.map((item) =>
    isSeq(item.node)
      ? steps(item, servers)
      : (recording(spot.source, () => [step(item, servers)]) ?? []),
  );
}
