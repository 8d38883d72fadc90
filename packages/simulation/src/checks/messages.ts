/** Checks what a server sends to its peers (I-1, I-6, I-7, I-9). */
import { formatDot, type NodeId, type VersionVector } from "@vclock/clock";
import type { PeerMessage, Pulled } from "@vclock/protocol";
import type { Instance } from "../cluster/instance.js";
import { Violation } from "../violation.js";
import type { Knowledge } from "./knowledge.js";
import { checkContainer } from "./shows.js";

export function checkMessage(
  knowledge: Knowledge,
  { label, clock, process }: Instance,
  message: PeerMessage,
): void {
  checkSent(label, process?.node, clock, message);
  if (message.type === "pulled") checkPulled(knowledge, label, message, clock);
}

/** Checks that a server sends only what is on its disk. @throws Violation */
export function checkSent(
  label: string,
  node: NodeId | undefined,
  onDisk: VersionVector,
  message: PeerMessage,
): void {
  const { type } = message;
  for (const { dot } of type === "operations" ? message.operations : []) {
    if (dot.node !== node)
      throw new Violation("R-2", `${label} sends ${formatDot(dot)}, which is not its own`);
    if (!onDisk.covers(dot))
      throw new Violation("I-1", `${label} sends ${formatDot(dot)} before it is on disk`);
  }
  if (type !== "clock" && type !== "greet" && type !== "pulled") return;
  if (onDisk.dominates(message.clock)) return;
  throw new Violation(
    "I-6",
    `${label} sends the clock ${message.clock.toString()}, but has ${onDisk.toString()} on disk`,
  );
}

/**
 * The containers and the clock of a whole reply are one state. Parts of a larger transfer are of
 * the state at their time.
 */
function checkPulled(
  { model }: Knowledge,
  label: string,
  { part, clock, containers, deletes }: Pulled,
  onDisk: VersionVector,
): void {
  if (part === "whole" && !clock.equals(onDisk)) {
    throw new Violation(
      "I-7",
      `${label} sends the clock ${clock.toString()} with containers of ${onDisk.toString()}`,
    );
  }
  for (const container of containers) checkContainer(model, label, container, onDisk);
  for (const { dot, key } of deletes) {
    const operation = model.get(dot);
    if (operation === undefined || operation.value !== undefined || operation.key !== key)
      throw new Violation("R-3", `${label} sends ${formatDot(dot)} as a delete of ${key}`);
  }
}
