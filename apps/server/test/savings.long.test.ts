/** What the rate that a user has saved up pays for. @see SPEC.md D-3 */
import { CausalContext } from "@vclock/clock";
import { decodeClientReply, encodeClientRequest, type UpdateRequest } from "@vclock/protocol";
import { expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { defaults, TestClient } from "./support/client.js";
import { alone } from "./support/http.js";

const WRITES = 12;

it.each([
  { sender: "a device", handled: CausalContext.empty, outcomes: ["writeReply"] },
  { sender: "a backend", handled: undefined, outcomes: ["overloaded", "writeReply"] },
])("four seconds' worth of keys from $sender: $outcomes", async ({ handled, outcomes }) => {
  const access = await TestAccess.of({ ann: { write: ["a/"], requestsPerSecond: 12 } });
  const { port } = await alone({ accessFile: access.path });
  const { raw } = await TestClient.withToken(port, access.token("ann"));
  const value = { tag: 0, bytes: Uint8Array.of(1) };
  for (let id = 1; id <= WRITES; id++) {
    const others = Array.from({ length: 63 }, (_, at) => ({ key: `a/${id}/${at}`, value }));
    const writer = { id: `w${id}`, number: 1, isRepeat: false, handled };
    const update = {
      type: "update",
      id,
      key: `a/${id}`,
      value,
      others,
      writer,
      returnVersions: false,
    };
    raw.send(encodeClientRequest({ ...update, ...defaults({}) } as unknown as UpdateRequest));
  }
  const seen = new Set<string>();
  for (let count = 0; count < WRITES; count++) {
    const reply = decodeClientReply(await raw.next("a reply"));
    seen.add(reply.type === "errorReply" ? reply.code : reply.type);
  }
  expect([...seen].toSorted()).toEqual(outcomes);
});
