import type { FaultKind } from "./schedule.js";

/** What a machine may lack. */
export type Need = "tmpfs" | "libfaketime";

interface KindDescription {
  /** The fault in a few words. */
  readonly does: string;
  readonly needs?: Need;
  /** The least number of servers. */
  readonly serversMin?: number;
}

export const FAULT_KINDS: Readonly<Record<FaultKind, KindDescription>> = {
  kill: { does: "SIGKILL to one server, which then restarts" },
  "kill-all": { does: "SIGKILL to all servers at once" },
  stop: { does: "SIGTERM to one server, which then restarts" },
  pause: { does: "SIGSTOP to one server, later SIGCONT" },
  partition: { does: "two groups of servers cannot reach each other", serversMin: 2 },
  "partial-partition": {
    does: "two servers cannot reach each other, but the others reach both",
    serversMin: 3,
  },
  "one-way": { does: "messages from one server to some others are lost", serversMin: 2 },
  flap: { does: "the connection between two servers breaks and heals repeatedly", serversMin: 2 },
  delay: { does: "frames between servers are delayed", serversMin: 2 },
  reorder: { does: "frames between servers arrive in another order", serversMin: 2 },
  drop: { does: "some frames between servers are lost", serversMin: 2 },
  double: { does: "some frames between servers arrive twice", serversMin: 2 },
  "lose-disk": { does: "SIGKILL to one server, and its data is deleted", serversMin: 2 },
  "restore-disk": {
    does: "SIGKILL to one server, and an old copy replaces its data",
    serversMin: 2,
  },
  join: { does: "one server stops, loses its data, and joins again under load", serversMin: 2 },
  "fill-disk": { does: "the disk of one server is full", needs: "tmpfs" },
  "jump-clock": {
    does: "the wall clock of one server jumps and jumps back, while values have a TTL",
    needs: "libfaketime",
  },
  intruder: {
    does: "another process says hello in a server's name, and must be refused",
    serversMin: 2,
  },
};

export const KIND_NAMES: readonly FaultKind[] = Object.keys(FAULT_KINDS) as FaultKind[];

export function isFaultKind(text: string): text is FaultKind {
  return Object.hasOwn(FAULT_KINDS, text);
}
