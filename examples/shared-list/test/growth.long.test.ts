/** The app moves from one server into a site on three NATS servers, which then loses a worker. */
import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

import { partOf } from "@vclock/protocol";
import { type ServerOptions, startServer } from "@vclock/server";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { CLUSTER_SERVERS, NatsCluster, natsVersion } from "@vclock/toolkit/nats";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished, vi } from "vitest";
import { serveSite } from "../demo/site.js";
import { TOKEN, writeAccessFile } from "./support/cluster.js";
import { openDevice } from "./support/device.js";
import {
  add,
  button,
  edit,
  expectStatus,
  expectTitles,
  invite,
  openItem,
  PATIENT,
  redirectSockets,
  signIn,
} from "./support/steps.js";

const VC = join(
  createRequire(import.meta.url).resolve("@vclock/cli/package.json"),
  "../bin/run.js",
);
const SHARES = ["1/3", "2/3", "3/3"];
/** The third worker has the parts from here on, of 64. It has neither user's private keys. */
const LOST_FROM = 42;

async function start() {
  const [port = 0, serverPort = 0] = await freePorts(2);
  const origin = `http://localhost:${port}`;
  const folder = await mkdtemp(join(tmpdir(), "vclock-shared-list-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  vi.stubEnv("NODE_ENV", "production");
  const [site, browser, nats] = await Promise.all([
    serveSite({ host: LOOPBACK, port, origin, serverPort, folder }),
    launch(),
    NatsCluster.start({ count: CLUSTER_SERVERS }),
  ]);
  onTestFinished(
    async () => void (await Promise.all([site.close(), browser.close(), nats.stop()])),
  );
  const accessFile = await writeAccessFile(folder, port);

  async function serve(name: string, more: Partial<ServerOptions> = {}) {
    const [own = 0, httpPort = 0] = await freePorts(2);
    const http = { host: LOOPBACK, port: httpPort };
    const options = {
      accessFile,
      admin: http,
      allowedOrigins: [origin],
      logLevel: "silent",
    } as const;
    const members = [{ name, host: LOOPBACK, port: own }];
    const run = async () => {
      const server = await startServer({
        name,
        members,
        dataDir: join(folder, name),
        ...options,
        ...more,
      });
      onTestFinished(() => server.stop());
      await server.untilServing();
      return server;
    };
    return { server: await run(), http, runAgain: run };
  }

  const old = await serve("s1");
  const uncaught: string[] = [];
  /** A user's page. Its link stands for the address that the app has. */
  async function open(user: string, address?: string) {
    const link = await TcpLink.open(old.http);
    onTestFinished(() => link.close());
    const profile = await browser.newContext({ baseURL: origin, locale: "en-GB" });
    profile.setDefaultTimeout(PATIENT.timeout);
    profile.on("weberror", (error) => uncaught.push(error.error().message));
    profile.on("dialog", (dialog) => dialog.accept());
    await profile.addInitScript(redirectSockets, link.port);
    return Object.assign(await signIn(await profile.newPage(), user, address), { link });
  }

  async function moveIntoSite() {
    const env = { ...process.env, VC_TOKEN: TOKEN, VC_TIMEOUT_MS: "30000" };
    const vc = (command: string, ...flags: string[]) => {
      const words = [
        VC,
        "site",
        command,
        "--nats",
        nats.addresses.join(),
        "--site",
        "eu",
        ...flags,
      ];
      return promisify(execFile)(process.execPath, words, { env, cwd: folder });
    };
    await vc("init", "--replicas", `${CLUSTER_SERVERS}`, "--pattern", "users/*/");
    await vc("move", "--hosts", old.server.address, "--http-ports", `${old.http.port}`, "--yes");
    await old.server.stop();
    const worker = (parts: string, at: number) =>
      serve(`w${at + 1}`, { site: { nats: nats.addresses, name: "eu", parts } });
    return Promise.all(SHARES.map(worker));
  }

  const newDevice = (user: string) => openDevice(origin, user, `ws://${LOOPBACK}:${old.http.port}`);
  return { open, newDevice, moveIntoSite, uncaught };
}

const projectsOf = (page: Page) => page.getByRole("navigation").getByRole("link");

async function show(page: Page, project: string): Promise<void> {
  await projectsOf(page).filter({ hasText: project }).click();
  await page.getByRole("heading", { name: project }).waitFor();
}

it.skipIf(chromiumPath === undefined || natsVersion === undefined)(
  `a team keeps working through a move into a site, and the loss of a worker${skipped}`,
  { timeout: 300_000 },
  async () => {
    const { open, newDevice, moveIntoSite, uncaught } = await start();
    for (const user of ["ann", "bob"]) expect(partOf(`users/${user}/`, 64)).toBeLessThan(LOST_FROM);
    const laptop = await newDevice("ann");
    for (const [name, isLost] of [
      ["Trip", false],
      ["Garden", true],
    ] as const) {
      // A space gets its part by chance.
      let space = await laptop.createProject(name);
      while (partOf(space.prefix, 64) >= LOST_FROM !== isLost) {
        await space.delete();
        space = await laptop.createProject(name);
      }
    }
    await laptop.local.synced();
    await laptop.local.close();
    const ann = await open("ann");
    await show(ann, "Garden");
    await add(ann, "Roses");
    const bob = await open("bob", await invite(ann));
    await expectTitles(bob, ["Roses"]);
    await show(ann, "Trip");
    for (const title of ["Tent", "Maps", "Stove"]) await add(ann, title);
    await bob.goto(await invite(ann));
    await expectTitles(bob, ["Stove", "Maps", "Tent"]);

    bob.link.set("reset");
    bob.link.disconnect();
    await expectStatus(bob, /^Offline/);
    await edit(bob, "Tent", { title: "Large tent" });
    await openItem(bob, "Maps");
    await button(bob, "Delete").click();
    await edit(ann, "Stove", { title: "Gas stove" });
    await expectStatus(ann, "Online");

    const [first, second, third] = await moveIntoSite();
    ann.link.aim(first?.http);
    bob.link.aim(second?.http);
    await add(ann, "Rope");
    await expectStatus(ann, "Online");
    bob.link.set("pass");
    for (const page of [ann, bob]) await expectTitles(page, ["Rope", "Gas stove", "Large tent"]);

    await third?.server.stop();
    await add(bob, "Torch");
    await expectTitles(ann, ["Torch", "Rope", "Gas stove", "Large tent"]);
    const names = async () => (await projectsOf(ann).allInnerTexts()).toSorted();
    await expect.poll(names, PATIENT).toEqual(["Garden (delayed)", "Trip"]);
    await show(ann, "Garden");
    await add(ann, "Tulips");
    await expectStatus(ann, /^Online · \d+ to sync/);

    await third?.runAgain();
    await show(bob, "Garden");
    await expectTitles(bob, ["Tulips", "Roses"]);
    await expect.poll(names, PATIENT).toEqual(["Garden", "Trip"]);
    for (const page of [ann, bob]) {
      await show(page, "Trip");
      await expectStatus(page, "Online");
      expect(await page.locator(".conflicts mark, .notice").allInnerTexts()).toEqual([]);
    }
    expect(uncaught).toEqual([]);
  },
);
