/** Decides which clients and peers may connect, and what to do about the others. */
import type { NodeId } from "@vclock/clock";
import {
  checkHello,
  PROTOCOL_VERSION,
  type DetailCode,
  type Hello,
  type HelloExpectation,
  type Refusal,
  type ServerHello,
} from "@vclock/protocol";
import {
  AUTHORS,
  CAPABILITIES,
  DEVICES,
  INCREMENTS,
  STREAMS,
  withDetail,
} from "@vclock/protocol/internal";
import { nameOfNode } from "@vclock/replica";
import { formatCapability, lowestLimit } from "@vclock/replica/internal";
import type { PartRange } from "@vclock/replica/site";

/** The identity that this server presents to clients and peers. */
export interface Self {
  readonly cluster: string;
  readonly name: string;
  /** Names of all members, in the order of the configuration. */
  readonly members: readonly string[];
  readonly node: NodeId;
  readonly run: string;
  /** The parts of the keys that a worker keeps. */
  readonly parts?: PartRange | undefined;
  readonly holdFormat?: number | undefined;
}

/** A peer that has said hello. */
export interface PeerIdentity {
  readonly name: string;
  readonly node: NodeId;
  readonly run: string;
  /** `undefined` for an older server, which lists none. */
  readonly capabilities?: readonly string[] | undefined;
}

export type Verdict =
  | { readonly type: "client"; readonly agent: string }
  | { readonly type: "peer"; readonly peer: PeerIdentity }
  | { readonly type: "refuse"; readonly refusal: Refusal };

/** The capability of servers that understand `peers/patches.ts`. Clients have no use for it. */
export const PATCHES = "patches";

/** The capability of servers that also list the newest format that they accept. */
const FORMATS = "formats";

/** New ones go last: `vc status` takes the longer list for the later release. */
export const SERVER_CAPABILITIES: readonly string[] = [
  ...CAPABILITIES,
  PATCHES,
  FORMATS,
  DEVICES,
  INCREMENTS,
  STREAMS,
  AUTHORS,
];

/** What a person can do about a refusal between servers. */
const ADVICE: Readonly<Record<Refusal["code"], string>> = {
  version: "install the same version of vclock on both sides",
  cluster: "check the address, and the cluster's name on both sides",
  role: "give all servers the same members list, in the same order",
  "unknown-member": "give all servers the same members list, and check the addresses",
  self: "check the addresses in the members list; no two servers may have one name",
  busy: "use another server, or raise --max-clients (limits.clientsMax)",
  stopping: "try again",
};

/** Advice by detail, where the advice for the code would mislead. */
const DETAIL_ADVICE: Readonly<Partial<Record<DetailCode, string>>> = {
  "no-secret": "give both servers the same cluster secret",
  "no-certificate":
    "give that server a certificate for its name, signed by the authority in tls.ca, or give all servers a cluster secret",
  "tls-required": "give both servers certificates",
  "name-taken": "stop one of the two, or give it another name in the members list",
};

/** The message of a refusal, and what to do about it. */
export function explain(refusal: Refusal): string {
  const { code, detail, message } = withDetail(refusal);
  return `${message} To do: ${(detail && DETAIL_ADVICE[detail]) ?? ADVICE[code]}`;
}

/** @param lists whether the other side can read a list of capabilities */
export function helloOf(self: Self, lists = false): ServerHello {
  const format = formatCapability(lowestLimit(self).format);
  return {
    type: "hello",
    version: PROTOCOL_VERSION,
    cluster: self.cluster,
    role: "server",
    name: self.name,
    node: self.node,
    run: self.run,
    ...(lists && { capabilities: [...SERVER_CAPABILITIES, format] }),
  };
}

/** Judges the first frame of a connection that was accepted. */
export function judgeCaller(self: Self, hello: Hello, allowsPeers = true): Verdict {
  return judge(self, hello, { roles: allowsPeers ? ["client", "server"] : ["client"] });
}

/** Judges the answer of a server that was dialled as `dialled`. */
export function judgeAnswer(self: Self, dialled: string, hello: ServerHello): Verdict {
  return judge(self, hello, { roles: ["server"], dialled });
}

/**
 * Whether `self` is the one of the two that dials: the one that comes first in the members list.
 */
export function dials(self: Pick<Self, "name" | "members">, peer: string): boolean {
  return self.members.indexOf(self.name) < self.members.indexOf(peer);
}

function judge(
  self: Self,
  hello: Hello,
  expected: Pick<HelloExpectation, "roles" | "dialled">,
): Verdict {
  const { cluster, name, members } = self;
  const refusal = checkHello(hello, { ...expected, cluster, members, self: name });
  if (refusal !== undefined) return { type: "refuse", refusal };
  if (hello.role === "client") return { type: "client", agent: hello.agent };
  if (nameOfNode(hello.node) !== hello.name) {
    return refuse("unknown-member", `${hello.name} has the id of another server: ${hello.node}.`);
  }
  return {
    type: "peer",
    peer: { name: hello.name, node: hello.node, run: hello.run, capabilities: hello.capabilities },
  };
}

function refuse(code: Refusal["code"], message: string): Verdict {
  return { type: "refuse", refusal: { type: "refusal", code, message } };
}
