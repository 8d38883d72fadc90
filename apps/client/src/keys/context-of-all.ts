import type { CausalContext } from "@vclock/clock";
import type { Client, VclockError } from "@vclock/sdk";

import { ExitCode, RequestFailedError } from "../cli/errors.js";
import { isDenied, ONLY_WITH_ALL } from "../base/permissions.js";

/**
 * A context that covers every update that was acknowledged before this call. It comes with a read,
 * at the level of the settings.
 *
 * @param need how the caller is going to find the keys
 * @throws RequestFailedError if the user may see only some of the keys with this prefix: the caller
 *   would miss the others
 */
export async function contextOfAll(
  client: Client,
  prefix: string,
  need: "list" | "watch",
  signal: AbortSignal,
): Promise<CausalContext> {
  let context: CausalContext;
  try {
    ({ context } = await client.read(prefix === "" ? ONLY_WITH_ALL : prefix, { signal }));
  } catch (error) {
    throw prefix === "" && isDenied(error) ? onlySome("read", error) : error;
  }
  const part = `${prefix}${ONLY_WITH_ALL}`;
  const found =
    need === "list"
      ? client.keys(part, { signal })
      : client.changes(part, { since: context, once: true, signal });
  try {
    await found.next();
  } catch (error) {
    // The caller's own request shows all other errors.
    if (isDenied(error)) throw onlySome(need, error);
  }
  return context;
}

function onlySome(need: string, cause: VclockError): RequestFailedError {
  const message = `You have no permission to ${need} all of these keys.`;
  const hint = `Name a prefix that you may ${need}.`;
  return new RequestFailedError(cause.code, ExitCode.notAllowed, message, hint, { cause });
}
