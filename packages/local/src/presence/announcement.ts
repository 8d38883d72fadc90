/**
 * The value of a presence key. Tabs of different releases read each other's, so its fields stay.
 *
 * @see SPEC.md A-9
 */
import { ProtocolError, unpackValue, type Value, ValueTag } from "@vclock/protocol";

/**
 * The state of one `Presence`: its number within the tab, its topic, and JSON text. The topic is
 * empty, or the prefix of a Yjs document within the space after `yjs:`.
 */
export type SharedState = readonly [number: number, topic: string, json: string];

export interface Announcement {
  /** Random. It tells the tabs of one user apart. */
  readonly tab: string;
  /** Counts the tab's announcements, so that the latest of several siblings or slots is known. */
  readonly serial: number;
  /** None once the tab has left. */
  readonly states: readonly SharedState[];
}

/** `undefined` for any other value: a member can write anything to their own keys. */
export function announcementIn({ tag, bytes }: Value): Announcement | undefined {
  if (tag !== ValueTag.msgpack) return undefined;
  try {
    const { tab, serial, states } = (unpackValue(bytes) ?? {}) as Record<string, unknown>;
    if (typeof tab !== "string" || typeof serial !== "number") return undefined;
    return Array.isArray(states) && states.every(isState) ? { tab, serial, states } : undefined;
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}

function isState(state: unknown): state is SharedState {
  if (!Array.isArray(state)) return false;
  const [number, topic, json] = state as unknown[];
  return typeof number === "number" && typeof topic === "string" && typeof json === "string";
}
