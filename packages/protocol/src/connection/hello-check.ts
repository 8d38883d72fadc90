/** Decides whether to accept the other end of a new connection. */
import { PROTOCOL_VERSION, type Hello, type Refusal } from "../messages/hello.js";
import { UnsupportedVersionError } from "../base/errors.js";
import { show } from "../base/show.js";

/** What this end accepts. */
export interface HelloExpectation {
  readonly cluster: string;
  /** The roles allowed on this connection. */
  readonly roles: readonly Hello["role"][];
  /**
   * The names of all members, one of which a server must have. `undefined` allows any name, as a
   * client does.
   */
  readonly members?: readonly string[] | undefined;
  /** This server's own name, which no other server may use. `undefined` for a client. */
  readonly self?: string | undefined;
  /** The dialled member; no other may answer. */
  readonly dialled?: string | undefined;
  /** Set while this server accepts no connections. */
  readonly closedFor?: "busy" | "stopping" | undefined;
}

/**
 * Checks a hello. O(members).
 *
 * @returns `undefined` to accept it, otherwise the refusal to send before closing the connection.
 * @example
 * const hello = { type: "hello", version: 1, cluster: "vclock", role: "client", agent: "me" } as const;
 * checkHello(hello, { cluster: "vclock", roles: ["client"] }) //=> undefined
 * checkHello(hello, { cluster: "other", roles: ["client"] })?.code //=> "cluster"
 */
export function checkHello(hello: Hello, expected: HelloExpectation): Refusal | undefined {
  const { cluster, roles, closedFor } = expected;
  if (hello.version !== PROTOCOL_VERSION) {
    return new UnsupportedVersionError(hello.version, PROTOCOL_VERSION).refusal;
  }
  if (hello.cluster !== cluster) {
    return refuse("cluster", `This cluster is ${show(cluster)}, not ${show(hello.cluster)}.`);
  }
  if (!roles.includes(hello.role))
    return refuse("role", `A ${hello.role} is not allowed on this connection.`);
  const misnamed = hello.role === "server" ? checkName(hello.name, expected) : undefined;
  if (misnamed !== undefined) return misnamed;
  if (closedFor === "busy")
    return refuse("busy", "This server has reached its limit of connections.");
  return closedFor === "stopping" ? refuse("stopping", "This server is stopping.") : undefined;
}

function checkName(
  name: string,
  { members, self, dialled }: HelloExpectation,
): Refusal | undefined {
  if (name === self) return refuse("self", `This server's own name is ${show(name)}.`);
  if (members !== undefined && !members.includes(name)) {
    return refuse(
      "unknown-member",
      `${show(name)} is not a member. The members are ${members.map(show).join(", ")}.`,
    );
  }
  if (dialled !== undefined && name !== dialled) {
    return refuse(
      "unknown-member",
      `Expected ${show(dialled)} at this address, but ${show(name)} answered.`,
    );
  }
  return undefined;
}

function refuse(code: Refusal["code"], message: string): Refusal {
  return { type: "refusal", code, message };
}
