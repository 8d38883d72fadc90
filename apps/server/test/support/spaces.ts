/** A space with a member of each role, at a server or a worker. */
import { createHash } from "node:crypto";
import { packValue, type ReadReply, unpackValue, ValueTag } from "@vclock/protocol";
import type { IssuerEntry } from "../../src/access/access-list.js";
import type { ServerOptions } from "../../src/config/options.js";
import { defaults, TestClient } from "./client.js";
import { OURS } from "./http.js";
import { TestIssuer } from "./issuer.js";
import { Host } from "./transports.js";

export const PATIENT = { timeout: 30_000 };
export const OWN = { write: ["users/{sub}/"], watch: ["users/{sub}/"], spaces: "spaces/" };
/** In the order of their rights. Each is also the subject of a user. */
export const PEOPLE = ["stranger", "none", "reader", "writer", "admin", "owner"] as const;
export type Person = (typeof PEOPLE)[number];

export const spaceOf = (id: string) => `spaces/{app:owner/${id}}/`;
export const SPACE = spaceOf("a");
export const invitation = (secret: string) =>
  `${SPACE}invitations/${createHash("sha256").update(secret).digest("hex")}`;
export const query = encodeURIComponent;

export const encodeText = (text: string) => ({ tag: ValueTag.msgpack, bytes: packValue(text) });

export const ask = (client: TestClient, request: Parameters<TestClient["post"]>[0]) =>
  client.reply(
    client.post({ ...defaults({}), returnVersions: false, ...request }),
    PATIENT.timeout,
  );
export const set = (client: TestClient, key: string, text: string, more = {}) =>
  ask(client, { type: "update", key, value: encodeText(text), ...more });
export const texts = async (client: TestClient, key: string) =>
  ((await client.read(key)) as ReadReply).versions.map(({ value }) => unpackValue(value.bytes));

export async function start(
  kind: "server" | "worker",
  more: Partial<ServerOptions> = {},
  ofIssuer: Partial<IssuerEntry> = {},
) {
  const issuer = await TestIssuer.start();
  const host = await Host.start(kind, {}, more, { app: issuer.entry({ ...OWN, ...ofIssuer }) });
  for (const role of PEOPLE.slice(1, -1)) await set(host.root, `${SPACE}members/app:${role}`, role);
  await set(host.root, `${SPACE}k`, "v");
  const socket = (sub: string) => TestClient.withToken(host.server.port, issuer.token(sub));
  const get = (sub: string, path: string) =>
    fetch(`http://127.0.0.1:${host.server.adminPort}${path}`, {
      headers: { ...OURS, authorization: `Bearer ${issuer.token(sub)}` },
    });
  return { host, issuer, socket, get };
}
