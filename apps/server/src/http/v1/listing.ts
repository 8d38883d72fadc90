/** `GET /v1/keys`: one page of keys, with their values or as one level of a tree if requested. */
import { isUnlisted, pastPrefix } from "@vclock/protocol/internal";
import { may, type User, visibleParts } from "../../access/user.js";
import { denial } from "../../access/visible.js";
import type { Ask } from "../../clients/operations.js";
import { AFTER, described, type Input, OPTIONAL_STRING } from "../fields.js";
import type { Unfiltered } from "../http-client.js";
import { HttpError } from "../http-error.js";
import type { Call, Reply } from "../router.js";
import { versionDocument } from "./documents.js";
import {
  changesOf,
  type KeyValues,
  type Page,
  type PageRequest,
  readAndCorrect,
  readAtOnce,
} from "./page-values.js";
import { flag, integer, PREFIX, TERMS, TIMEOUT_MS } from "./parameters.js";
import { jsonReply, type PublicRoute, publicRoute } from "./route.js";
import * as is from "./schemas.js";
import { checkDelimiters, type Level, levelOf, type LevelRequest } from "./tree/key-tree.js";
import type { KnownKeys } from "./tree/known-keys.js";
import { skimLevel } from "./tree/skim.js";

const INPUT = {
  prefix: PREFIX,
  after: described(AFTER, "The member after of the previous page."),
  limit: integer("The most keys of a page. Pages can be shorter.", 1, 1_000, 100),
  conflicts: flag("Only keys with several values."),
  values: flag("Also the values."),
  delimiters: described(
    { ...OPTIONAL_STRING, schema: { ...is.string, examples: ["/"] } },
    "Count all keys that have one of these characters after the prefix in branches.",
  ),
  braces: flag("With delimiters: a part in braces, such as a record's id, is one branch."),
  skim: flag("With delimiters: count only the first keys of a large branch, and give no total."),
  session: TERMS.session,
};

const KEY = is.object(
  { key: is.string, siblings: is.count },
  { versions: is.versions, context: is.context },
);

const BRANCH = is.object(
  {
    prefix: is.string,
    keys: is.count,
    conflicts: is.about(is.count, "How many of the keys have several values."),
    first: is.string,
    last: is.string,
  },
  {
    isPartial: is.about(
      { type: "boolean" },
      "With skim: it may have keys after last, which are not counted.",
    ),
  },
);

const PAGE = is.object(
  {
    keys: is.listOf(is.component("Key", KEY)),
    after: is.about(is.stringOrNull, "For the next page. Null on the last page."),
  },
  {
    branches: is.listOf(
      is.component("Branch", BRANCH, "Keys that begin alike, up to a delimiter."),
    ),
    total: is.about(
      is.object({ keys: is.count, conflicts: is.count }),
      "Of all keys with the prefix.",
    ),
  },
);

export const listKeys: PublicRoute = publicRoute("GET /v1/keys", {
  id: "listKeys",
  summary: "List keys",
  need: "list",
  input: INPUT,
  reply: is.asJson(is.component("KeyPage", PAGE)),
  run: (call, { skim, ...input }) => (skim ? listSkimmed(call, input) : list(call, input)),
});

type Query = Omit<Input<typeof INPUT>, "skim">;

async function list(
  { services, client }: Call,
  { conflicts, values, delimiters, braces, session, ...range }: Query,
): Promise<Reply> {
  if (braces && delimiters === undefined) throw HttpError.badRequest("braces needs delimiters");
  const asked = {
    type: "keys",
    ...range,
    conflictsOnly: conflicts,
    timeoutMs: TIMEOUT_MS,
  } as const;
  const known = conflicts ? services.knownConflicts : services.knownKeys;
  let level: Level | undefined;
  const page = await client.readUnfiltered<Page<object>>(
    range.prefix,
    session,
    async (unfiltered) => {
      const { user } = unfiltered;
      const listLevel =
        delimiters === undefined
          ? undefined
          : async (): Promise<Level> =>
              (level = await readLevel(known, client, unfiltered, {
                ...asked,
                braces,
                delimiters: checkDelimiters(delimiters),
              }));
      const reading: PageRequest = { client, unfiltered, asked, session };
      if (!values) {
        if (session !== undefined) await changesOf(reading, undefined, session);
        return { result: await (listLevel?.() ?? client.ask(asked)), contexts: [] };
      }
      const { site, phase } = services.describe();
      const isRange = listLevel === undefined && site === undefined && phase === "serving";
      const { keys, after } = await (isRange
        ? readAtOnce(reading)
        : readAndCorrect(reading, listLevel));
      const contexts = keys.map(({ context }) => context);
      const names = [...keys.map(({ key }) => key), after ?? ""];
      const leftSpaceOf = await unfiltered.findLeft(names, contexts);
      const shown = keys.filter(
        ({ key }) => leftSpaceOf(key) === undefined && !isUnlisted(key, range.prefix),
      );
      const skipped = leftSpaceOf(after ?? "");
      const next = skipped === undefined ? after : pastPrefix(skipped.area);
      const result = { keys: shown.map((each) => entryDocument(user, each)), after: next };
      return { result, contexts };
    },
  );
  const { branches, total } = level ?? {};
  const reply = jsonReply({ keys: page.keys, branches, total, after: page.after ?? null });
  if (level !== undefined) client.hold(reply.body.length);
  return reply;
}

async function listSkimmed(
  { client }: Call,
  { conflicts, values, delimiters, braces, session, ...range }: Query,
): Promise<Reply> {
  if (delimiters === undefined) throw HttpError.badRequest("skim needs delimiters");
  if (conflicts || values)
    throw HttpError.badRequest("skim cannot be combined with conflicts or values");
  const request = { ...range, braces, delimiters: checkDelimiters(delimiters) };
  const asked = { type: "keys", ...range, conflictsOnly: false, timeoutMs: TIMEOUT_MS } as const;
  const ask: Ask = async (listing) => {
    const page = await client.ask(listing);
    client.release(page);
    return page;
  };
  const level = await client.readUnfiltered(range.prefix, session, async (unfiltered) => {
    if (session !== undefined)
      await changesOf({ client, unfiltered, asked, session }, undefined, session);
    return { result: await skimLevel(ask, request), contexts: [] };
  });
  const reply = jsonReply({ ...level, after: level.after ?? null });
  client.hold(reply.body.length);
  return reply;
}

function entryDocument(user: User, { key, versions, context }: KeyValues): object {
  const entry = { key, siblings: versions.length };
  if (!may(user, "read", key)) return entry;
  return { ...entry, versions: versions.map(versionDocument), context: context.toToken() };
}

/** @throws HttpError */
async function readLevel(
  known: KnownKeys,
  client: Call["client"],
  { user, findLeft }: Unfiltered,
  request: LevelRequest,
): Promise<Level> {
  const { prefix } = request;
  const parts = visibleParts(user, "list", prefix);
  if (parts.length === 0) throw HttpError.notAllowed(user, denial(user, "list", prefix));
  const all = await known.read(parts, client);
  if (user.spaces === undefined) return levelOf(all, request);
  const leftSpaceOf = await findLeft(all.keys, []);
  const shown = (keys: readonly string[]) => keys.filter((key) => leftSpaceOf(key) === undefined);
  return levelOf({ ...all, keys: shown(all.keys), conflicts: shown(all.conflicts) }, request);
}
