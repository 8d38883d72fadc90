/** Requests with a writer or a device, and their replies: see `golden.ts`. */
import { dot } from "@vclock/clock";
import type { ClientReply, ClientRequest } from "../../src/index.js";
import {
  a,
  clock,
  context,
  type Golden,
  plainClock,
  plainContext,
  plainValue,
  value,
} from "./golden-parts.js";

const common = { id: 7, session: undefined, timeoutMs: 5000 } as const;
const write = {
  ...common,
  key: "color",
  context: undefined,
  consistency: "quorum",
  returnVersions: false,
  others: undefined,
} as const;

export const goldenReceiptRequests: Readonly<Record<string, Golden<ClientRequest>>> = {
  updateWithReceipts: [
    {
      ...write,
      type: "update",
      value,
      ttlMs: undefined,
      add: undefined,
      writer: { id: "w", number: 3, isRepeat: false, handled: context, agesMs: [20] },
    },
    [
      27,
      7,
      "color",
      plainValue,
      null,
      1,
      null,
      5000,
      false,
      null,
      null,
      null,
      ["w", 3, false, plainContext, [20]],
    ],
  ],
  deleteWithReceipts: [
    {
      ...write,
      type: "delete",
      writer: { id: "w", number: 1, isRepeat: true, handled: undefined, agesMs: undefined },
    },
    [28, 7, "color", null, 1, null, 5000, false, null, ["w", 1, true, null, null]],
  ],
  changesWithReceipts: [
    {
      ...common,
      type: "changes",
      prefix: "a/",
      since: clock,
      limit: 10,
      waitMs: 0,
      unmerged: false,
      device: { writer: "w", prefixes: ["b/"] },
    },
    [29, 7, "a/", plainClock, null, 10, 0, 5000, false, ["w", ["b/"]]],
  ],
};

const receipt = { dot: dot(a, 2), number: 3, print: 2 ** 52, dots: [undefined, dot(a, 1)] };
const plainReceipt = [[a, 2], 3, 2 ** 52, [null, [a, 1]]];

export const goldenReceiptReplies: Readonly<Record<string, Golden<ClientReply>>> = {
  writeWithReceiptsReply: [
    {
      type: "writeReply",
      id: 7,
      dot: undefined,
      context,
      clock,
      siblings: 0,
      versions: undefined,
      server: "s1",
      answered: [],
      unreachable: [],
      others: [],
      receipt,
    },
    [43, 7, null, plainContext, plainClock, 0, null, "s1", [], [], [], plainReceipt],
  ],
  changesWithReceiptsReply: [
    {
      type: "changesReply",
      id: 7,
      changes: [],
      next: clock,
      clock,
      floor: clock,
      server: "s1",
      unmerged: false,
      receipts: [receipt],
    },
    [44, 7, [], plainClock, plainClock, plainClock, "s1", false, [plainReceipt]],
  ],
};
