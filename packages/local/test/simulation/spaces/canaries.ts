/** Each breaks one rule of spaces. The simulation must find that Bob gets a secret. */
import { CausalContext } from "@vclock/clock";
import type { ClientReply, ClientRequest, Version } from "@vclock/protocol";
import { isWrite, roleIn, StreamCheck } from "@vclock/protocol/internal";
import { State } from "../../../src/device/state.js";
import { BOBS_KEY, type Checking } from "./edge.js";
import type { SpaceCanary } from "./run.js";

const isRole = ({ value }: Version): boolean => roleIn(value) !== "none";
const isJoin = ({ asked }: Checking): boolean => isWrite(asked) && asked.key.endsWith("/join");
const changesBob = (request: ClientRequest) =>
  request.type === "update" && request.key === BOBS_KEY;

/** Changes what the check reads in the user's key. */
function shows(filter: (versions: readonly Version[], checking: Checking) => readonly Version[]) {
  return (reply: ClientReply, checking: Checking): ClientReply =>
    reply.type === "readReply" && checking.asked.type !== "read"
      ? { ...reply, versions: filter(reply.versions, checking) }
      : reply;
}

/** The rule, and the first seed that finds it. */
export const SPACE_CANARIES: readonly (readonly [string, number, SpaceCanary])[] = [
  [
    "a removal is a delete",
    3,
    {
      step: (request) =>
        request.type === "update" && roleIn(request.value) === "none"
          ? { ...request, type: "delete" }
          : request,
    },
  ],
  [
    "the strongest sibling counts",
    6,
    { reply: shows((versions) => (versions.some(isRole) ? versions.filter(isRole) : versions)) },
  ],
  [
    "the writer has no session",
    194,
    {
      asked: (request) =>
        isWrite(request) && !changesBob(request)
          ? { ...request, session: undefined, context: CausalContext.empty }
          : request,
    },
  ],
  [
    "a write at quorum does not wait for a round of clocks",
    313,
    {
      step: (request, { asked }) =>
        isWrite(asked) && request.type === "read" ? { ...request, consistency: "one" } : request,
    },
  ],
  [
    "joining overwrites the member's key",
    5,
    { reply: shows((versions, checking) => (isJoin(checking) ? [] : versions)) },
  ],
  [
    "permissions are checked only on arrival",
    3,
    {
      step: (request, { replies: [first, second] }) =>
        first && second && request.type === "read" && request.key === BOBS_KEY ? first : request,
    },
  ],
  [
    "a stream reads the role only for its first reply",
    1,
    {
      patch: () => {
        const passes = Object.getOwnPropertyDescriptor(StreamCheck.prototype, "passes");
        StreamCheck.prototype.passes = () => true;
        return () =>
          Object.defineProperty(StreamCheck.prototype, "passes", passes as PropertyDescriptor);
      },
    },
  ],
  [
    "a role replaces a removal that came after its check",
    235,
    {
      step: (request, { asked }) =>
        changesBob(asked) && isWrite(asked) && isWrite(request)
          ? { ...request, context: asked.context }
          : request,
    },
  ],
  [
    "a device sends a lost removal after its other changes",
    1002,
    {
      patch: () => {
        const apply = Object.getOwnPropertyDescriptor(
          State.prototype,
          "apply",
        ) as PropertyDescriptor;
        State.prototype.apply = function (patch) {
          apply.value.call(this, patch);
          this.editedAccessKeys.clear();
        };
        return () => Object.defineProperty(State.prototype, "apply", apply);
      },
    },
  ],
];
