/** Asks what a majority of the servers has. @see SPEC.md D-10 */
import type { VersionVector } from "@vclock/clock";
import type { ChangesReply, Consistency, ReadReply } from "@vclock/protocol";
import { activeOf, type Meta } from "../meta.js";
import { probe } from "./access.js";
import type { Answer } from "./connection.js";
import type { Core } from "./core.js";
import type { Line } from "./line.js";

export interface Survey {
  /** Of a server that has all that a majority has. */
  readonly clock: VersionVector;
  /** Whether all members of a cluster took part. */
  readonly isOfAll: boolean;
  readonly unreachable: readonly string[];
}

type Failed = Exclude<Answer<never>, { type: "reply" }>;

/** Reads any key. The reply's clock covers what was acknowledged at that level. */
export function readClock(
  { meta }: Core,
  line: Line,
  consistency: Consistency,
  done: (answer: Answer<ReadReply>) => void,
): void {
  const key = activeOf(meta)[0] || "/";
  // No value has this print, so the reply has none.
  const slice = { print: 0, offset: 0, length: 0 };
  line.ask(
    { type: "read", key, consistency, session: undefined, slice },
    { replies: ["readReply"], done },
  );
}

export function survey(core: Core, line: Line, done: (result: Survey | Failed) => void): void {
  // The workers of a site know nothing of other sites, whatever the level.
  const isSite = line.ready?.hello.parts !== undefined;
  const finish = ({ clock: session, unreachable }: ReadReply, isOfAll: boolean): void => {
    // Unlike that of a read, the clock of changes has the finalised ids.
    const request = { ...probe(core.meta.writer, activeOf(core.meta).slice(0, 1)), session };
    line.ask<ChangesReply>(request, {
      replies: ["changesReply"],
      done: (answer) =>
        done(
          answer.type === "reply" ? { clock: answer.reply.clock, isOfAll, unreachable } : answer,
        ),
    });
  };
  readClock(core, line, "quorum", (first) => {
    if (first.type !== "reply") done(first);
    else if (isSite || first.reply.unreachable.length > 0) finish(first.reply, false);
    else
      readClock(core, line, "all", (all) =>
        all.type === "reply" ? finish(all.reply, true) : done(all),
      );
  });
}

/** Whether the servers have nothing in common with those that the device has synced with. */
export function isOtherCluster({ seen, confirmed }: Meta, { clock, unreachable }: Survey): boolean {
  const nodes = [...seen.merge(confirmed).nodes()];
  const mayBeMember = (node: (typeof nodes)[number]): boolean =>
    clock.get(node) > 0 || unreachable.some((name) => node.startsWith(`${name}~`));
  return nodes.length > 0 && !nodes.some(mayBeMember);
}
