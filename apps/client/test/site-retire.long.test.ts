/**
 * Three sites, each with its own NATS, protected as the manual says. One of them is lost.
 *
 * @see SPEC.md S-17
 */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { connectSite, type Site } from "@vclock/nats";
import { type Client, connect } from "@vclock/sdk";
import { type RunningServer, startServer } from "@vclock/server";
import { isNatsFrom, NatsCluster } from "@vclock/toolkit/nats";
import { freePorts } from "@vclock/toolkit/ports";
import { describe, expect, it, onTestFinished } from "vitest";

import { runCommand, runJson } from "./support/in-process.js";
import { OPERATOR, spaceOf, Team } from "./support/team.js";

const ROOT = join(import.meta.dirname, "../../..");
const guide = await readFile(join(ROOT, "docs/operate/sites.md"), "utf8");
const ACCOUNT = (/^system_account:[^`]*/m.exec(guide)?.[0] ?? "")
  .replace("{ nkey: PUBLIC_KEY", "{ user: leaf, password: leaf }, { user: vc, password: vc")
  .replace('"vc.>",', '"vc.>", "$JS.*.API.>",');
const PATIENT = { timeout: 60_000, interval: 200 };
const SPACE = spaceOf("ann", "plans");

/** A site with its NATS, and one worker. */
class Region {
  worker!: RunningServer;

  private constructor(
    readonly name: string,
    readonly nats: NatsCluster,
    readonly team: Team,
  ) {}

  static async start(name: string, team: Team, hub?: Region): Promise<Region> {
    const url = `nats-leaf://leaf:leaf@${hub?.nats.leafLink.address}`;
    const apart = { deny_imports: "$O.vc-parts.>", deny_exports: "$O.vc-parts.>" };
    const leafnodes = { remotes: [{ url, account: "VCLOCK", ...apart }], reconnect: 1 };
    const settings = hub === undefined ? {} : { leafnodes };
    const nats = await NatsCluster.start({ domain: name, text: ACCOUNT, settings });
    onTestFinished(() => nats.stop());
    const region = new Region(name, nats, team);
    await region.init();
    return region;
  }

  get #credentialsFile(): string {
    return join(this.team.dir, "nats-login");
  }

  get flags(): string[] {
    const nats = ["--nats", `nats://${this.nats.addresses[0]}`];
    return [...nats, "--nats-creds", this.#credentialsFile, "--site", this.name];
  }

  async init(...copies: Region[]): Promise<void> {
    await writeFile(this.#credentialsFile, "vc:vc");
    const copy = copies.flatMap(({ name }) => ["--copy", `${name}@${name}`]);
    const { code, stderr } = await runCommand([
      "site init",
      ...this.flags,
      "--parts",
      "4",
      ...copy,
    ]);
    expect(code, stderr).toBe(0);
  }

  async serve(snapshotMs?: number): Promise<void> {
    const [port = 0] = await freePorts(1);
    const { name, team, nats } = this;
    const worker = await startServer({
      name: "s1",
      members: [{ name: "s1", host: "127.0.0.1", port }],
      admin: { port: 0 },
      dataDir: join(team.dir, name),
      accessFile: team.accessFile,
      logLevel: "silent",
      site: { nats: nats.addresses, name, credentialsFile: this.#credentialsFile, snapshotMs },
    });
    onTestFinished(() => worker.stop());
    this.worker = worker;
    await worker.untilServing();
  }

  async restart(snapshotMs?: number): Promise<void> {
    await this.worker.stop();
    await this.serve(snapshotMs);
  }

  /** The team, signed in at this site. */
  get users(): Team {
    this.team.servers = [this.worker.address];
    return this.team;
  }

  async operator(): Promise<Client> {
    const client = await connect({ servers: [this.worker.address], token: OPERATOR });
    onTestFinished(() => client.close());
    return client;
  }

  async ask<T>(question: (site: Site) => Promise<T>): Promise<T> {
    const to = { servers: this.nats.addresses, credentialsFile: this.#credentialsFile };
    const site = await connectSite({ ...to, site: this.name });
    try {
      return await question(site);
    } finally {
      await site.close();
    }
  }

  /** The first entry that is left in the copy of another site's log, and the last. */
  async copyOf(other: string): Promise<{ first: number; last: number } | undefined> {
    const { logs } = await this.ask((site) => site.health());
    return logs.find(({ name }) => name === other);
  }

  async problems(): Promise<{ message: string; hint: string }[]> {
    const { address, adminPort } = this.worker;
    const flags = ["--http-ports", `${adminPort}`, "--data", join(this.team.dir, "none")];
    const env = { VC_SERVERS: address, VC_TOKEN: OPERATOR };
    const { document } = await runJson(["doctor", ...flags], env);
    return document.findings.filter(({ verdict }: { verdict: string }) => verdict === "problem");
  }

  async metrics(): Promise<string> {
    const headers = { authorization: `Bearer ${OPERATOR}` };
    return (await fetch(`http://127.0.0.1:${this.worker.adminPort}/metrics`, { headers })).text();
  }
}

/**
 * Ann removes Bob at `us`, and deletes a key. Only `eu` copies that before `us` is lost. Then Ann
 * writes a secret at `eu`.
 *
 * @param beforeLoss runs while `ap` is cut off
 */
async function loseUs(beforeLoss?: (eu: Region, us: Region) => Promise<void>) {
  const team = new Team();
  const eu = await Region.start("eu", team);
  const us = await Region.start("us", team, eu);
  const ap = await Region.start("ap", team, eu);
  const all = [eu, us, ap];
  for (const region of all) await region.init(...all.filter((other) => other !== region));
  await Promise.all(all.map((region) => region.serve()));
  await us.users.set("ann", { [`${SPACE}members/app:bob`]: "reader", [`${SPACE}draft`]: "old" });
  await expect.poll(() => ap.users.read("bob", `${SPACE}draft`), PATIENT).toEqual(["old"]);

  await ap.nats.kill();
  await us.users.set("ann", { [`${SPACE}members/app:bob`]: "none" });
  await us.users.as("ann", (ann) => ann.delete(`${SPACE}draft`));
  await expect.poll(() => eu.users.read("ann", `${SPACE}draft`), PATIENT).toEqual([]);
  await beforeLoss?.(eu, us);
  const [atUs, atEu] = [(await us.operator()).session(), (await eu.operator()).session()];
  await us.nats.kill();
  await eu.users.set("ann", { [`${SPACE}secret`]: "new" });
  await atEu.read(`${SPACE}secret`);
  await ap.nats.start();
  return { eu, us, ap, atUs, atEu };
}

/** Lets `eu` save snapshots until its copy of the log of `us` starts after the removal. */
async function trimRemoval(eu: Region, us: Region): Promise<void> {
  const removal = (await eu.copyOf("us"))?.last ?? 0;
  await us.users.set("operator", { one: "1", two: "2" });
  await eu.restart(300);
  await expect.poll(async () => (await eu.copyOf("us"))?.first, PATIENT).toBeGreaterThan(removal);
  await eu.restart();
}

async function expectNoLeak(ap: Region): Promise<void> {
  await expect
    .poll(() => ap.users.read("ann", `${SPACE}secret`).catch(String), PATIENT)
    .toEqual(["new"]);
  expect(await ap.users.read("bob", `${SPACE}secret`)).toBe("removed");
  expect(await ap.users.read("ann", `${SPACE}draft`)).toEqual([]);
}

describe.skipIf(!isNatsFrom(12))("when one of three sites is lost", { timeout: 180_000 }, () => {
  it("vc doctor names the command that ends the wait, and a removed member stays out", async () => {
    const { eu, us, ap, atUs, atEu } = await loseUs();
    // A worker that keeps running can take half a minute to ask NATS again.
    await ap.restart();
    await expect
      .poll(() => ap.problems(), PATIENT)
      .toEqual([
        expect.objectContaining({
          message:
            "Site ap applies no updates of site eu, because they depend on updates of site us, which sends nothing.",
          hint: expect.stringContaining("vc site retire us --nats "),
        }),
      ]);
    expect(await ap.users.read("ann", `${SPACE}secret`)).toEqual([]);
    const metrics = await ap.metrics();
    expect(metrics).toMatch(/^vclock_log_blocked\{site="eu",by_site="us".*\} 1$/m);
    expect(metrics.match(/^vclock_part_served\{site="ap",part="\d".*\} 1$/gm)).toHaveLength(4);
    const alerts = await readFile(join(ROOT, "deploy/prometheus/alerts.yml"), "utf8");
    const asked = alerts.slice(alerts.indexOf("- name: vclock-site")).match(/\bvclock_[a-z_]+/g);
    expect(asked?.filter((name) => !metrics.includes(`# TYPE ${name} `))).toEqual([]);

    const retired = await runCommand(["site retire", "us", ...ap.flags]);
    expect(retired.stdout.replaceAll(/\d+/g, "N")).toMatchInlineSnapshot(`
      "retired site us: its log ends with entry N
        ap lacked N entries
        eu had all of it
      "
    `);
    await expectNoLeak(ap);
    const atAp = await ap.operator();
    const secret = await atAp.session(atEu.toToken()).read(`${SPACE}secret`);
    expect(secret.versions).toMatchObject([{ value: "new" }]);
    await expect.poll(() => ap.problems(), PATIENT).toEqual([]);
    expect(await ap.metrics()).not.toMatch(/^vclock_log_blocked/m);

    // The site returns. What it accepts from now on reaches no other.
    await us.nats.start();
    await expect.poll(() => atUs.update("late", 1).then(() => true, String), PATIENT).toBe(true);
    const late = () => atAp.session(atUs.toToken()).read("late", { timeoutMs: 1_000 });
    await expect.poll(() => late().catch(({ code }) => code), PATIENT).toBe("VC_LOST");
    await us.restart();
    await expect
      .poll(async () => (await us.problems()).map(({ message }) => message).join(), PATIENT)
      .toContain("Site eu has retired site us");
    expect(await eu.users.read("operator", "late")).toEqual([]);
  });

  it("entries that the survivors have trimmed come from their snapshots", async () => {
    const { eu, ap } = await loseUs(trimRemoval);
    const newest = async () => (await eu.ask((site) => site.snapshots.list()))[0]?.savedMs ?? 0;
    const savedMs = await newest();
    const { document } = await runJson(["site retire", "us", ...ap.flags]);
    expect(document.retired[0].survivors[0]).toMatchObject({ site: "ap", needsSnapshots: true });
    await expectNoLeak(ap);
    // An older snapshot of eu would be of no use if ap had trimmed its own log further.
    await expect.poll(newest, PATIENT).toBeGreaterThan(savedMs);
  });
});
