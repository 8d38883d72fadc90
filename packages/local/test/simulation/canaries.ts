/** Devices and servers that break one rule each. The simulation must find them all. */
import { CausalContext, VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest, Receipt, Writer } from "@vclock/protocol";
import type { SimulatedCluster } from "@vclock/simulation/internal";
import { acknowledged } from "../../src/device/push.js";
import type { Draft, Edit } from "../../src/device/state.js";

export interface Canary {
  /** Changes a request as it reaches its server. */
  readonly request?: (
    request: ClientRequest,
    cluster: SimulatedCluster,
    server: string,
  ) => ClientRequest;
  readonly reply?: (reply: ClientReply) => ClientReply;
  /** Runs after each step of the sync, and after each edit. */
  readonly step?: (draft: Draft) => void;
  readonly edited?: (draft: Draft, edits: readonly Edit[]) => void;
  readonly acknowledged?: typeof acknowledged;
  readonly installsPages?: boolean;
}

type Write = Extract<ClientRequest, { type: "update" | "delete" }> & { readonly writer: Writer };

function writes(change: (write: Write, clock: VersionVector) => Partial<Write>): Canary {
  return {
    request: (request, { instances }, server) => {
      if (request.type !== "update" && request.type !== "delete") return request;
      const clock = instances.get(server)?.clock ?? VersionVector.empty;
      return { ...request, ...change(request as Write, clock) } as Write;
    },
  };
}

/** Each attempt has a number of its own at the servers, so that none finds a receipt. */
function appliesRepeats(): Canary {
  let attempts = 0;
  const restore = (receipt: Receipt): Receipt => ({
    ...receipt,
    number: Math.floor(receipt.number / 1e6),
  });
  return {
    ...writes(({ writer }) => ({
      writer: { ...writer, number: writer.number * 1e6 + ++attempts },
    })),
    reply: (reply) => {
      if (reply.type === "changesReply")
        return { ...reply, receipts: reply.receipts?.map(restore) };
      return reply.type === "writeReply"
        ? { ...reply, receipt: restore(reply.receipt as Receipt) }
        : reply;
    },
  };
}

/** The rule in SPEC.md, what breaks it, and the check that must notice. */
export const CANARIES: readonly (readonly [rule: string, fault: string, check: string, Canary])[] =
  [
    [
      "R-17",
      "receipts do not come with their changes",
      "counter",
      { reply: (reply) => (reply.type === "changesReply" ? { ...reply, receipts: [] } : reply) },
    ],
    ["R-17", "a repeat is applied again", "applied twice", appliesRepeats()],
    [
      "R-17",
      "no round comes before a repeat",
      "applied twice",
      writes(({ writer }) => ({ writer: { ...writer, isRepeat: false } })),
    ],
    [
      "R-17",
      "a receipt supersedes unhandled ones",
      "false conflict",
      writes(({ writer }, clock) => ({ writer: { ...writer, handled: CausalContext.of(clock) } })),
    ],
    [
      "D-1",
      "the context is taken when a change is sent",
      "lost edit|flicker",
      writes(({ context }, clock) => ({ context: context?.merge(CausalContext.of(clock)) })),
    ],
    [
      "D-2",
      "a change does not take over the context of the one it drops",
      "false conflict|flicker",
      {
        edited: (draft, edits) => {
          for (const { key, context } of edits) {
            const last = draft.row(key).changes.at(-1);
            if (last && context) draft.setChange(last, { context });
          }
        },
      },
    ],
    [
      "D-3",
      "a group is divided",
      "order",
      {
        edited: (draft) => {
          for (const change of draft.list("changes"))
            draft.setChange(change, { group: [change.serial, 1] });
          draft.setMeta({ groupsMax: 1 });
        },
      },
    ],
    [
      "D-4",
      "duplicates are not deleted",
      "false conflict",
      { step: (draft) => void (draft.meta.repeats.length > 0 && draft.setMeta({ repeats: [] })) },
    ],
    ["D-5", "each page is installed", "order|flicker", { installsPages: true }],
    [
      "D-5",
      "a gap is ignored",
      "divergence|order",
      {
        reply: (reply) =>
          reply.type === "changesReply" ? { ...reply, floor: VersionVector.empty } : reply,
      },
    ],
    [
      "D-6",
      "a change leaves the outbox with its reply",
      "flicker",
      {
        acknowledged: (draft, sent, receipt) => {
          acknowledged(draft, sent, receipt);
          for (const change of draft.list("changes"))
            if (change.receipt && !draft.meta.flight) draft.setChange(change, undefined);
        },
      },
    ],
    [
      "D-7",
      "a rejected change is dropped silently",
      "lost edit|flicker",
      {
        step: (draft) => {
          for (const { key } of draft.list("rejected")) draft.setRow(key, { rejected: [] });
        },
      },
    ],
    [
      "D-7",
      "a loss is ignored",
      "stuck",
      {
        reply: (reply) =>
          reply.type === "errorReply" && reply.code === "lost"
            ? { ...reply, code: "behind" }
            : reply,
      },
    ],
    [
      "D-8",
      "a late reply counts for the present push",
      "lost edit|flicker|stuck",
      { acknowledged: (draft, _, receipt) => acknowledged(draft, draft.meta, receipt) },
    ],
  ];
