/** SPEC.md R-18: an administrator names the author and the time of a write. Nobody else can. */
import type { Stamp } from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import type { UserEntry } from "../src/access/access-list.js";
import { valueOf } from "./support/client.js";
import { TestIssuer } from "./support/issuer.js";
import { collectLog } from "./support/log-lines.js";
import { encodeText, OWN, SPACE } from "./support/spaces.js";
import { ALL, type Caller, FAR, FRAMED, Host, STAMPING_HOSTS } from "./support/transports.js";

const WRITTEN_AT = "2020-02-03T04:05:06.007Z";
const BY_ANN: Stamp = { writtenAtMs: Date.parse(WRITTEN_AT), user: "app:ann" };
const USERS = {
  operator: { ...ALL, administer: true },
  narrow: { write: ["own/"], administer: true },
  backend: ALL,
  anonymous: { read: [""] },
};

async function start(kind: "server" | "worker", users: Record<string, UserEntry> = USERS) {
  const issuer = await TestIssuer.start();
  const { log, lines } = collectLog("s1");
  const issuers = { app: issuer.entry({ ...OWN, storageBytes: 1_024 }) };
  const host = await Host.start(kind, users, { log }, issuers);
  const read = async (key: string): Promise<unknown> => {
    const url = `http://127.0.0.1:${host.server.adminPort}/v1/keys/${encodeURIComponent(key)}`;
    const { ok, headers } = await fetch(url);
    return ok ? [headers.get("vclock-user"), headers.get("vclock-written-at")] : "absent";
  };
  const logged = (event: string) => lines.filter((line) => line["event"] === event);
  return { host, issuer, read, logged };
}

function write(caller: Caller, key: string, value = valueOf("v")): Promise<string> {
  return caller.ask({ type: "update", key, value, stamps: [BY_ANN] });
}

it("an end user cannot name an author, even with the permissions of anonymous", async () => {
  const anonymous = { read: [""], administer: true };
  const { host, issuer, read } = await start("server", { anonymous });
  for (const transport of FRAMED) {
    const owner = await host.withToken(issuer.token("owner"), transport);
    expect(await write(owner, `${SPACE}k`)).toBe("not-allowed");
    expect(await owner.update(`${SPACE}own`)).toBe("ok");
  }
  expect(await read(`${SPACE}k`)).toBe("absent");
});

describe.each(STAMPING_HOSTS)("at a %s", (kind) => {
  it("only an administrator who may write the key can name an author", async () => {
    const { host, read, logged } = await start(kind);
    const key = `${FAR}k`;
    for (const transport of FRAMED) {
      expect(await write(await host.as("backend", transport), key)).toBe("not-allowed");
      expect(await write(await host.as("narrow", transport), key)).toBe("not-allowed");
    }
    // HTTP has no such field.
    const overHttp = await host.as("backend", "/v1");
    const operations = [{ method: "PUT", key, value: "v", stamps: [BY_ANN] }];
    const body = JSON.stringify({ operations, atomic: true });
    expect(await overHttp.fetch("/v1/batch", { method: "POST", body })).toBe("bad-request");
    expect(await read(key)).toBe("absent");
    expect(logged("named-authors")).toEqual([]);

    for (const transport of FRAMED) {
      expect(await write(await host.as("operator", transport), key + transport)).toBe("ok");
      expect(await read(key + transport)).toEqual(["app:ann", WRITTEN_AT]);
    }
    expect(logged("named-authors")).toMatchObject([{ user: "operator", authors: ["app:ann"] }]);
  });

  it("the author is charged, but neither a quota nor a ban stops the write", async () => {
    const { host, issuer, logged } = await start(kind);
    const operator = await host.as("operator", "socket");
    const ann = await host.withToken(issuer.token("ann"), "socket");
    const key = "users/ann/{k}";
    expect(await ann.update(`${key}small`)).toBe("ok");
    expect(await write(operator, `${key}large`, valueOf("x".repeat(5_000)))).toBe("ok");
    expect(await ann.update(`${key}more`)).toBe("store-full");

    await host.ban("app:ann");
    expect(await write(operator, `${SPACE}members/app:bob`, encodeText("reader"))).toBe("ok");
    expect(logged("membership")).toMatchObject([
      { user: "operator", author: "app:ann", member: "app:bob" },
    ]);
  });
});
