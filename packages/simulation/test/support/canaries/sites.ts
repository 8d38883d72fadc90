/** Workers of sites with one broken rule each. */
import { CausalContext, VersionVector } from "@vclock/clock";
import { type ClientRequest, type LogChange, pack, unpack } from "@vclock/protocol";
import type { Batch } from "@vclock/replica";
import { interpret } from "@vclock/replica/inspect";
import { removable } from "@vclock/replica/internal";
import {
  counterAfter,
  type LogCommand,
  sequenceOf,
  type SiteEffects,
  type SiteInput,
} from "@vclock/replica/site";
import { SITE_REPLICA, type SiteProcess, type SiteSystem } from "../../../src/sites/system.js";

type Publish = Extract<LogCommand, { type: "publish" }>;

/** Without a function, everything passes unchanged. */
interface Changes {
  readonly input?: (input: SiteInput, worker: string) => SiteInput;
  /** `undefined`: nothing is published. */
  readonly publish?: (publish: Publish) => Publish | undefined;
  readonly effects?: (effects: SiteEffects) => SiteEffects;
}

export function brokenSite({
  input: changeInput = (input) => input,
  publish: changePublish = (publish) => publish,
  effects: changeEffects = (effects) => effects,
}: Changes): SiteSystem {
  return {
    fill: SITE_REPLICA.fill,
    open: (config, store) => {
      const process = SITE_REPLICA.open(config, store);
      return {
        status: (nowMs) => process.status(nowMs),
        readNow: () => undefined,
        step: (nowMs, inputs) => {
          const taken = inputs.map((input) => changeInput(input, config.name));
          const effects = changeEffects(process.step(nowMs, taken));
          const log = effects.log.flatMap((command): LogCommand[] => {
            const left = command.type === "publish" ? changePublish(command) : command;
            return left === undefined ? [] : [left];
          });
          return { ...effects, log };
        },
      };
    },
  };
}

function requests(change: (request: ClientRequest) => ClientRequest): SiteSystem {
  return brokenSite({
    input: (input) =>
      input.type === "request" ? { ...input, request: change(input.request) } : input,
  });
}

/** Changes what is published without a client, such as `fold` and `expired`. */
function upkeep(
  kind: string,
  change: (change: LogChange, publish: Publish) => LogChange | undefined,
): SiteSystem {
  return brokenSite({
    publish: (publish) => {
      const [first] = publish.entry.changes;
      if (first === undefined || !publish.id.startsWith(kind)) return publish;
      const changed = change(first, publish);
      return changed && { ...publish, entry: { ...publish.entry, changes: [changed] } };
    },
  });
}

export const CONTEXTS_LOST: SiteSystem = brokenSite({
  publish: (publish) => {
    const changes = publish.entry.changes.map((each) => ({ ...each, context: undefined }));
    return { ...publish, entry: { ...publish.entry, changes } };
  },
});

/** Changes that replace only what the publishing worker had. */
function explicit(deps: VersionVector, changes: readonly LogChange[]): LogChange[] {
  return changes.map((each) => ({ ...each, context: each.context ?? CausalContext.of(deps) }));
}

export const OWN_LOG_UNSEEN: SiteSystem = brokenSite({
  input: (input) => {
    if (input.type !== "entry") return input;
    const { deps } = input.entry;
    return { ...input, entry: { deps, changes: explicit(deps, input.entry.changes) } };
  },
});

export const CAUSES_IGNORED: SiteSystem = brokenSite({
  input: (input) => {
    if (input.type !== "entry") return input;
    const { deps, changes } = input.entry;
    return { ...input, entry: { deps: VersionVector.empty, changes: explicit(deps, changes) } };
  },
});

export const UNKNOWN_TAKEN_FOR_NO: SiteSystem = brokenSite({
  effects: (effects) => ({
    ...effects,
    replies: effects.replies.map(({ client, reply }) => ({
      client,
      reply: reply.type === "errorReply" ? { ...reply, applied: "no" } : reply,
    })),
  }),
});

/** Tells the worker at once that each batch is on disk. */
export const DISK_NOT_AWAITED: SiteSystem = {
  fill: SITE_REPLICA.fill,
  open: (config, store): SiteProcess => {
    const process = SITE_REPLICA.open(config, store);
    const batches: Batch[] = [];
    let isOut = false;
    return {
      status: (nowMs) => process.status(nowMs),
      readNow: () => undefined,
      step: (nowMs, inputs) => {
        const others = inputs.filter(({ type }) => type !== "durable" && type !== "storeFull");
        if (others.length < inputs.length) isOut = false;
        let effects = process.step(nowMs, others);
        while (effects.batch !== undefined) {
          batches.push(effects.batch);
          const next = process.step(nowMs, [{ type: "durable" }]);
          const replies = [...effects.replies, ...next.replies];
          effects = { ...next, replies, log: [...effects.log, ...next.log] };
        }
        const batch = isOut ? undefined : batches.shift();
        isOut ||= batch !== undefined;
        return { ...effects, batch };
      },
    };
  },
};

