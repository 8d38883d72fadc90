/** Keyv's record of a value, which it passes as an object if it has no serialiser. */
import type { Storable } from "@vclock/sdk";

interface KeyvRecord {
  readonly value?: unknown;
  readonly expires?: unknown;
}

export function isRecord(content: unknown): content is KeyvRecord {
  if (typeof content !== "object" || content === null || !("value" in content)) return false;
  return Object.keys(content).every((name) => name === "value" || name === "expires");
}

/** Keyv sets the fields that it has no value for to `undefined`, which cannot be stored. */
export function withoutUndefined(given: Storable): Storable {
  if (!isRecord(given)) return given;
  const fields = Object.entries(given).filter(([, value]) => value !== undefined);
  return Object.fromEntries(fields) as Storable;
}
