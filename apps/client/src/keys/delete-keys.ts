/**
 * Deletes all keys with a prefix, but nothing that is written after they were listed.
 */
import type { CausalContext } from "@vclock/clock";
import { mayBeHead } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";
import { forEachParallel, untilStopped } from "@vclock/toolkit/parallel";

import type { RequestScope } from "../base/command.js";
import { interrupted, RequestFailedError } from "../cli/errors.js";
import { sentence, toCliError } from "../base/failure.js";
import { Writes } from "./bulk-writes.js";
import { contextOfAll } from "./context-of-all.js";

const AT_ONCE = 64;
const AGAIN = "To delete the others, run the same command again.";

export interface KeysToDelete {
  readonly keys: readonly string[];
  /** Covers the versions that the keys had before they were listed. */
  readonly context: CausalContext;
}

export interface DeletedKeys {
  readonly deleted: number;
  /** The number of keys that remain because they were written after the listing. */
  readonly kept: number;
}

export async function listToDelete(
  client: Client,
  prefix: string,
  signal: AbortSignal,
): Promise<KeysToDelete> {
  const context = await contextOfAll(client, prefix, "list", signal);
  const keys: string[] = [];
  for await (const { key } of client.keys(prefix, { signal })) keys.push(key);
  return { keys, context };
}

/**
 * @param progress receives the number of keys so far
 * @throws RequestFailedError that says how many keys were deleted
 */
export async function deleteKeys(
  { client, signal, settings }: Pick<RequestScope, "client" | "signal" | "settings">,
  { keys, context }: KeysToDelete,
  progress: (done: number) => void,
): Promise<DeletedKeys> {
  const writes = new Writes();
  let deleted = 0;
  let kept = 0;
  const done = (): string => `${deleted} of ${keys.length} keys were deleted.${writes.caveat}`;
  const deleteKey = async (key: string): Promise<void> => {
    const { siblings } = await writes.run(client.delete(key, { context }));
    if (siblings === 0) deleted += 1;
    else kept += 1;
    progress(deleted + kept);
  };
  try {
    for (const some of [keys.filter((key) => !mayBeHead(key)), keys.filter(mayBeHead)])
      await untilStopped(signal, forEachParallel(some, AT_ONCE, signal, deleteKey));
  } catch (error) {
    const failure = toCliError(error, { ifUnknown: "", security: settings.security });
    const hint = [failure.hint, writes.howToFinish(failure.exitCode, AGAIN)];
    const message = `${sentence(failure.message)} ${done()}`;
    const details = { cause: error, applied: writes.applied };
    throw new RequestFailedError(failure.code, failure.exitCode, message, hint, details);
  }
  if (signal.aborted) throw interrupted(`Interrupted. ${done()}`, writes.applied);
  return { deleted, kept };
}