export const SESSIONS_IGNORED: SiteSystem = requests((request) =>
  "session" in request ? { ...request, session: undefined } : request,
);

export const READS_NOT_FRESH: SiteSystem = requests((request) =>
  request.type === "read" ? { ...request, consistency: "one" } : request,
);

/** Asks the leader where the log ends, without an append. */
export const LEADER_TRUSTED: SiteSystem = brokenSite({
  effects: (effects) => ({
    ...effects,
    log: effects.log.map((each) => (each.type === "look" ? { ...each, isRough: true } : each)),
  }),
});

export const END_NOT_AWAITED: SiteSystem = brokenSite({
  input: (input) => (input.type === "looked" ? { ...input, passed: true } : input),
});

export const FOLDS_REPLACE_ALL: SiteSystem = upkeep("fold", (change, { entry }) => ({
  ...change,
  context: CausalContext.of(entry.deps),
}));

export const FOLDS_WITHOUT_NAMES: SiteSystem = upkeep("fold", (change) => {
  const found = change.value && interpret(change.value);
  if (change.value === undefined || found?.type !== "part") return change;
  const mark = change.value.bytes.subarray(0, 8);
  const content = pack([null, null, found.part.sum, []]);
  return { ...change, value: { ...change.value, bytes: Uint8Array.of(...mark, ...content) } };
});

export const NOTHING_EXPIRES: SiteSystem = upkeep("expired", () => undefined);

export const CLOCK_AHEAD: SiteSystem = brokenSite({
  input: (input, worker) =>
    input.type === "epoch" && worker === "s1"
      ? { ...input, epochMs: input.epochMs + 600_000 }
      : input,
});

/** Forgets how far each part is when a worker starts with copies. */
export const COPIES_APPLIED_AGAIN: SiteSystem = {
  open: SITE_REPLICA.open,
  *fill(store, copies, config) {
    for (const batch of SITE_REPLICA.fill(store, copies, config)) {
      const puts = batch.puts.map(([key, value]) => {
        const isParts = String.fromCharCode(...key).endsWith("parts");
        if (!isParts) return [key, value] as const;
        const record = unpack(value) as Parameters<typeof pack>[0][];
        return [key, pack([...record.slice(0, -1), []])] as const;
      });
      yield { ...batch, puts };
    }
  },
};

/** Answers each read that names a clock with that clock, whatever has changed. */
export const CHANGES_IGNORED: SiteSystem = {
  fill: SITE_REPLICA.fill,
  open: (config, store): SiteProcess => {
    const process = SITE_REPLICA.open(config, store);
    const clocks = new Map<number, VersionVector>();
    return {
      status: (nowMs) => process.status(nowMs),
      readNow: () => undefined,
      step: (nowMs, inputs) => {
        for (const input of inputs)
          if (input.type === "request" && input.at !== undefined)
            clocks.set(input.client, input.at);
        const effects = process.step(nowMs, inputs);
        const replies = effects.replies.map(({ client, reply }) => {
          const clock = clocks.get(client);
          const isOld = clock !== undefined && reply.type === "readReply";
          return { client, reply: isOld ? { ...reply, clock } : reply };
        });
        return { ...effects, replies };
      },
    };
  },
};

/** The context of a reply covers its whole entry, and so the other requests of a batch. */
export const CONTEXTS_COVER_BATCH: SiteSystem = brokenSite({
  effects: (effects) => ({
    ...effects,
    replies: effects.replies.map(({ client, reply }) => {
      if (reply.type !== "writeReply" || reply.dot === undefined) return { client, reply };
      const { dot, context } = reply;
      if (!context.cut.covers(dot)) return { client, reply };
      const cut = context.cut.with(dot.node, counterAfter(sequenceOf(dot.counter)));
      return { client, reply: { ...reply, context: CausalContext.of(cut, context.dots) } };
    }),
  }),
});

function batches(change: (publish: Publish) => Publish): SiteSystem {
  return brokenSite({
    publish: (publish) => (publish.lastPart === undefined ? publish : change(publish)),
  });
}

export const BATCHES_FOR_ONE_PART: SiteSystem = batches((publish) => ({
  ...publish,
  lastPart: publish.part,
}));

export const BATCHES_REVERSED: SiteSystem = batches(({ entry, ...publish }) => ({
  ...publish,
  entry: { ...entry, changes: entry.changes.toReversed() },
}));

export const ONE_PART_FENCED: SiteSystem = brokenSite({
  publish: (publish) => (publish.entry.changes.length === 0 ? { ...publish, part: 0 } : publish),
});

/** Knows entries only by their numbers. */
export const NUMBERS_TRUSTED: SiteSystem = brokenSite({
  input: (input) => (input.type === "looked" ? { ...input, timeMs: undefined } : input),
});

/** Takes the clocks of copies without their stamps. */
export const STAMPS_NOT_COPIED: SiteSystem = {
  ...SITE_REPLICA,
  *fill(store, copies, config) {
    for (const batch of SITE_REPLICA.fill(store, copies, config)) {
      const puts = batch.puts.filter(([key]) => !String.fromCharCode(...key).endsWith("stamps"));
      yield { ...batch, puts };
    }
  },
};

