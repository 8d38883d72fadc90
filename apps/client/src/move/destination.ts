/** Checks what cannot be corrected after a move. */
import type { Destination } from "@vclock/nats/internal";
import { list } from "@vclock/toolkit/text";

import { UsageError } from "../cli/errors.js";
import { serverOfNode } from "../cli/report.js";
import { clockOfAll, type Member } from "./members.js";

/** @throws UsageError */
export function checkDestination(
  { id, parts }: Destination,
  members: readonly Member[],
  isForced: boolean,
): void {
  if (clockOfAll(members).size === 0)
    throw new UsageError(
      "The cluster has no data.",
      "Start the workers of the site without a move.",
    );
  for (const { server, movedTo = id } of members) {
    if (movedTo === id) continue;
    throw new UsageError(
      `${server} has moved to another site already, ${movedTo}.`,
      `If no worker of ${serverOfNode(movedTo)} has taken an update, delete the file moved in each server's data folder, and restart the servers.`,
    );
  }
  const needed = new Set(members.flatMap((member) => member.patterns));
  const missing = [...needed].filter((pattern) => parts.patterns?.includes(pattern) !== true);
  if (missing.length === 0 || isForced) return;
  const quoted = [...needed].map((pattern) => `'${pattern}'`).join(" ");
  throw new UsageError(
    `Site ${serverOfNode(id)} would spread the keys of each user under ${list(missing)} over all its parts. Then a device needs every worker, and transact fails across its collections.`,
    `Create a site of another name with --pattern ${quoted}. To move anyway, add --force.`,
  );
}
