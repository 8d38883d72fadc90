/** Actions as lines. */
import type { Action, ActionType } from "./action.js";
import { type Field, type Words, flag, name, oneOf, option, place, wholeNumber } from "./fields.js";

/** The parts of an action in the order of its line. */
type Layout<A> = { readonly [K in Exclude<keyof A, "type">]: Field<A[K]> };

/** With a prime for the second process on a copy of the server's disk. */
const SERVER = place(name("a server such as s1", /^s[1-9][0-9]{0,3}'?$/));
const CLIENT = place(name("a client such as c1", /^c[1-9][0-9]{0,5}$/));
const KEY = place(name("a key such as a", /^[a-z][a-z0-9]{0,15}$/));
const LETTERS = name("letters", /^[a-z]{1,16}$/);
const PREFIX = option<string | undefined>("prefix", LETTERS, undefined);
const DEVICE = option<string | undefined>("device", LETTERS, undefined);
const ASKS = option<"digest" | undefined>("asks", oneOf("digest"), undefined);
const MS = place(wholeNumber("milliseconds, an integer"));
const AT = option("at", wholeNumber("a place in the queue, from 0"), 0);
const LIMIT = wholeNumber("a number of keys, from 1", 1, 1_000_000);
const LEVEL = place(oneOf("one", "quorum", "all"));
const CONTEXT = option("context", oneOf("last", "old", "server", "none"), "server");
const ASKED = { client: CLIENT, server: SERVER, consistency: LEVEL, session: flag("session") };
const LINK = { from: SERVER, to: SERVER };
const LOG = place(wholeNumber("the number of a site, from 1", 1, 64));
const PART = place(wholeNumber("a part, from 0", 0, 1_023));
const COUNT = option("count", wholeNumber("a number of entries, from 1", 1, 1_000_000), 1);
const PAIR = { a: SERVER, b: SERVER };

const OPERATIONS = ["read", "update", "delete"] as const;

const LAYOUTS = {
  request: {
    operation: place(oneOf(...OPERATIONS)),
    client: CLIENT,
    server: SERVER,
    key: KEY,
    consistency: LEVEL,
    context: CONTEXT,
    session: flag("session"),
  },
  readMany: ASKED,
  updateMany: { ...ASKED, context: CONTEXT, remove: flag("remove") },
  add: {
    ...ASKED,
    amount: option("amount", wholeNumber("an integer"), 1),
    again: flag("again"),
  },
  lease: {
    ...ASKED,
    context: CONTEXT,
    ttlMs: option("ttlMs", wholeNumber("milliseconds", 1), 1_000),
  },
  watch: {
    client: CLIENT,
    server: SERVER,
    limit: option("limit", LIMIT, 1_000),
    prefix: PREFIX,
    device: DEVICE,
    asks: ASKS,
  },
  deliver: { ...LINK, at: AT, copy: flag("copy") },
  lose: { ...LINK, at: AT },
  commit: { server: SERVER },
  refuse: { server: SERVER },
  limit: { server: SERVER, bytes: place(wholeNumber("bytes, an integer")) },
  pass: { ms: MS },
  jump: { server: SERVER, ms: MS },
  connect: PAIR,
  disconnect: PAIR,
  block: LINK,
  unblock: LINK,
  crash: { server: SERVER, batch: option("batch", oneOf("lost", "kept", "torn"), "lost") },
  start: { server: SERVER },
  loseDisk: { server: SERVER },
  backup: { server: SERVER },
  restore: { server: SERVER },
  clone: { server: SERVER },
  leave: { server: SERVER },
  join: { server: SERVER },
  publish: {
    server: SERVER,
    outcome: option("outcome", oneOf("stored", "unheard", "delayed", "refused"), "stored"),
  },
  receive: { server: SERVER, log: LOG, count: COUNT },
  repeat: { server: SERVER, log: LOG },
  look: { server: SERVER, late: flag("late") },
  mirror: { ...LINK, count: COUNT },
  trim: { log: LOG },
  loseSite: { log: LOG },
  retire: {},
  serve: { server: SERVER, first: PART, last: PART },
} satisfies { readonly [T in ActionType]: Layout<Extract<Action, { readonly type: T }>> };

export function writeAction(action: Action): string {
  const parts = fieldsOf(action.type).map(([field, { write }]) =>
    write(action[field as keyof Action]),
  );
  // The operation of a request is its first word.
  const words = action.type === "request" ? parts : [action.type, ...parts];
  return words.filter((word) => word !== "").join(" ");
}

/** @throws ScheduleSyntaxError */
export function readAction(words: Words): Action {
  const { first = "" } = words;
  const type = OPERATIONS.some((operation) => operation === first) ? "request" : first;
  if (!Object.hasOwn(LAYOUTS, type) || first === "request")
    throw words.error("an action such as update, deliver or crash");
  if (type !== "request") words.skip();
  const fields = fieldsOf(type as ActionType).map(([field, { read }]) => [field, read(words)]);
  words.end();
  return { type, ...Object.fromEntries(fields) } as Action;
}

function fieldsOf(type: ActionType): [string, Field<unknown>][] {
  return Object.entries(LAYOUTS[type]) as [string, Field<unknown>][];
}
