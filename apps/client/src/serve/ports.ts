/**
 * Checks all ports before the first server starts, so that the user gets one error instead of three.
 */
import { listenError } from "@vclock/toolkit/ports";

import { formatAddress } from "../settings/address.js";
import { ServeError } from "../cli/errors.js";
import type { ServerPlan } from "./plan.js";

/** @throws ServeError naming the first port that a server cannot use, and why */
export async function checkPorts(plans: readonly ServerPlan[]): Promise<void> {
  for (const { name, listen, admin } of plans) {
    await checkPort(name, "", listen);
    if (admin !== null) await checkPort(name, "admin ", admin);
  }
}

/** The names of stopped servers that another command has started again: their ports are in use. */
export async function startedElsewhere(plans: readonly ServerPlan[]): Promise<readonly string[]> {
  const errors = await Promise.all(plans.map(({ listen }) => listenError(listen)));
  return plans.flatMap(({ name }, i) => (errors[i] === "EADDRINUSE" ? [name] : []));
}

async function checkPort(
  name: string,
  purpose: string,
  address: { readonly host: string; readonly port: number },
): Promise<void> {
  const code = await listenError(address);
  if (code === undefined) return;
  const where = `${name} cannot listen on its ${purpose}port, ${formatAddress(address)}`;
  if (code === "EADDRINUSE") {
    throw new ServeError(
      `${where}: another program uses it.`,
      purpose === ""
        ? "To see whether this cluster is already running:  `vc status`\nTo use other ports, add --ports."
        : "To use other ports, add --admin-ports; for none, add --admin-ports none.",
    );
  }
  if (code === "EACCES") {
    throw new ServeError(`${where}: not permitted.`, "Use ports above 1023: --ports.");
  }
  throw new ServeError(
    `${where}: ${code === "EADDRNOTAVAIL" || code === "ENOTFOUND" ? "this machine does not have that address" : code}.`,
    "Start only the server of this machine with --only, or give an address to listen on with --bind.",
  );
}
