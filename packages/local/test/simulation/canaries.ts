/** Devices and servers that break one rule each. The simulation must find them all. */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ChangesReply, Receipt, Writer } from "@vclock/protocol";
import { DEVICES, isWrite, STREAMS, type WriteRequest } from "@vclock/protocol/internal";
import type { Random } from "@vclock/simulation";
import { Pull } from "../../src/device/cut/pull.js";
import { Access } from "../../src/device/machine/access.js";
import { Connection } from "../../src/device/network/connection.js";
import { Connector } from "../../src/device/network/connector.js";
import { Machine } from "../../src/device/machine/machine.js";
import { MessageSizer } from "../../src/device/network/message-sizer.js";
import { Waits } from "../../src/device/machine/waits.js";
import { Puller } from "../../src/device/machine/puller.js";
import type { Change, Lost } from "../../src/device/state.js";
import {
  checkBackup,
  checkBatch,
  checkComeBack,
  checkDeadServer,
  checkGap,
  checkIdle,
  checkRepeat,
  checkRestart,
  checkResend,
  checkReuse,
  type Scene,
} from "./scenes.js";
import type { Servers } from "./servers.js";
import type { Hooks, World } from "./world.js";

export interface Canary extends Hooks {
  /** The faults that every run has. */
  readonly needs?: readonly string[] | undefined;
  /** The servers, instead of a cluster or sites by chance. */
  readonly servers?: (random: Random, faults: ReadonlySet<string>) => Servers;
  /** How many random actions come before the scene. */
  readonly steps?: number;
  /** The scene that every run ends with. */
  readonly scene?: Scene | undefined;
  /** Replaces a method of the machine. @returns undoes that */
  readonly patch?: () => () => void;
}

type Write = WriteRequest & { readonly writer: Writer };

function writes(change: (write: Write, world: World) => Partial<Write>): Canary {
  return {
    request: (request, world) =>
      isWrite(request) ? ({ ...request, ...change(request as Write, world) } as Write) : request,
  };
}

function changes(fields: Partial<ChangesReply>): Canary {
  return { reply: (reply) => (reply.type === "changesReply" ? { ...reply, ...fields } : reply) };
}

function asks(fields: object): Canary {
  return {
    request: (request) => (request.type === "changes" ? { ...request, ...fields } : request),
  };
}

/** Gives each change that the step has touched other fields. */
function changed(fields: (change: Change) => Partial<Change> | undefined): Canary {
  return {
    step: (delta) => {
      for (const row of delta.rows.values())
        for (const change of row.changes) delta.setChange(change, fields(change));
    },
  };
}

/** @param replace gets the original method or getter */
export function patch(
  { prototype }: { prototype: object },
  name: string,
  replace: (original: any) => (this: any, ...args: any[]) => unknown,
): Pick<Canary, "patch"> {
  return {
    patch: () => {
      const own = Object.getOwnPropertyDescriptor(prototype, name) as PropertyDescriptor;
      const part = own.get ? { get: replace(own.get) } : { value: replace(own.value) };
      Object.defineProperty(prototype, name, { ...own, ...part });
      return () => Object.defineProperty(prototype, name, own);
    },
  };
}

/** Each attempt has a number of its own at the servers, so that none finds a receipt. */
function appliesRepeats(): Canary {
  const numbers: number[] = [0];
  const restore = (receipt: Receipt): Receipt => ({
    ...receipt,
    number: numbers[receipt.number] as number,
  });
  return {
    ...writes(({ writer }) => ({ writer: { ...writer, number: numbers.push(writer.number) - 1 } })),
    reply: (reply) => {
      if (reply.type === "changesReply")
        return { ...reply, receipts: reply.receipts?.map(restore) };
      return reply.type === "writeReply"
        ? { ...reply, receipt: restore(reply.receipt as Receipt) }
        : reply;
    },
  };
}

function pushesAtOnce(): Canary {
  const both = [Waits, Puller].map((part) => patch(part, "allowsPush", () => () => true));
  return {
    patch: () => {
      const undos = both.map((each) => each.patch?.());
      return () => undos.forEach((undo) => undo?.());
    },
  };
}

