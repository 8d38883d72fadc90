/** `vc` with a NATS server that has its own authority, and asks for client certificates. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { createAuthority, issueCertificate } from "@vclock/toolkit/certificates";
import { isNatsFrom, NatsCluster, natsVersion, skipped } from "@vclock/toolkit/nats";
import { expect, it, onTestFinished, vi } from "vitest";

import { Commands } from "./support/cluster.js";
import { runCommand } from "./support/in-process.js";
import { freePorts, Serving } from "./support/processes.js";

it.skipIf(natsVersion === undefined)(
  `flags, variables and the config file name the certificates for NATS, and a worker without an HTTP port shows its site${skipped}`,
  async () => {
    const dir = await mkdtemp(join(tmpdir(), "vclock-nats-tls-"));
    onTestFinished(() => rm(dir, { recursive: true }));
    const path = (name: string) => join(dir, name);
    const authority = await createAuthority("nats", 1);
    await writeFile(path("ca.crt"), authority.cert);
    for (const role of ["server", "client"] as const) {
      const subject = { name: role, role, hosts: ["localhost"], days: 1 };
      const { cert, key } = await issueCertificate(authority, subject);
      await writeFile(path(`${role}.crt`), cert);
      await writeFile(path(`${role}.key`), key);
    }
    const [ca, cert, key] = [path("ca.crt"), path("client.crt"), path("client.key")];
    const tls = { cert_file: path("server.crt"), key_file: path("server.key"), ca_file: ca };
    const nats = await NatsCluster.start({
      settings: { tls: { ...tls, verify: true, timeout: 60 } },
    });
    onTestFinished(() => nats.stop());
    const address = `tls://${nats.addresses[0]?.replace("127.0.0.1", "localhost")}`;
    const flags = ["--nats", address, "--site", "eu"];
    const init = (more: string[], env = {}) => runCommand(["site init", ...flags, ...more], env);

    expect(await init([])).toMatchObject({
      code: 5,
      stderr: expect.stringContaining("certificate"),
    });
    expect(await init(["--nats-ca", ca])).toMatchObject({ code: 5 });
    expect((await init(["--nats-ca", path("none.crt")])).stderr).toContain("none.crt");
    expect((await init(["--nats-cert", cert])).stderr).toContain("--nats-cert and --nats-key");
    const created = await init(["--nats-ca", ca, "--nats-cert", cert, "--nats-key", key]);
    const note = isNatsFrom(10) ? "Cannot check" : "has no stamps";
    expect(created).toMatchObject({ code: 0, stderr: expect.stringContaining(note) });
    const env = { VC_NATS_CA: ca, VC_NATS_CERT: cert, VC_NATS_KEY: key };
    expect(await init([], env)).toMatchObject({ code: 0 });

    const config = { natsCa: "ca.crt", natsCert: "client.crt", natsKey: "client.key" };
    await writeFile(path("vclock.json"), JSON.stringify(config));
    expect(await init(["--config", path("vclock.json")])).toMatchObject({ code: 0 });
    const ports = await freePorts(1);
    const worker = new Serving(...flags, "--config", path("vclock.json"), "--ports", ...ports);
    onTestFinished(async () => void (await worker.stop()));
    await worker.event("ready");
    const commands = new Commands(ports);
    const [status] = (await commands.json("status")).document.servers;
    expect(status.site).toMatchObject({ name: "eu", first: 0, last: 63 });
    await vi.waitFor(async () => {
      expect(
        (await commands.json("doctor", "--admin-ports", "none")).document.findings,
      ).toContainEqual(
        expect.objectContaining({
          verdict: isNatsFrom(10) ? "skipped" : "warning",
          message: expect.stringContaining(isNatsFrom(10) ? "sync_interval" : "has no stamps"),
        }),
      );
    }, 60_000);
  },
  120_000,
);
