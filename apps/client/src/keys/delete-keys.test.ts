import { CausalContext } from "@vclock/clock";
import type { Client } from "@vclock/sdk";
import { expect, it } from "vitest";

import { sdkError } from "../../test/support/fixtures.js";
import { hintMatching } from "../../test/support/hints.js";
import { resolveSettings } from "../settings/settings.js";
import { deleteKeys } from "./delete-keys.js";

/** Deletes the keys a, b and c with a client that fails at these. */
function deleteAll(failing: Readonly<Record<string, "no" | "unknown">>): Promise<unknown> {
  const remove = async (key: string): Promise<unknown> => {
    const applied = failing[key];
    if (applied !== undefined) throw sdkError("VC_UNAVAILABLE", "Too few servers", { applied });
    return { siblings: 0 };
  };
  const client = { delete: remove } as unknown as Client;
  const { signal } = new AbortController();
  const settings = resolveSettings({}, {}, "/");
  const listed = { keys: ["a", "b", "c"], context: CausalContext.empty };
  return deleteKeys({ client, signal, settings }, listed, () => undefined);
}

it.each([
  [{ a: "no", b: "no", c: "no" }, "no", "0 of 3 keys were deleted."],
  [{ b: "no" }, "unknown", "2 of 3 keys were deleted."],
  [
    { a: "no", b: "unknown", c: "no" },
    "unknown",
    "0 of 3 keys were deleted. Unfinished writes may have changed more.",
  ],
] as const)("a failure says what was deleted until then: %j", async (failing, applied, deleted) => {
  await expect(deleteAll(failing)).rejects.toMatchObject({
    code: "VC_UNAVAILABLE",
    exitCode: 5,
    applied,
    message: `Too few servers. ${deleted}`,
    hint: hintMatching("To delete the others, run the same command again."),
  });
});

it("deletes the head of a record after its fields", async () => {
  const order: string[] = [];
  const client = {
    delete: async (key: string) => {
      order.push(key);
      return { siblings: 0 };
    },
  } as unknown as Client;
  const { signal } = new AbortController();
  const listed = { keys: ["a/{1}", "a/{1}/title", "b"], context: CausalContext.empty };
  await deleteKeys(
    { client, signal, settings: resolveSettings({}, {}, "/") },
    listed,
    () => undefined,
  );
  expect(order).toEqual(["a/{1}/title", "b", "a/{1}"]);
});

it("ends after an interrupt, even if no server answers", async () => {
  const interrupt = new AbortController();
  const client = {
    delete: () => {
      interrupt.abort();
      return new Promise(() => undefined);
    },
  } as unknown as Client;
  const listed = { keys: ["a", "b"], context: CausalContext.empty };
  const scope = { client, signal: interrupt.signal, settings: resolveSettings({}, {}, "/") };
  await expect(deleteKeys(scope, listed, () => undefined)).rejects.toMatchObject({
    code: "VC_ABORTED",
    applied: "unknown",
  });
});
