/** Write rules outside spaces, and in the access file. spaces.long.test.ts has those in a space. */
import {
  decodeClientReply,
  encodeClientRequest,
  FRAME_HEADER_BYTES,
  type UpdateRequest,
} from "@vclock/protocol";
import { encodePiece, textValue } from "@vclock/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import { parseAccess } from "../src/access/access-list.js";
import { TestAccess } from "./support/access.js";
import { defaults, TestClient, valueOf } from "./support/client.js";
import { alone } from "./support/http.js";
import { TestIssuer } from "./support/issuer.js";
import { ALL, Host, HOSTS, TRANSPORTS } from "./support/transports.js";

const GRANTED = { write: ["users/{sub}/", "shared/"], spaces: "spaces/" };
const rules = {
  "comments/": { write: "author" },
  "settings/": { role: "admin" },
  "settings/theme/": { role: "writer" },
  "numbers/": { role: "backend" },
  "(a+.ü/": { role: "backend" },
} as const;
const SPACE = "spaces/{app:bob/a}/";

const UPDATES: Readonly<Record<string, string>> = {
  "shared/k": "ok",
  "shared/comments": "ok",
  "shared/other/comments/k": "ok",
  "shared/comments/{1~app:ann}": "ok",
  "shared/comments/i7/{1~app:ann}/text": "ok",
  "shared/comments/{1~app:bob}": "not-allowed",
  "shared/comments/{1~app:bob}/replies/{2~app:ann}": "not-allowed",
  "shared/comments/{1~app:ann~app:bob}": "not-allowed",
  "shared/comments/{1~other:ann}": "not-allowed",
  "shared/comments/{1}": "not-allowed",
  "shared/comments/k": "not-allowed",
  "shared/settings/k": "not-allowed",
  "shared/settings/theme/k": "ok",
  "shared/numbers/k": "not-allowed",
  "shared/(a+.ü/k": "not-allowed",
  "users/ann/settings/k": "ok",
  "users/ann/numbers/k": "not-allowed",
  "users/bob/comments/{1~app:ann}": "not-allowed",
};

async function start(kind: "server" | "worker") {
  const issuer = await TestIssuer.start();
  const host = await Host.start(kind, {}, {}, { app: issuer.entry({ ...GRANTED, rules }) });
  return { host, issuer };
}

describe.each(HOSTS)("at a %s", (kind) => {
  it.each(TRANSPORTS)("rules apply under the prefixes of an issuer, over %s", async (transport) => {
    const { host, issuer } = await start(kind);
    const ann = await host.withToken(issuer.token("ann"), transport);
    const backend = await host.as("root", transport);
    const found: Record<string, string> = {};
    for (const key of Object.keys(UPDATES)) {
      found[key] = await ann.update(key);
      expect(await backend.update(key)).toBe("ok");
    }
    expect(found).toEqual(UPDATES);
  });
});

it("a rejection names its rule", async () => {
  const { host, issuer } = await start("server");
  const [ann, bob] = [
    await TestClient.withToken(host.server.port, issuer.token("ann")),
    await TestClient.withToken(host.server.port, issuer.token("bob")),
  ];
  const writer = textValue("writer");
  const ask = (client: TestClient, request: Parameters<TestClient["post"]>[0]) =>
    client.reply(client.post({ ...defaults({}), returnVersions: false, ...request }));
  await ask(bob, { type: "update", key: `${SPACE}members/app:ann`, value: writer });
  const replies = [
    await ann.update(`${SPACE}comments/{1~app:bob}`, "x"),
    await ann.update(`${SPACE}comments/{1}`, "x"),
    await ask(ann, { type: "delete", key: `${SPACE}comments/{1~app:bob}` }),
    await ask(ann, { type: "delete", key: "shared/comments/{1~app:bob}" }),
    await ann.update(`${SPACE}settings/k`, "x"),
    await bob.update(`${SPACE}numbers/k`, "x"),
  ];
  expect(replies.map((each) => "message" in each && each.message)).toMatchInlineSnapshot(`
    [
      "app:ann may not write "spaces/{app:bob/a}/comments/{1~app:bob}": the rule "comments/" allows only the author, app:bob",
      "app:ann may not write "spaces/{app:bob/a}/comments/{1}": the rule "comments/" allows only the author, and the key has no author in its id",
      "app:ann may not delete "spaces/{app:bob/a}/comments/{1~app:bob}": the rule "comments/" allows only the author, app:bob, and admins",
      "app:ann may not delete "shared/comments/{1~app:bob}": the rule "comments/" allows only the author, app:bob, and admins",
      "app:ann may not write "spaces/{app:bob/a}/settings/k": the rule "settings/" needs the role admin",
      "app:bob may not write "spaces/{app:bob/a}/numbers/k": the rule "numbers/" allows only backends",
    ]
  `);
});

