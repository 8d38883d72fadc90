import { randomBytes, createSecretKey } from "node:crypto";
import { copyFile } from "node:fs/promises";
import type { ConnectionOptions } from "node:tls";
import {
  CREDENTIALS_VERSION,
  decodeHelloReply,
  decodeOpening,
  decodeProof,
  encodeCredentials,
  encodeHello,
  encodePeerMessage,
  type Challenge,
  type Refusal,
  type ServerCredentials,
} from "@vclock/protocol";
import { describe, expect, it } from "vitest";
import type { TlsFiles } from "../src/config/options.js";
import type { RunningServer } from "../src/start-server.js";
import { proofOf } from "../src/trust/cluster-secrets.js";
import { TestAuthority } from "./support/certificates.js";
import { defaults, TestClient, valueOf } from "./support/client.js";
import { startMember, TestCluster } from "./support/cluster.js";
import { FakeListener, GREET, hear, say, serverHello } from "./support/fake-peer.js";
import { collectLog } from "./support/log-lines.js";
import { newSecret, Protection, type Mode } from "./support/protection.js";
import { RawConnection } from "./support/raw-connection.js";
import { waitFor } from "./support/wait-for.js";

const MODES: readonly Mode[] = ["TLS", "secret", "TLS and secret"];

async function protectedCluster(mode: Mode) {
  const protection = await Protection.create();
  const cluster = await TestCluster.start(3, { optionsFor: protection.options(mode) });
  const tls = mode === "secret" ? undefined : protection.client;
  return { protection, cluster, tls };
}

function credentials(name: string, dialled: string): ServerCredentials {
  const nonce = randomBytes(32);
  return {
    type: "credentials",
    version: CREDENTIALS_VERSION,
    role: "server",
    name,
    dialled,
    nonce,
  };
}

async function challengeOf(raw: RawConnection): Promise<Challenge> {
  const challenge = decodeProof(await raw.next("a challenge"));
  if (challenge.type !== "challenge") throw new Error(`got a ${challenge.type}`);
  return challenge;
}

/** Plays s1 towards s3, as a server that knows the secret. @returns what it sent */
async function dialWithSecret(port: number, secret: string): Promise<readonly Uint8Array[]> {
  const raw = await RawConnection.to(port);
  const shown = credentials("s1", "s3");
  const first = encodeCredentials(shown);
  raw.send(first);
  const { nonce: acceptorNonce } = await challengeOf(raw);
  const meeting = { cluster: "vclock", dialler: "s1", dialled: "s3", acceptorNonce };
  const proof = proofOf(createSecretKey(secret, "utf8"), "dials", {
    ...meeting,
    diallerNonce: shown.nonce,
  });
  const then = encodeCredentials({ type: "proof", proofs: [proof] });
  raw.send(then, encodeHello(serverHello("s1")));
  expect(decodeHelloReply(await raw.next("a hello")).type).toBe("hello");
  raw.destroy();
  return [first, then, encodeHello(serverHello("s1"))];
}

/** Says hello as s1, and at once sends what only a server may send. */
async function forge(port: number, real: RunningServer, tls?: ConnectionOptions): Promise<Refusal> {
  const raw = await RawConnection.to(port, tls);
  const update = {
    type: "update",
    id: 1,
    key: "forged",
    value: valueOf("v"),
    returnVersions: false,
    ...defaults({}),
  };
  raw.send(
    encodeHello(serverHello("s1")),
    encodePeerMessage({ ...GREET, retired: [real.node] }),
    encodePeerMessage({ type: "forward", forward: 1, request: update } as never),
  );
  const answer = decodeHelloReply(await raw.next("a refusal"));
  await raw.untilClosed();
  if (answer.type !== "refusal") throw new Error("the forged hello was accepted");
  return answer;
}

function peerOf(server: RunningServer, name: string) {
  return server.status().peers.find((peer) => peer.name === name);
}

describe.each(MODES)("servers with %s", (mode) => {
  it("connect, and reject another process that says hello in a server's name", async () => {
    const { protection, cluster, tls } = await protectedCluster(mode);
    const client = await cluster.client("s1", tls);
    expect(await client.update("k", "v")).toMatchObject({ type: "writeReply" });
    const [real, third] = [cluster.server("s1"), cluster.server("s3")];
    const { authority } = protection;
    const shown: (ConnectionOptions | undefined)[] =
      tls === undefined
        ? [undefined]
        : [
            tls,
            { ...tls, ...(await authority.issue("s2", "server")) },
            { ...tls, ...(await authority.issue("s1", "client")) },
            { ...tls, ...(await (await TestAuthority.create()).issue("s1", "server")) },
          ];
    for (const options of shown) {
      expect(await forge(third.port, real, options)).toMatchObject({
        code: "unknown-member",
        message: expect.stringMatching(/^s1 has not (proved|shown)/),
      });
    }
    expect(peerOf(third, "s1")).toMatchObject({ up: true, node: real.node });
    const reader = await cluster.client("s3", tls);
    expect([await reader.texts("k"), await reader.texts("forged")]).toEqual([["v"], []]);
    expect(await client.update("k2", "v")).toMatchObject({ type: "writeReply", unreachable: [] });
  });
});

