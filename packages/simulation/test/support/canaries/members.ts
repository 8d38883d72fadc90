/** Mistakes with node ids, restored disks, duplicate ids and new servers. */
import { CausalContext, nodeId, VersionVector } from "@vclock/clock";
import { Replica } from "@vclock/replica";
import { inspectIdentity } from "@vclock/replica/inspect";
import type { System } from "../../../src/system.js";
import { broken, cutOf, opened, type Site } from "./broken.js";

export const SAME_ID: System = opened(({ config }) => ({
  config: { ...config, freshNode: nodeId(`${config.name}~00000001`) },
}));

/** Ignores what others know of it, and that a peer knows less than before. */
export const OLD_DISK_UNNOTICED: System = broken(() => {
  const nodes = new Map<string, string>();
  const heard = new Map<string, VersionVector>();
  return {
    input: (input) => {
      if (input.type === "peerUp") nodes.set(input.peer, input.node);
      return [input];
    },
    arriving: (message, peer) => {
      if (message.type !== "greet" && message.type !== "clock") return message;
      const node = nodes.get(peer) ?? peer;
      const clock = message.clock.merge(heard.get(node) ?? message.clock);
      heard.set(node, clock);
      return { ...message, clock, known: { ...message.known, counter: 0, run: "" } };
    },
  };
});

/** Treats the id on its disk as a fresh one, of which no other server can know more. */
export const UNCONFIRMED: System = opened(({ config, disk }) => ({
  config: { ...config, freshNode: inspectIdentity(disk)?.node ?? config.freshNode },
}));

export const IGNORES_DUPLICATE: System = broken(() => ({
  arriving: (message) => (message.type === "twin" ? undefined : message),
}));

/** Starts on an empty disk as if it were the only member, which has nothing to catch up on. */
export const SERVES_AT_ONCE: System = opened(({ config, disk }) => {
  if (disk.isEmpty) {
    const alone = Replica.open({ ...config, members: [config.name] }, disk);
    const { batch } = alone.step(0, [{ type: "tick" }]);
    if (batch !== undefined) disk.commit(batch);
  }
  return {};
});

/** Pulls from the first peer that it meets, and treats the others as new servers. */
export const CONSULTS_ONE: System = broken(() => {
  let first: string | undefined;
  return {
    arriving: (message, peer) => {
      if (message.type !== "greet" || message.phase !== "serving") return message;
      first ??= peer;
      return peer === first ? message : { ...message, phase: "catching-up", everServed: false };
    },
  };
});

/** Does not tell its peers which ids are retired. */
export const RETIREMENT_NOT_SENT: System = broken(() => ({
  leaving: (message) =>
    message.type === "greet" || message.type === "pulled" ? { ...message, retired: [] } : message,
}));

/** Shows every former id in the clock of its status. */
export const FINALISED_SHOWN: System = broken(({ disk }) => ({
  status: (status) => ({ ...status, clock: cutOf(disk)?.clock ?? status.clock }),
}));

/** Leaves finalised ids out of answers while they have live versions. */
export const FINALISED_DROPPED: System = broken((site) => ({
  reply: (reply) => {
    if (reply.type !== "readReply") return reply;
    return { ...reply, clock: withoutFinalised(site, reply.clock) };
  },
}));

/**
 * Leaves an id out of answers once it was finalised, even if an old disk brings back more of its
 * operations.
 */
export const FINALISED_FOR_GOOD: System = broken((site) => {
  const finals = new Map<string, number>();
  return {
    reply: (reply) => {
      for (const [node, counter] of inspectIdentity(site.disk)?.closed ?? [])
        if (!finals.has(node)) finals.set(node, counter);
      if (reply.type !== "readReply") return reply;
      const clock = reply.clock.filter((node, counter) => counter <= (finals.get(node) ?? counter));
      return { ...reply, clock };
    },
  };
});

function withoutFinalised({ disk }: Site, clock: VersionVector): VersionVector {
  const finalised = inspectIdentity(disk)?.closed ?? VersionVector.empty;
  return clock.filter((node) => finalised.get(node) === 0);
}

/**
 * If a context has operations that only a lost disk had, drops them instead of answering `lost`.
 */
export const LOSS_IGNORED: System = broken((site) => ({
  request: (request) => {
    if (!("context" in request) || request.context === undefined) return request;
    const finalised = inspectIdentity(site.disk)?.closed ?? VersionVector.empty;
    const ceiling = request.context.ceiling();
    const cut = [...ceiling].map(
      ([node, counter]) => [node, Math.min(counter, finalised.get(node) || counter)] as const,
    );
    const known = VersionVector.of(cut);
    return known.equals(ceiling) ? request : { ...request, context: CausalContext.of(known) };
  },
}));
