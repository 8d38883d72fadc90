/** Each breaks one rule of files or of the channel. */
import { RequestQueue } from "../../../src/device/channel/request-queue.js";
import { SendWindow } from "../../../src/device/machine/send-window.js";
import { Transmitter } from "../../../src/device/machine/transmitter.js";
import { StateChanges } from "../../../src/device/state.js";
import { RemoteFile } from "../../../src/files/remote.js";
import { Sender } from "../../../src/files/sender.js";
import { patch } from "../canaries.js";
import type { SpaceCanary } from "../spaces/run.js";
import type { FileCanary } from "./run.js";
import { resendDeleted } from "./scenes.js";

/** Changes the argument of a method. */
function given(
  owner: { prototype: object },
  name: string,
  change: (first: any) => unknown,
): SpaceCanary {
  return patch(
    owner,
    name,
    (method) =>
      function (first) {
        return method.call(this, change(first));
      },
  );
}

function skips(type: string): SpaceCanary {
  return patch(
    Sender,
    "perform",
    (perform) =>
      async function (task, attempt) {
        return task.type === type ? { type: "done" } : perform.call(this, task, attempt);
      },
  );
}

/** The fault, the check that finds it, and the first seed in which it does. */
export const FILE_CANARIES: readonly (readonly [string, string, number, FileCanary])[] = [
  ["a delete is not repeated", "leak", 152, skips("sweep")],
  ["an upload above the quota keeps its chunks", "quota", 4, skips("release")],
  ["a lost file is not uploaded again", "lost", 3, skips("check")],
  [
    "a delete is not repeated after a reset",
    "back",
    1,
    {
      ...patch(RemoteFile, "isRestored", () => async () => true),
      scene: { play: resendDeleted, needs: "restores" },
    },
  ],
  [
    "a resumed upload trusts its earlier chunks",
    "lost",
    101,
    patch(RemoteFile, "firstMissing", () => async () => undefined),
  ],
  [
    "an upload has no session and no quorum",
    "removed",
    30,
    {
      asked: (request) =>
        request.type !== "changes" && "key" in request && request.key.includes("+files/")
          ? { ...request, session: undefined, consistency: "one" }
          : request,
    },
  ],
  [
    "an upload ignores a rejected removal",
    "removed",
    1,
    given(StateChanges, "setMeta", (fields) =>
      fields.files
        ? { ...fields, files: fields.files.map((job: object) => ({ ...job, after: [] })) }
        : fields,
    ),
  ],
  [
    "the channel sends as any user",
    "owner",
    14,
    given(RequestQueue, "add", (submitted) => ({ ...submitted, owner: {} })),
  ],
  [
    "a chunk is always sent whole",
    "stuck",
    9,
    patch(Transmitter, "needsPieces", () => () => false),
  ],
  ["an upload has no window", "starved", 6, patch(SendWindow, "hasRoomFor", () => () => true)],
];