describe("a proof", () => {
  it("is good for one connection", async () => {
    const { protection, cluster } = await protectedCluster("secret");
    await cluster.stopOne("s1");
    const { port } = cluster.server("s3");
    const [secret = ""] = protection.secrets;
    const sent = await dialWithSecret(port, secret);
    const replayed = await RawConnection.to(port);
    replayed.send(...sent);
    await challengeOf(replayed);
    expect(decodeHelloReply(await replayed.next("a refusal"))).toMatchObject({
      type: "refusal",
      code: "unknown-member",
    });
  });

  it("cannot be relayed to another server, nor sent back", async () => {
    const { cluster } = await protectedCluster("secret");
    await cluster.stopOne("s3");
    const [, , third] = cluster.members;
    const relay = new FakeListener();
    await relay.listen(third?.port ?? 0);
    // s1 and s2 dial s3. The first call may be either's.
    const call = await relay.call(1);
    const shown = decodeOpening(await call.next("credentials"));
    if (shown.type !== "credentials" || shown.role !== "server") throw new Error("no credentials");
    const toSecond = await RawConnection.to(cluster.server("s2").port);
    toSecond.send(encodeCredentials(shown));
    expect(decodeHelloReply(await toSecond.next("a refusal"))).toMatchObject({
      type: "refusal",
      message: "Expected s3 at this address, but s2 answered.",
    });
    // A server that only sends back what it gets proves nothing.
    const dialled = await RawConnection.to(cluster.server("s2").port);
    const own = { ...credentials("s1", "s2"), nonce: shown.nonce };
    dialled.send(encodeCredentials(own));
    const { proofs } = await challengeOf(dialled);
    call.send(encodeCredentials({ type: "challenge", nonce: shown.nonce, proofs }));
    await call.untilClosed();
    dialled.send(encodeCredentials({ type: "proof", proofs }), encodeHello(serverHello("s1")));
    expect(decodeHelloReply(await dialled.next("a refusal")).type).toBe("refusal");
  });

  it("is good for one name", async () => {
    const { protection, cluster } = await protectedCluster("secret");
    const raw = await RawConnection.to(cluster.server("s3").port);
    const shown = credentials("s1", "s3");
    raw.send(encodeCredentials(shown));
    const { nonce: acceptorNonce } = await challengeOf(raw);
    const [secret = ""] = protection.secrets;
    const proof = proofOf(createSecretKey(secret, "utf8"), "dials", {
      cluster: "vclock",
      dialler: "s1",
      dialled: "s3",
      diallerNonce: shown.nonce,
      acceptorNonce,
    });
    raw.send(encodeCredentials({ type: "proof", proofs: [proof] }), encodeHello(serverHello("s2")));
    await raw.untilClosed();
    expect(raw.frames).toEqual([]);
  });
});

describe("a server of the first release", () => {
  it("may dial while unprotected connections are allowed", async () => {
    const { protection, cluster } = await protectedCluster("TLS and secret");
    await cluster.stopOne("s1");
    await cluster.stopOne("s3");
    const { log, lines } = collectLog("s3");
    cluster.options = { ...cluster.options, log, allowUnprotected: true };
    const { port } = await cluster.startOne("s3");
    const raw = await RawConnection.to(port);
    raw.send(encodeHello(serverHello("s1")));
    expect(decodeHelloReply(await raw.next("a hello")).type).toBe("hello");
    expect(await hear(raw)).toMatchObject({ type: "greet" });
    expect(lines.find(({ event }) => event === "peer-unprotected")).toMatchObject({
      peer: "s1",
      reason: "s1 has not proved that it knows the cluster's secret",
    });
    expect(JSON.stringify(lines)).not.toContain(protection.secrets[0]);
  });

  it("is dialled in its own way while unprotected connections are allowed", async () => {
    const { cluster } = await protectedCluster("TLS and secret");
    await cluster.stopOne("s1");
    await cluster.stopOne("s3");
    const old = new FakeListener();
    await old.listen(cluster.members[2]?.port ?? 0);
    cluster.options = { ...cluster.options, allowUnprotected: true };
    const server = await cluster.startOne("s1");
    let answered = 0;
    const connected = await waitFor("a plain hello", async () => {
      const call = old.calls[answered];
      if (call === undefined) return false;
      answered += 1;
      await waitFor("a frame", () => call.closed || call.frames.length > 0);
      const frame = call.frames.shift();
      // What the first release does with a TLS handshake.
      if (frame === undefined) return false;
      if (decodeOpening(frame).type === "hello") return call;
      call.send(
        encodeHello({ type: "refusal", code: "version", message: "Version 2 is not supported." }),
      );
      return false;
    });
    connected.send(encodeHello(serverHello("s3")));
    say(connected, GREET);
    await waitFor("s3 to be up", () => peerOf(server, "s3")?.up);
  });
});

