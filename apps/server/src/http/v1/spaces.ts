/** The routes that list the spaces of an end user, and remove the user from them. */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import { isMemberName, isWrite, nameRole, ROLES } from "@vclock/protocol/internal";
import type { Access } from "../../access/access.js";
import { SERVER_ITSELF } from "../../access/session.js";
import { logMembership } from "../../clients/membership-log.js";
import type { Ask } from "../../clients/operations.js";
import { needsHeir, removeMember } from "../../clients/remove-member.js";
import { membersOf, spacesOf, stemOf, type UserSpace } from "../../clients/user-spaces.js";
import { described, type Field, OPTIONAL_STRING, type Schema } from "../fields.js";
import { HttpClient } from "../http-client.js";
import { HttpError } from "../http-error.js";
import type { Call } from "../router.js";
import { jsonReply, type PublicRoute, publicRoute } from "./route.js";
import { about, asJson, count, listOf, object, string } from "./schemas.js";

export const USER: Field<string> = {
  schema: about(string, "An issuer's name and a subject, as in app:ann."),
  parse: (given, name) => OPTIONAL_STRING.parse(given, name) ?? "",
};

export const MEMBERS: Schema = about(
  listOf(object({ user: string, role: { enum: [...ROLES.slice(1), "owner"] } })),
  "The other members.",
);

const SPACES: Schema = {
  user: string,
  spaces: listOf(
    object({
      prefix: string,
      role: { enum: [...ROLES, "owner"] },
      isLocked: { type: "boolean" },
      members: MEMBERS,
      links: about(count, "Open invitations that the user has made."),
    }),
  ),
};

const INHERITED = about(
  listOf(object({ prefix: string, wasMember: { type: "boolean" } })),
  "The spaces in which this request has made the heir an admin.",
);

export const listSpaces: PublicRoute = publicRoute("GET /v1/spaces", {
  id: "listSpaces",
  summary: "The spaces of an end user",
  description: "It looks at every space, so it is too slow for an app's own list.",
  need: "administer",
  input: { user: USER },
  reply: asJson(object(SPACES)),
  async run(call, { user }) {
    const stem = requiredStem(call.services.access, user);
    return jsonReply(spacesDocument(user, await spacesOf(askingAsServer(call), stem, user)));
  },
});

export const removeFromSpaces: PublicRoute = publicRoute("POST /v1/spaces/remove", {
  id: "removeFromSpaces",
  summary: "Remove an end user from their spaces",
  description:
    "An owner steps down first, and keeps only the spaces without other members. The user's links are withdrawn. It is safe to repeat.",
  need: "administer",
  input: {
    user: USER,
    heir: described(OPTIONAL_STRING, "Becomes an admin of the spaces that would have none."),
  },
  reply: asJson(object({ ...SPACES, inherited: INHERITED })),
  async run(call, { user, heir }) {
    const { access } = call.services;
    const stem = requiredStem(access, user);
    if (heir !== undefined && (heir === user || requiredStem(access, heir) !== stem))
      throw HttpError.badRequest(`the heir must be another user with spaces under ${stem}`);
    if (heir !== undefined && access.isBanned(heir))
      throw HttpError.badRequest(`${heir} is banned, and cannot be the heir`);
    const ask = askingAsServer(call);
    const before = await spacesOf(ask, stem, user);
    for (const found of before) await removeMember(ask, found, user, heir);
    const inherited = (heir === undefined ? [] : before.filter(needsHeir)).map((found) => ({
      prefix: found.space,
      wasMember: membersOf(found).some(([name]) => name === heir),
    }));
    return jsonReply({ ...spacesDocument(user, await spacesOf(ask, stem, user)), inherited });
  },
});

/** Sends requests with the server's own permissions, for as long as the response is open. */
export function askingAsServer({ services, response, asker }: Call): Ask {
  // No timeout: nothing is sent until the work is done.
  response.setTimeout(0);
  const client = new HttpClient(services.admission, SERVER_ITSELF, response, "part");
  return async (request) => {
    const log = (reply?: ClientReply): void => {
      const asked = { ...request, id: 0 } as ClientRequest;
      if (isWrite(asked)) logMembership(services.log, asker.user.name, asked, reply);
    };
    const reply = await client.ask(request).catch((error: unknown) => {
      if (!(error instanceof HttpError && error.details["applied"] === "no")) log();
      throw error;
    });
    log(reply);
    // The replies never leave the process, and there can be many.
    client.release(reply);
    return reply;
  };
}

export function notAnEndUser(name: string): HttpError {
  return HttpError.badRequest(
    `${JSON.stringify(name)} is not an end user: give the name of an issuer in the access file, a colon and a subject`,
  );
}

export function membersDocument(found: UserSpace): readonly object[] {
  return membersOf(found).map(([user, role]) => ({ user, role }));
}

function requiredStem(access: Access, user: string): string {
  if (!isMemberName(user) || access.prefixesOwnedBy(user) === undefined) throw notAnEndUser(user);
  const stem = stemOf(access.list, user);
  if (stem === undefined) throw HttpError.badRequest(`the issuer of ${user} has no spaces`);
  return stem;
}

function spacesDocument(user: string, spaces: readonly UserSpace[]): object {
  const documentOf = (found: UserSpace): object => {
    const { space, isLocked, links } = found;
    const role = nameRole(found.standing);
    return { prefix: space, role, isLocked, members: membersDocument(found), links: links.length };
  };
  return { user, spaces: spaces.map(documentOf) };
}
