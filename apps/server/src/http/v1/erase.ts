/** The route that erases an end user. */
import { erase, eraseFromIndexes } from "../../clients/erase.js";
import { fateOf, prepareSpaces, type SharedSpaces } from "../../clients/erase-spaces.js";
import { spacesOf, stemOf } from "../../clients/user-spaces.js";
import { type Field, OPTIONAL_STRING, type Schema } from "../fields.js";
import { HttpError } from "../http-error.js";
import { flag } from "./parameters.js";
import { jsonReply, type PublicRoute, publicRoute } from "./route.js";
import { about, asJson, count, listOf, object, string } from "./schemas.js";
import { askingAsServer, MEMBERS, membersDocument, notAnEndUser, USER } from "./spaces.js";

const SHARED: Field<SharedSpaces> = {
  schema: {
    enum: ["keep", "delete"],
    default: "delete",
    description: "What becomes of the user's own spaces that have other members.",
  },
  parse(given, name) {
    const choice = OPTIONAL_STRING.parse(given, name) ?? "delete";
    if (choice === "keep" || choice === "delete") return choice;
    throw HttpError.badRequest(`${name} must be keep or delete`);
  },
};

const ERASED: Schema = {
  user: string,
  prefixes: listOf(object({ prefix: string, keys: count })),
  receipts: count,
  isComplete: about({ type: "boolean" }, "False if clients kept writing these keys."),
  unreachable: about(listOf(string), "Servers that may have further keys of the user."),
  spaces: about(
    listOf(
      object({
        prefix: string,
        outcome: { enum: ["deleted", "kept"] },
        members: MEMBERS,
        isLocked: about({ type: "boolean" }, "Without a lock, devices keep a deleted space."),
        hadSteppedDown: about({ type: "boolean" }, "If so, the space is always kept."),
      }),
    ),
    "The spaces that the user has created.",
  ),
  dryRun: { type: "boolean" },
};

const OWN_QUOTA = about(count, "The user's own quota, which stays in the access file.");

export const eraseUser: PublicRoute = publicRoute("POST /v1/erase", {
  id: "eraseUser",
  summary: "Erase an end user",
  description:
    "Removes the user's own keys, spaces, profiles and receipts. With shared=keep, spaces with other members go on without the user. It is safe to repeat.",
  need: "administer",
  input: {
    user: USER,
    shared: SHARED,
    dryRun: flag("Change nothing, and report what would be erased."),
  },
  reply: asJson(object(ERASED, { ownQuota: OWN_QUOTA })),
  async run(call, { user, shared, dryRun }) {
    const { access, log, status, site } = call.services;
    const prefixes = access.prefixesOwnedBy(user);
    if (prefixes === undefined) throw notAnEndUser(user);
    const ask = askingAsServer(call);
    const stem = stemOf(access.list, user);
    const all = stem === undefined ? [] : await spacesOf(ask, stem, user);
    const locked = dryRun ? undefined : await prepareSpaces(ask, all, user, shared);
    const spaces = all.flatMap((found) => {
      const outcome = fateOf(found, user, shared);
      const members = membersDocument(found);
      const isLocked = found.isLocked || locked?.has(found.space) === true;
      const hadSteppedDown = found.standing.hasSteppedDown;
      return outcome === "joined"
        ? []
        : { prefix: found.space, outcome, members, isLocked, hadSteppedDown };
    });
    const kept = new Set(spaces.flatMap((each) => (each.outcome === "kept" ? each.prefix : [])));
    const erased = await erase(ask, user, prefixes, { kept, isDryRun: dryRun });
    if (!dryRun) {
      log.info({ event: "user-erased", user, ...erased }, `erased the data of ${user}`);
      await eraseFromIndexes(ask, user, prefixes, site()?.parts ?? 1).catch(unlessOldFormat);
    }
    const unreachable = status().peers.flatMap(({ name, up }) => (up ? [] : name));
    const quota = access.list?.quotas.get(user);
    const remains = quota === undefined ? {} : { ownQuota: quota };
    return jsonReply({ user, ...erased, unreachable, spaces, dryRun, ...remains });
  },
});

/** Below the format of receipts, there are no notices, and indexes keep a name until it expires. */
function unlessOldFormat(error: unknown): void {
  if (!(error instanceof HttpError && error.reason === "bad-request")) throw error;
}
