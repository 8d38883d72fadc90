/** Messages with optional fields: see `golden.ts`. */
import { nodeId } from "@vclock/clock";
import type { Credentials, ErrorReply, Hello, Refusal } from "../../src/index.js";
import type { Golden } from "./golden-parts.js";

const hello = { type: "hello", version: 1, cluster: "c", capabilities: ["full", "parts"] } as const;
const listed = ["capabilities", "full parts"];
const nonce = new Uint8Array();

export const goldenListingCredentials: Readonly<Record<string, Golden<Credentials>>> = {
  credentialsWithoutSecret: [
    { type: "credentials", version: 4, role: "server", name: "s1", dialled: "s2", nonce },
    [2, 4, "s1", "s2", nonce],
  ],
};

export const goldenOptionalHellos: Readonly<Record<string, Golden<Hello | Refusal>>> = {
  listingClientHello: [{ ...hello, role: "client", agent: "a" }, [1, 1, "c", "a", listed]],
  listingServerHello: [
    { ...hello, role: "server", name: "s1", node: nodeId("s1~a"), run: "r" },
    [2, 1, "c", "s1", "s1~a", "r", listed],
  ],
  detailedRefusal: [
    { type: "refusal", code: "busy", message: "no", detail: "connection-limit", user: "ci" },
    [3, 5, "no", ["detail", "connection-limit", "user", "ci"]],
  ],
};

export const goldenOptionalReplies: Readonly<Record<string, Golden<ErrorReply>>> = {
  detailedErrorReply: [
    {
      type: "errorReply",
      id: 7,
      code: "bad-request",
      detail: "in-conflict",
      message: "no",
      applied: "no",
      dot: undefined,
      server: "s1",
      answered: [],
      unreachable: [],
    },
    [35, 7, 9, "no", 0, null, "s1", [], [], ["detail", "in-conflict"]],
  ],
};