function dropsRows(field: "rejected" | "lost"): Canary {
  return {
    step: (delta) => {
      for (const [key, row] of delta.rows)
        if (row[field].length > 0) delta.setRow(key, { [field]: [] });
    },
  };
}

const ONE_BOOT_ID: Canary = { hello: (hello) => ({ ...hello, run: "same" }) };

const needing = (needs: string, canary: Canary): Canary => ({ ...canary, needs: needs.split(" ") });

/**
 * The rule in SPEC.md, what breaks it, the checks that may notice, and a seed in which one does.
 */
export const CANARIES: readonly (readonly [
  rule: string,
  fault: string,
  check: string,
  seed: number,
  Canary,
])[] = [
  [
    "R-17",
    "receipts do not come with their changes",
    "counter|reset",
    0,
    changes({ receipts: [] }),
  ],
  ["R-17", "a repeat is applied again", "applied twice", 1, appliesRepeats()],
  [
    "R-17",
    "no round comes before a repeat",
    "applied twice",
    9,
    { ...writes(({ writer }) => ({ writer: { ...writer, isRepeat: false } })), scene: checkRepeat },
  ],
  [
    "R-21",
    "a long value is not fetched in slices",
    "stuck",
    5,
    needing("slow", asks({ bytesMax: undefined })),
  ],
  [
    "R-21",
    "a long push is not sent in pieces",
    "stuck",
    3,
    needing("slow", {
      hello: (hello) => ({
        ...hello,
        capabilities: hello.capabilities?.filter((name) => name !== DEVICES && name !== STREAMS),
      }),
    }),
  ],
  [
    "R-21",
    "a gap sends the values again",
    "noisy",
    0,
    { ...asks({ wantsDigest: undefined, known: undefined }), scene: checkRestart },
  ],
  [
    "D-1",
    "the context is taken when a change is sent",
    "lost edit|vanished",
    0,
    writes(() => ({ context: undefined })),
  ],
  [
    "D-2",
    "a change does not take over the context of the one it drops",
    "false conflict|returned|lost edit",
    174,
    {
      edited: (delta, edits) => {
        for (const { key, context } of edits) {
          const last = delta.row(key).changes.at(-1);
          if (last && context) delta.setChange(last, { context });
        }
      },
    },
  ],
  [
    "D-3",
    "the duplicates of a batch that an older server has refused stay",
    "false conflict",
    18,
    {
      step: (delta) => {
        const { repeats, node } = delta.meta;
        const kept = repeats.filter(({ dot }) => dot.node !== node);
        if (kept.length < repeats.length) delta.setMeta({ repeats: kept });
      },
      scene: checkBatch,
    },
  ],
  [
    "D-3",
    "a group is divided",
    "order",
    4,
    {
      edited: (delta) => {
        for (const change of delta.list("changes"))
          delta.setChange(change, { group: [change.serial, 1] });
        delta.setMeta({ groupsMax: 1 });
      },
    },
  ],
  [
    "D-4",
    "duplicates are not deleted",
    "false conflict",
    34,
    {
      step: (delta) => void (delta.meta.repeats.length > 0 && delta.setMeta({ repeats: [] })),
      scene: checkRepeat,
    },
  ],
  [
    "D-5",
    "each page is installed",
    "order|vanished|counter",
    1,
    {
      reply: (reply) => (reply.type === "changesReply" ? { ...reply, clock: reply.next } : reply),
      request: (request) => (request.type === "changes" ? { ...request, limit: 1 } : request),
    },
  ],
  [
    "D-5",
    "a gap is ignored",
    "divergence|order|reset",
    115,
    // The digest that follows a new boot id would show the delete, too.
    { ...changes({ floor: VersionVector.empty }), ...ONE_BOOT_ID, scene: checkGap },
  ],
  [
    "D-5",
    "a pull starts over after an error",
    "stuck",
    27,
    needing(
      "slow",
      patch(
        Machine,
        "step",
        (step) =>
          function (now, input) {
            if (input.type === "closed") step.call(this, now, { type: "rewound" });
            return step.call(this, now, input);
          },
      ),
    ),
  ],
  [
    "D-6",
    "a change leaves the outbox with its reply",
    "vanished|returned",
    0,
    {
      step: (delta) => {
        for (const change of delta.meta.flight ? [] : delta.sent())
          delta.setChange(change, undefined);
      },
    },
  ],
  ["D-7", "a rejected change is dropped silently", "lost edit|vanished", 4, dropsRows("rejected")],
  [
    "D-8",
    "a pull is installed over another tab's cut",
    "divergence|order|vanished|returned|A bug in @vclock/local",
    4,
    patch(Pull, "isStale", () => () => false),
  ],
  [
    "D-9",
    "a denied prefix stops the others",
    "stuck",
    2,
    needing(
      "denials",
      patch(Access, "suspect", () => () => {}),
    ),
  ],
  [
    "D-9",
    "a user without a token is revoked",
    "rejected|vanished",
    0,
    needing(
      "signOuts",
      patch(Connector, "isSignedIn", () => () => true),
    ),
  ],
  [
    "D-10",
    "the device waits for the whole clock of its last server",
    "stuck",
    17,
    { ...patch(Pull, "move", () => () => {}), scene: checkDeadServer },
  ],
  [
    "D-10",
    "only the versions in the copy are checked",
    "returned",
    11,
    {
      step: (delta) =>
        void (delta.meta.seen.size > 0 && delta.setMeta({ seen: VersionVector.empty })),
      scene: checkComeBack,
    },
  ],
  [
    "D-10",
    "resend replaces nothing",
    "false conflict",
    7,
    {
      step: (delta) => {
        const blind = (each: Lost): Lost => ({ ...each, context: CausalContext.empty });
        for (const [key, { lost }] of delta.rows) delta.setRow(key, { lost: lost.map(blind) });
      },
      scene: checkResend,
    },
  ],
  [
    "D-10",
    "lost versions are not kept",
    "lost edit|vanished",
    7,
    needing("disasters", dropsRows("lost")),
  ],
  [
    "D-10",
    "a new boot id is trusted",
    "divergence|vanished|lost edit",
    54,
    needing("disasters", ONE_BOOT_ID),
  ],
  [
    "D-10",
    "old contexts cover dots that are issued again",
    "vanished|lost edit",
    0,
    {
      step: (delta) => void (delta.meta.forks.length > 0 && delta.setMeta({ forks: [] })),
      scene: checkReuse,
    },
  ],
  [
    "D-11",
    "a restored device sends its outbox at once",
    "applied twice|false conflict",
    7,
    { ...pushesAtOnce(), scene: checkBackup },
  ],
  [
    "D-11",
    "an increment gets a new id when it is sent again",
    "counter",
    58,
    needing(
      "backups",
      changed(({ isRetry, id }) => (isRetry ? { id: `${id}+`, isRetry: undefined } : {})),
    ),
  ],
  [
    "D-12",
    "changes are sent under any name",
    "author",
    234,
    needing("signOuts", {
      hello: (hello) => (hello.user === "anonymous" ? hello : { ...hello, user: "someone" }),
    }),
  ],
  [
    "D-13",
    "the device trusts its own clock",
    "late stamp|early TTL",
    13,
    needing("jumps", changes({ timeMs: undefined })),
  ],
  [
    "D-15",
    "messages do not shrink on a slow link",
    "stuck",
    1,
    needing(
      "slow",
      patch(MessageSizer, "shrink", () => () => {}),
    ),
  ],
  [
    "D-15",
    "a request that may wait counts as a stall",
    "noisy",
    3,
    {
      ...patch(
        Connection,
        "send",
        (send) =>
          function (id, frame, asked) {
            send.call(this, id, frame, { ...asked, waitMs: 0 });
          },
      ),
      scene: checkIdle,
    },
  ],
  [
    "D-15",
    "silence is never noticed",
    "stuck",
    7,
    patch(Connection, "silentSinceMs", () => () => Infinity),
  ],
];
