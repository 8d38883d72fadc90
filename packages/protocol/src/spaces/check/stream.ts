/**
 * Checks the user's roles at each cut of a stream of changes.
 *
 * A follower of a whole space also follows the keys that give it its role. So if a reply has all
 * changes and none of these keys, the role is as it was, and need not be read.
 *
 * @see SPEC.md
 */
import type { VersionVector } from "@vclock/clock";
import type { ChangesRequest, ClientReply, ReadReply } from "../../messages/client-messages.js";
import { prefixesOf } from "../../messages/client-requests.js";
import { standingKeys } from "../standing.js";
import { Guard } from "./guard.js";
import { read } from "./read.js";
import type { Applicant, GatheredReply, SpaceSteps } from "./steps.js";

export class StreamCheck {
  readonly #applicant: Applicant | undefined;
  /** The keys that decide the roles. `undefined` if a reply may not show that they have changed. */
  #roleKeys: ReadonlySet<string> | undefined;
  /** `next` of the last reply. The roles sufficed at a clock that covers it. */
  #checked: VersionVector | undefined;

  /** @param applicant `undefined` if the request needs no role */
  constructor(request: ChangesRequest, applicant: Applicant | undefined) {
    this.#applicant = applicant;
    this.#roleKeys = applicant && followedRoleKeys(request, applicant);
  }

  /** The steps that give the stream's next reply. */
  *steps(request: ChangesRequest): SpaceSteps {
    const applicant = this.#applicant;
    if (applicant === undefined) return yield request;
    if (this.#checked === undefined) return yield* this.#read(request, applicant, undefined);
    const reply = yield request;
    if (reply.type !== "changesReply" || this.passes(reply)) return reply;
    return yield* this.#read(request, applicant, reply);
  }

  /**
   * Whether the stream's next reply shows that the roles still suffice. If so, it counts as
   * checked. Otherwise it must go to the steps that have asked for it.
   */
  passes(reply: GatheredReply): boolean {
    if (this.#applicant === undefined) return true;
    const { changes, next, clock, newest = clock, floor } = reply;
    const roleKeys = this.#roleKeys;
    const checked = this.#checked;
    if (roleKeys === undefined || checked === undefined) return false;
    if (changes.some(({ key }) => roleKeys.has(key))) return false;
    if (!checked.dominates(floor) || !next.dominates(newest)) return false;
    this.#checked = next;
    return true;
  }

  /** Checks a request like any other. @param known its reply, if it has one already */
  *#read(
    request: ChangesRequest,
    applicant: Applicant,
    known: ClientReply | undefined,
  ): SpaceSteps {
    const steps = read(new Guard(request, applicant), request);
    let next = steps.next();
    while (next.done !== true) {
      const step = next.value;
      const reply = step.type === "changes" && known !== undefined ? known : yield step;
      // A role with a TTL ends before any change says so.
      if (reply.type === "readReply" && hasTtl(reply)) this.#roleKeys = undefined;
      next = steps.next(reply);
    }
    if (next.value.type === "changesReply") this.#checked = next.value.next;
    return next.value;
  }
}

function followedRoleKeys(request: ChangesRequest, applicant: Applicant): Set<string> | undefined {
  if (request.wantsDigest === true || applicant.spanned !== undefined) return undefined;
  const prefixes = new Set(prefixesOf(request));
  const spaces = [...applicant.keys.values()];
  if (!spaces.every(({ space }) => prefixes.has(space))) return undefined;
  return new Set(spaces.flatMap((space) => standingKeys(space, applicant.user)));
}

function hasTtl({ versions, others = [] }: ReadReply): boolean {
  const all = [...versions, ...others.flatMap((each) => each.versions)];
  return all.some(({ ttlMs }) => ttlMs !== undefined);
}
