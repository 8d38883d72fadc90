/** The writes of shared text: a key for each keystroke, until a snapshot replaces them. */
import { randomBytes } from "node:crypto";
import { type KeyUpdate, remove } from "@vclock/sdk";
import type { Edit } from "../crowd/outbox.js";

const KEYSTROKE_BYTES = 24;
const SNAPSHOT_BYTES = 2_000;
/** `syncDoc` takes a snapshot after 24 to 48 updates. */
const UPDATES_PER_SNAPSHOT = 36;

export function* keystrokesIn(prefix: string): Generator<Edit, never> {
  const keys: string[] = [];
  for (;;) {
    const replaced = keys.length > UPDATES_PER_SNAPSHOT ? keys.splice(0) : [];
    const key = `${prefix}minutes/${randomBytes(10).toString("hex")}`;
    const value = randomBytes(replaced.length > 0 ? SNAPSHOT_BYTES : KEYSTROKE_BYTES);
    keys.push(key);
    yield { prefix, updates: [[key, value], ...replaced.map((old): KeyUpdate => [old, remove])] };
  }
}