describe("the cluster's secret", () => {
  it("changes without a restart: add the new one at every server, then remove the old", async () => {
    const protection = await Protection.create();
    const { log, lines } = collectLog("all");
    const cluster = await TestCluster.start(3, { optionsFor: protection.options("secret"), log });
    const [old = ""] = protection.secrets;
    const fresh = newSecret();
    const reloads = () => lines.filter(({ event }) => event === "file-reloaded").length;
    await protection.setSecrets([old, fresh]);
    await waitFor("the reload", () => reloads() === 3);
    expect(lines.filter(({ event }) => event === "peer-lost")).toEqual([]);
    await protection.setSecrets([fresh]);
    await waitFor("the reload", () => reloads() === 6);
    await cluster.ready();
    expect(lines.filter(({ event }) => event === "peer-lost")).not.toEqual([]);
    const client = await cluster.client("s1");
    expect(await client.update("k", "v", { consistency: "all" })).toMatchObject({
      type: "writeReply",
    });
    await protection.setSecrets(["short"]);
    await waitFor("the error", () => lines.some(({ event }) => event === "file-not-reloaded"));
    expect(await client.update("k", "w", { consistency: "all" })).toMatchObject({
      type: "writeReply",
    });
    for (const secret of [old, fresh, "short"]) expect(JSON.stringify(lines)).not.toContain(secret);
  });
});

describe("a server's own certificate", () => {
  it("must be for its name, and from the authority, where it proves the name", async () => {
    const [authority, foreign] = [await TestAuthority.create(), await TestAuthority.create()];
    const [tls, other] = [await authority.filesFor("s1"), await authority.filesFor("s2")];
    const strange = await foreign.filesFor("s1");
    const start = (files: TlsFiles, more = {}) => startMember("s1", { tls: files, ...more });
    await expect(start(other)).rejects.toThrow(
      /tls.cert is not a certificate for the server s1, but for DNS:s2/,
    );
    const mixed = start({ ...strange, ca: authority.path("ca.crt") });
    await expect(mixed).rejects.toThrow("tls.cert is not signed by an authority in tls.ca");
    const { secretFile } = await Protection.create();
    await start(other, { clusterSecretFile: secretFile });

    const { log, lines } = collectLog("s1");
    const { port } = await start(tls, { log });
    const put = async (files: TlsFiles) => {
      await copyFile(files.key, tls.key);
      await copyFile(files.cert, tls.cert);
    };
    for (const [files, reason] of [
      [other, "not a certificate for the server s1"],
      [strange, "not signed by"],
    ] as const) {
      await put(files);
      const isTold = (line: Record<string, unknown>) =>
        line["event"] === "file-not-reloaded" && String(line["reason"]).includes(reason);
      await waitFor("the error", () => lines.some(isTold));
      const client = await TestClient.to(port, "vclock", { ca: authority.ca });
      expect(client.hello.name).toBe("s1");
    }
  });
});

describe("a running cluster without protection", () => {
  it("becomes a protected one, server by server, while a client writes", async () => {
    const protection = await Protection.create();
    const cluster = await TestCluster.start(3, { onDisk: true });
    const names = cluster.members.map(({ name }) => name);
    const over = new AbortController();
    const written: string[] = [];
    const write = async (key: string): Promise<boolean> => {
      for (const name of names) {
        for (const tls of [undefined, protection.client]) {
          try {
            const client = await cluster.client(name, tls);
            const reply = await client.update(key, "v", { timeoutMs: 1_000 });
            client.close();
            if (reply.type === "writeReply") return true;
          } catch {
            // The next server, or the other protocol.
          }
        }
      }
      return false;
    };
    const writing = (async () => {
      while (!over.signal.aborted) {
        const key = `k${written.length}`;
        await waitFor(`a write of ${key}`, () => write(key), 3_000);
        written.push(key);
      }
    })();
    const optionsFor = protection.options("TLS and secret");
    for (const allowUnprotected of [true, false]) {
      cluster.options = { optionsFor, allowUnprotected };
      for (const name of names) {
        await cluster.stopOne(name);
        await cluster.startOne(name);
        await cluster.ready();
      }
    }
    over.abort();
    await writing;
    const reader = await cluster.client("s2", protection.client);
    for (const key of written) expect(await reader.texts(key)).toEqual(["v"]);
    expect(written.length).toBeGreaterThan(10);
    await expect(cluster.client("s2")).rejects.toThrow("requires TLS");
  });
});
