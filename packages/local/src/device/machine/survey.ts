/** Asks what a majority of the servers has. @see SPEC.md D-10 */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { ChangesReply, Consistency, ReadReply } from "@vclock/protocol";
import type { Meta } from "../meta.js";
import { probe } from "./access.js";
import type { Answer } from "../network/connection.js";
import type { Core } from "../network/core.js";
import type { Connector } from "../network/connector.js";

export interface Survey {
  /** The clock of a server that has everything that a majority has. */
  readonly clock: VersionVector;
  /** Whether all members of a cluster took part. */
  readonly isOfAll: boolean;
  readonly unreachable: readonly string[];
  /** The present ids of the members of a cluster, if the server has named them. */
  readonly nodes: readonly NodeId[] | undefined;
}

type Failed = Exclude<Answer<never>, { type: "reply" }>;

/**
 * Reads a key of the first prefix. The reply's clock covers what was acknowledged at that level.
 */
export function readClock(
  connector: Connector,
  prefixes: readonly string[],
  consistency: Consistency,
  done: (answer: Answer<ReadReply>) => void,
): void {
  const key = prefixes[0] || "/";
  // No value has this fingerprint, so the reply has none.
  const slice = { print: 0, offset: 0, length: 0 };
  connector.ask(
    { type: "read", key, consistency, session: undefined, slice },
    { replies: ["readReply"], done },
  );
}

export function survey(
  core: Core,
  connector: Connector,
  prefixes: readonly string[],
  done: (result: Survey | Failed) => void,
): void {
  // The workers of a site know nothing of other sites, whatever the level.
  const isSite = connector.ready?.hello.parts !== undefined;
  const finish = ({ clock: session, unreachable }: ReadReply, isOfAll: boolean): void => {
    // Ask for changes too: that reply's clock includes the finalised ids, and a read's does not.
    const request = {
      ...probe(core.meta.writer, prefixes.slice(0, 1)),
      session,
    };
    connector.ask<ChangesReply>(request, {
      replies: ["changesReply"],
      done: (answer) => {
        if (answer.type !== "reply") return done(answer);
        const { clock, nodes } = answer.reply;
        done({ clock, isOfAll, unreachable, nodes: isSite ? undefined : nodes });
      },
    });
  };
  readClock(connector, prefixes, "quorum", (first) => {
    if (first.type !== "reply") done(first);
    else if (isSite || first.reply.unreachable.length > 0) finish(first.reply, false);
    else
      readClock(connector, prefixes, "all", (all) =>
        all.type === "reply" ? finish(all.reply, true) : done(all),
      );
  });
}

/** Whether the servers have nothing in common with those that the device has synced with. */
export function isOtherCluster({ seen, confirmed }: Meta, found: Survey): boolean {
  const isKnown = (node: NodeId): boolean =>
    found.clock.get(node) > 0 || found.nodes?.includes(node) === true || isAway(found, node);
  const nodes = [...seen.merge(confirmed).nodes()];
  return nodes.length > 0 && !nodes.some(isKnown);
}

/** Whether a server may be issuing the dots of a node now. */
export function isLive(found: Survey, node: NodeId): boolean {
  return found.nodes?.includes(node) !== false && !isAway(found, node);
}

function isAway({ unreachable }: Survey, node: NodeId): boolean {
  return unreachable.some((name) => node.startsWith(`${name}~`));
}