/** Trims a log as far as the newest snapshot, whichever parts that has. */
export const OLD_SNAPSHOTS_IGNORED: SiteSystem = {
  ...SITE_REPLICA,
  removable: (log, holders) =>
    Math.max(
      0,
      ...holders.snapshots.map((one) =>
        removable(log, { ...holders, snapshots: [one], snapshotsMin: 0 }),
      ),
    ),
};

/**
 * Trims a log as soon as each part has a snapshot beyond an entry, although other sites lack it.
 */
export const OTHER_SITES_IGNORED: SiteSystem = {
  ...SITE_REPLICA,
  removable: (log, holders) => {
    const all = holders.snapshots;
    const lasts = all.map((oldest) => {
      const snapshots = all.filter(({ clock }) => clock!.get(log) >= oldest.clock!.get(log));
      return removable(log, { ...holders, snapshots, copied: [] });
    });
    return Math.max(0, ...lasts);
  },
};

/** Ends a lost site's log with the shortest copy. */
export const SHORTEST_COPY_TAKEN: SiteSystem = {
  ...SITE_REPLICA,
  planEnd: (copies) => ({ end: Math.min(...copies.map(({ last }) => last)), repairs: [] }),
};

/**
 * The same, but sessions do not give it away. A survivor then shows an update without the delete or
 * update before it, as it would show a secret to a member whose removal it lacks.
 */
export const LOST_CAUSES_IGNORED: SiteSystem = {
  ...SHORTEST_COPY_TAKEN,
  open: brokenSite({
    effects: (effects) => ({
      ...effects,
      replies: effects.replies.map(({ client, reply }) => {
        const isLost = reply.type === "errorReply" && reply.code === "lost";
        return { client, reply: isLost ? { ...reply, code: "unavailable" } : reply };
      }),
    }),
  }).open,
};

export interface SiteCanary {
  readonly name: string;
  /** The rule of SPEC.md that it breaks. */
  readonly breaks: string;
  readonly system: SiteSystem;
  /** A seed that finds it. */
  readonly seed: number;
}

export const SITES: readonly SiteCanary[] = [
  { name: "contexts lost in the log", breaks: "S-1", system: CONTEXTS_LOST, seed: 1 },
  { name: "updates that spare newer ones", breaks: "S-2", system: OWN_LOG_UNSEEN, seed: 1 },
  { name: "causes ignored", breaks: "S-3", system: CAUSES_IGNORED, seed: 1 },
  { name: "unknown taken for no", breaks: "S-4", system: UNKNOWN_TAKEN_FOR_NO, seed: 1 },
  { name: "answers before the disk", breaks: "S-4", system: DISK_NOT_AWAITED, seed: 1 },
  { name: "sessions ignored", breaks: "S-5", system: SESSIONS_IGNORED, seed: 1 },
  { name: "changes ignored", breaks: "S-5", system: CHANGES_IGNORED, seed: 1 },
  { name: "reads that are not fresh", breaks: "S-6", system: READS_NOT_FRESH, seed: 1 },
  { name: "a deposed leader trusted", breaks: "S-6", system: LEADER_TRUSTED, seed: 63 },
  { name: "the end of a log not awaited", breaks: "S-6", system: END_NOT_AWAITED, seed: 1 },
  { name: "folds that replace all", breaks: "S-7", system: FOLDS_REPLACE_ALL, seed: 93 },
  { name: "folds without names", breaks: "S-7", system: FOLDS_WITHOUT_NAMES, seed: 3 },
  { name: "nothing expires", breaks: "S-8", system: NOTHING_EXPIRES, seed: 1 },
  { name: "a clock ahead of the log's", breaks: "S-8", system: CLOCK_AHEAD, seed: 1 },
  { name: "copies applied again", breaks: "S-9", system: COPIES_APPLIED_AGAIN, seed: 118 },
  { name: "contexts that cover a batch", breaks: "S-10", system: CONTEXTS_COVER_BATCH, seed: 2 },
  { name: "batches for one part", breaks: "S-10", system: BATCHES_FOR_ONE_PART, seed: 30 },
  { name: "replies to the wrong requests", breaks: "S-10", system: BATCHES_REVERSED, seed: 2 },
  { name: "parts without a fence", breaks: "S-10", system: ONE_PART_FENCED, seed: 6 },
  { name: "skipped entries known by number", breaks: "S-11", system: NUMBERS_TRUSTED, seed: 1 },
  { name: "copies without their stamps", breaks: "S-11", system: STAMPS_NOT_COPIED, seed: 3 },
  {
    name: "trimmed before all parts are saved",
    breaks: "S-12",
    system: OLD_SNAPSHOTS_IGNORED,
    seed: 11,
  },
  { name: "trimmed before it is copied", breaks: "S-12", system: OTHER_SITES_IGNORED, seed: 4 },
  { name: "a lost log cut short", breaks: "S-17", system: SHORTEST_COPY_TAKEN, seed: 5 },
  { name: "updates without a lost removal", breaks: "S-17", system: LOST_CAUSES_IGNORED, seed: 5 },
];
