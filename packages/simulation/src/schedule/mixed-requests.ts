/**
 * Draws the requests beyond plain ones: several keys at once, increments to a counter, and values
 * that expire.
 */
import type { Random } from "../random.js";
import type { ClientAction } from "./action.js";
import type { Swarm } from "./swarm.js";

type Plain = Extract<ClientAction, { type: "request" }>;

/** The share of these in all requests. */
const SHARE = 0.7;

/** @returns the plain request, or another one of the same client to the same server */
export function mixed(random: Random, { faults }: Swarm, plain: Plain): ClientAction {
  if (!random.chance(SHARE)) return plain;
  const { client, server, consistency, session, context } = plain;
  const asked = { client, server, consistency, session };
  const dice = random.fraction();
  if (dice < 0.3) return { type: "readMany", ...asked };
  if (dice < 0.5) return { type: "updateMany", ...asked, context, remove: random.chance(0.3) };
  // Values expire without a request. The promises do not cover what two processes do as one server.
  if (dice < 0.7 && !faults.has("clone"))
    return { type: "lease", ...asked, context, ttlMs: 1 + random.below(5_000) };
  return { type: "add", ...asked, amount: 1 + random.below(9), again: random.chance(0.4) };
}
