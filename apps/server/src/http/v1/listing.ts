/** `GET /v1/keys`: one page of keys, with their values or as one level of a tree if requested. */
import { may, type User, visibleParts } from "../../access/user.js";
import { denial } from "../../access/visible.js";
import { optionalText } from "../fields.js";
import { PageError } from "../http-error.js";
import { keysOfAll, type WorkerStatus } from "../../site/status.js";
import { type ApiParts, type Call, send } from "./call.js";
import { JSON_TYPE } from "./content.js";
import { versionDocument } from "./documents.js";
import { writeJson } from "./json.js";
import type { KnownKeys } from "./known-keys.js";
import { checkDelimiters, type Level, levelOf, type LevelRequest, within } from "./key-tree.js";
import {
  changesOf,
  type KeyValues,
  type Page,
  type PageRequest,
  readAndCorrect,
  readAtOnce,
} from "./page-values.js";
import { flag, sessionIn, wholeNumber } from "./parameters.js";

const LIMIT = 100;
export const KEYS_MAX = 1_000;
const TIMEOUT_MS = 5_000;

export interface ListingParts extends ApiParts {
  readonly known: KnownKeys;
  readonly status: () => Pick<WorkerStatus, "keys" | "site" | "phase">;
}

export async function listKeys(parts: ListingParts, call: Call): Promise<void> {
  const { client, memory } = parts;
  const { asker, request, response, query } = call;
  const { user } = asker;
  const session = sessionIn(request);
  const hasValues = flag(query, "values");
  const asked = {
    type: "keys",
    prefix: optionalText(query, "prefix") ?? "",
    after: optionalText(query, "after"),
    limit: wholeNumber(query, "limit", { fallback: LIMIT, min: 1, max: KEYS_MAX }),
    conflictsOnly: flag(query, "conflicts"),
    timeoutMs: TIMEOUT_MS,
  } as const;
  const delimiters = optionalText(query, "delimiters");
  let level: Level | undefined;
  const listLevel =
    delimiters === undefined
      ? undefined
      : async (): Promise<Level> =>
          (level = await readLevel(parts, user, {
            ...asked,
            delimiters: checkDelimiters(delimiters),
          }));
  const reading: PageRequest = { client, user, asked, session };
  let page: Page<object>;
  if (hasValues) {
    await memory.room();
    const { site, phase } = parts.status();
    const isRange = listLevel === undefined && site === undefined && phase === "serving";
    const { keys, after } = await (isRange
      ? readAtOnce(reading)
      : readAndCorrect(reading, listLevel));
    page = { keys: keys.map((each) => entryDocument(user, each)), after };
  } else {
    if (session !== undefined) await changesOf(reading, undefined, session);
    page = await (listLevel?.() ?? client.ask(user, asked));
  }
  const { branches, total } = level ?? {};
  const body = `${writeJson({ keys: page.keys, branches, total, after: page.after ?? null })}\n`;
  memory.hold(response, body.length);
  send(call, 200, { "content-type": JSON_TYPE }, body);
}

function entryDocument(user: User, { key, versions, context }: KeyValues): object {
  const entry = { key, siblings: versions.length };
  if (!may(user, "read", key)) return entry;
  return { ...entry, versions: versions.map(versionDocument), context: context.toToken() };
}

/** @throws PageError */
async function readLevel(
  { known, status }: ListingParts,
  user: User,
  request: LevelRequest,
): Promise<Level> {
  const { prefix } = request;
  const parts = visibleParts(user, "list", prefix);
  if (parts.length === 0) throw PageError.notAllowed(user, denial(user, "list", prefix));
  return levelOf(within(await known.read(prefix, keysOfAll(status())), parts), request);
}