it("checks a request that arrives in pieces", async () => {
  const { host, issuer } = await start("server");
  const { raw } = await TestClient.withToken(host.server.port, issuer.token("bob"));
  const update = { type: "update", id: 7, key: `${SPACE}numbers/k`, value: valueOf("v") };
  const request = { ...update, ...defaults({}), returnVersions: false } as UpdateRequest;
  const bytes = encodeClientRequest(request).subarray(FRAME_HEADER_BYTES);
  raw.send(
    encodePiece({ type: "piece", id: 1, sender: "r", size: bytes.length, offset: 0, bytes }),
  );
  expect(decodeClientReply(await raw.next("a reply"))).toMatchObject({ reason: "not-allowed" });
});

it("a new rule applies to open connections", async () => {
  const issuer = await TestIssuer.start();
  const access = await TestAccess.of({ root: ALL }, { app: issuer.entry(GRANTED) });
  const { port } = await alone({ accessFile: access.path });
  const ann = await TestClient.withToken(port, issuer.token("ann"));
  expect(await ann.update("shared/numbers/k", "x")).toMatchObject({ type: "writeReply" });
  await access.write({ root: ALL }, { app: issuer.entry({ ...GRANTED, rules }) });
  await vi.waitFor(async () => {
    expect(await ann.update("shared/numbers/k", "x")).toMatchObject({ reason: "not-allowed" });
  }, 30_000);
});

it.each([
  [[], "rules must be an object"],
  [{ comments: { write: "author" } }, "must have a path such as"],
  [{ "": { role: "admin" } }, "must have a path such as"],
  [{ "/comments/": { write: "author" } }, "must have a path such as"],
  [{ "issues/*/comments/": { write: "author" } }, "must have a path such as"],
  [{ "{sub}/": { write: "author" } }, "must have a path such as"],
  [{ "+presence/": { role: "admin" } }, "must have a path such as"],
  [{ "members/": { role: "writer" } }, "roles alone decide"],
  [{ "spaces/comments/": { write: "author" } }, 'must not start with "spaces/"'],
  [{ "shared/": { role: "admin" } }, 'must not start with "shared/"'],
  [{ "a/": "author" }, 'rules["a/"] must be an object'],
  [{ "a/": {} }, "must be an object with write, role or both"],
  [{ "a/": { read: "author" } }, 'unknown field "read"'],
  [{ "a/": { write: "admin" } }, 'must have "author" as write'],
  [{ "a/": { role: "Admin" } }, "as role"],
  [{ "a/": { write: "author", role: "backend" } }, "cannot have both"],
  [Object.fromEntries(Array.from({ length: 101 }, (_, at) => [`${at}/`, {}])), "at most 100"],
])("refuses a file with a mistake in its rules (%#)", (mistaken, message) => {
  const app = { issuer: "i", audience: "a", keyFile: "k", ...GRANTED, rules: mistaken };
  expect(() => parseAccess(JSON.stringify({ users: {}, issuers: { app } }))).toThrow(message);
});
