/** Increments among the changes of a push get the same checks as any other. @see SPEC.md R-17 */
import { CausalContext } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { incrementValue } from "@vclock/protocol/internal";
import { describe, expect, it } from "vitest";
import type { TestClient } from "./support/client.js";
import { ask, invitation, SPACE, start, texts } from "./support/spaces.js";
import { HOSTS } from "./support/transports.js";

const COUNTER = `${SPACE}count`;
const INCREMENT = incrementValue(3, "increment-1");
const REFUSED = { type: "errorReply", applied: "no" };

/** A batch with one increment, and the delete of nothing before it. */
function push(client: TestClient, key: string, value: Value = INCREMENT) {
  const writer = { id: "w", number: 1, isRepeat: false, handled: undefined, agesMs: [0, 0] };
  const others = [{ key, value, context: undefined, ttlMs: undefined }];
  return ask(client, {
    type: "delete",
    key: COUNTER,
    context: CausalContext.empty,
    others,
    writer,
  });
}

describe.each(HOSTS)("at a %s, an increment in a batch", (kind) => {
  it("needs a role, changes no membership, and counts once", async () => {
    const { host, socket } = await start(kind);
    expect(await push(await socket("reader"), COUNTER)).toMatchObject(REFUSED);
    const admin = await socket("admin");
    const members = ["app:new", "app:admin/profile"].map((path) => `${SPACE}members/${path}`);
    for (const key of [...members, invitation("secret"), "users/other/count"])
      expect(await push(admin, key), key).toMatchObject(REFUSED);
    for (let time = 0; time < 2; time++)
      expect(await push(admin, COUNTER)).toMatchObject({ type: "writeReply" });
    expect(await texts(host.root, COUNTER)).toEqual([3]);
  });

  it("is refused if it is malformed", async () => {
    const { socket } = await start(kind);
    const client = await socket("writer");
    const { tag, bytes } = INCREMENT;
    const fieldsAt = bytes.indexOf(0x92);
    const damaged = [Uint8Array.of(...bytes, 0)];
    for (let at = fieldsAt; at < bytes.length; at++) {
      damaged.push(bytes.slice(0, at));
      for (const byte of [0x80, 0x91, 0xc1, 0xcb, 0xd4, 0xdd])
        damaged.push(bytes.map((each, position) => (position === at ? byte : each)));
    }
    for (const each of damaged)
      expect(await push(client, COUNTER, { tag, bytes: each })).toMatchObject(REFUSED);
  });

  it("counts towards the quota", async () => {
    const { socket } = await start(kind, {}, { storageBytes: 100 });
    const message = expect.stringContaining("may store 100 bytes");
    expect(await push(await socket("writer"), COUNTER)).toMatchObject({ ...REFUSED, message });
  });
});
