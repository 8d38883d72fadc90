/** The routes with which `vc site move` closes a cluster. */
import { isNodeId, type NodeId } from "@vclock/clock";
import { nameOfNode } from "@vclock/replica";
import { patternsOf } from "../../access/owned.js";
import type { Departure } from "../../incarnation/departure.js";
import type { Field } from "../fields.js";
import { HttpError } from "../http-error.js";
import type { Reply } from "../router.js";
import type { Services } from "../services.js";
import { jsonReply, type PublicRoute, publicRoute } from "./route.js";
import { about, asJson, count, listOf, object, string } from "./schemas.js";

const SITE: Field<NodeId> = {
  schema: about(string, "The id of the site."),
  parse(given, name) {
    if (isNodeId(given)) return given;
    throw HttpError.badRequest(`${name} must be the id of a site`);
  },
};

const STATE = asJson(
  object(
    {
      server: string,
      cluster: string,
      members: listOf(string),
      phase: string,
      clock: { type: "object", additionalProperties: count },
      patterns: about(listOf(string), "What a site needs to keep the keys of each user together."),
    },
    { movedTo: about(string, "The id of the site that the cluster has moved to.") },
  ),
);

export const moveState: PublicRoute = publicRoute("GET /v1/move", {
  id: "getMove",
  summary: "What a move into a site needs to know of this server",
  description: "For vc site move.",
  need: "administer",
  input: {},
  reply: STATE,
  run: ({ services }) => stateOf(services, departureOf(services)),
});

export const closeForMove: PublicRoute = publicRoute("POST /v1/move", {
  id: "closeForMove",
  summary: "Refuse all clients for good, because the cluster moves into a site",
  description: "For vc site move. It is safe to repeat.",
  need: "administer",
  input: { site: SITE },
  reply: STATE,
  async run({ services }, { site }) {
    const departure = departureOf(services);
    if (departure.site !== undefined && departure.site !== site) {
      const message = `${services.settings.name} has moved to another site, ${nameOfNode(departure.site)}`;
      throw new HttpError(409, "conflict", message);
    }
    await departure.moveTo(site);
    return stateOf(services, departure);
  },
});

/** @throws HttpError if this server has no folder that a site could start from */
function departureOf({ departure, settings: { name, site } }: Services): Departure {
  if (departure !== undefined) return departure;
  throw site === undefined
    ? new HttpError(409, "in-memory", `${name} keeps its data in memory only`)
    : new HttpError(409, "worker", `${name} is a worker of site ${site.name}`);
}

function stateOf({ settings, status, access }: Services, { site }: Departure): Reply {
  const { name, cluster, phase, clock } = status();
  return jsonReply({
    server: name,
    cluster,
    members: settings.members.map((member) => member.name),
    phase,
    clock: clock.toJSON(),
    patterns: access.list === undefined ? [] : patternsOf(access.list),
    movedTo: site,
  });
}
