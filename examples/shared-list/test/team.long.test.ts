/** A team in Chromium, on three servers, through a partition and a restore. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { axe, chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import type { Page } from "playwright-core";
import { expect, it, onTestFinished, vi } from "vitest";
import { serveSite } from "../demo/site.js";
import { startCluster } from "./support/cluster.js";
import { openDevice } from "./support/device.js";
import {
  add,
  button,
  createProject,
  enter,
  expectStatus,
  expectTitles,
  invite,
  noteOf,
  openItem,
  PATIENT,
  redirectSockets,
  signIn,
  titlesOf,
} from "./support/steps.js";

async function start() {
  const [port = 0, serverPort = 0] = await freePorts(2);
  const origin = `http://localhost:${port}`;
  const folder = await mkdtemp(join(tmpdir(), "vclock-shared-list-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  vi.stubEnv("NODE_ENV", "production");
  const site = await serveSite({ host: LOOPBACK, port, origin, serverPort, folder });
  onTestFinished(() => site.close());
  const cluster = await startCluster(folder, port);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const uncaught: string[] = [];
  /** A user's page, which reaches only one server at a time. */
  async function open(user: string, server: number, address?: string) {
    const link = await TcpLink.open(cluster.httpAddresses[server]);
    onTestFinished(() => link.close());
    const profile = await browser.newContext({ baseURL: origin, locale: "en-GB" });
    profile.setDefaultTimeout(PATIENT.timeout);
    profile.on("weberror", (error) => uncaught.push(error.error().message));
    profile.on("dialog", (dialog) => dialog.accept());
    await profile.addInitScript(redirectSockets, link.port);
    const page = await signIn(await profile.newPage(), user, address);
    const moveTo = (other: number): void => {
      link.aim(cluster.httpAddresses[other]);
      link.disconnect();
    };
    return Object.assign(page, { moveTo });
  }
  const { host, port: httpPort } = cluster.httpAddresses[0] ?? {};
  /** A request of a user who bypasses the app. */
  async function request(user: string, key: string, init: RequestInit = {}): Promise<Response> {
    const token = await (await fetch(`${origin}/demo/token/${user}`)).text();
    const url = `http://${host}:${httpPort}/v1/keys/${encodeURIComponent(key)}`;
    return fetch(url, { ...init, headers: { authorization: `Bearer ${token}` } });
  }
  const newDevice = (user: string) => openDevice(origin, user, `ws://${host}:${httpPort}`);
  return { cluster, open, request, newDevice, uncaught };
}

const commentsOf = (page: Page) =>
  page.getByRole("region", { name: "Comments" }).getByRole("article");
const expectComments = (page: Page, texts: readonly string[]) =>
  expect.poll(() => commentsOf(page).locator("p").allInnerTexts(), PATIENT).toEqual(texts);
const expectHere = (page: Page, names: readonly string[]) =>
  expect
    .poll(() => page.locator(".here").allInnerTexts(), PATIENT)
    .toEqual(names.length === 0 ? [] : [`Here now: ${names.join(", ")}`]);
const expectMembers = (page: Page, names: readonly string[]) =>
  expect
    .poll(() => page.getByRole("dialog").locator("li b").allInnerTexts(), PATIENT)
    .toEqual(names);

it.skipIf(chromiumPath === undefined)(
  `Ann hands a project to Bob and leaves, and neither a partition nor a restore undoes a removal${skipped}`,
  async () => {
    const { cluster, open, request, newDevice, uncaught } = await start();
    const ann = await open("ann", 0);
    await createProject(ann, "Launch");
    await add(ann, "Plan");
    const bob = await open("bob", 1, await invite(ann, "Writer"));
    const cleo = await open("cleo", 2, await invite(ann, "Reader"));

    // Everybody sees who is there, and a reader sees Bob's cursor in the note.
    await expectHere(ann, ["bob", "cleo"]);
    await expectHere(cleo, ["ann", "bob"]);
    await noteOf(bob).pressSequentially("Agenda");
    await noteOf(cleo)
      .locator(".cm-ySelectionInfo", { hasText: "bob" })
      .waitFor({ state: "attached" });

    // Only its author can edit a comment.
    for (const page of [ann, bob, cleo]) await openItem(page, "Plan");
    await enter(ann, "New comment", "By Friday?");
    await expectComments(cleo, ["ann By Friday?"]);
    await enter(cleo, "New comment", "Yes");
    await button(commentsOf(ann), "Edit").click();
    await enter(ann, "Your comment", "By Monday?");
    const comments = ["ann By Monday?", "cleo Yes"];
    for (const page of [ann, bob, cleo]) await expectComments(page, comments);
    expect(await commentsOf(bob).getByRole("button").count()).toBe(0);
    expect(await axe(ann)).toEqual([]);
    const space = decodeURI(new URL(ann.url()).hash.slice(1));
    const { local } = await newDevice("bob");
    await expect.poll(() => local.prefixes.get(space), PATIENT).toBe("current");
    const keys: string[] = [];
    for await (const { key } of local.entries(`${space}comments/`)) keys.push(key);
    const annsText = keys.find((key) => key.endsWith("~demo:ann}/text")) ?? "";
    await local.close();
    const forged = await request("bob", annsText, {
      method: "PUT",
      body: "Never",
    });
    expect(forged.status).toBe(403);
    expect(await forged.text()).toContain("comments/");
    for (const page of [ann, bob, cleo]) await button(page, "Close").click();
    await cluster.backUp();

    // A majority confirms Cleo's removal while her server is cut off. Bob then writes to that one.
    await cluster.cutOffLast();
    bob.moveTo(2);
    await button(ann, "Share").click();
    await ann.getByLabel("Remove cleo").click();
    await expectMembers(ann, ["ann", "bob"]);
    await add(bob, "Secret");
    await expectStatus(bob, /to sync$/);
    await expect.poll(() => bob.locator("output").getAttribute("title"), PATIENT).toContain("s3");
    expect(await titlesOf(cleo)).toEqual(["Plan"]);
    await cluster.heal();
    await expectTitles(ann, ["Secret", "Plan"]);
    await cleo.getByText("You no longer have access to ann’s project").waitFor();

    await ann.getByLabel("Role of bob").selectOption("Hand over");
    await button(ann, "Leave project").click();
    await ann.getByText("No projects yet").waitFor();
    await expectStatus(ann, "Online");
    await expectHere(bob, []);
    await button(bob, "Share").click();
    await expectMembers(bob, ["bob"]);

    // The backup has Ann as the owner, Cleo as a reader, and Bob as a writer.
    await bob.context().setOffline(true);
    await cluster.restore();
    for (const user of ["ann", "cleo"])
      expect((await request(user, `${space}members/demo:bob`)).status).toBe(403);
    await bob.context().setOffline(false);
    await bob.getByText("The server was restored from a backup.").waitFor();
    await expectStatus(bob, "Online");
    await expectMembers(bob, ["bob"]);
    await button(bob, "Delete project").waitFor();
    await button(bob, "Close").click();
    const dan = await open("dan", 1, await invite(bob));
    await expectTitles(dan, ["Secret", "Plan"]);
    await expectHere(dan, ["bob"]);
    await openItem(dan, "Plan");
    await expectComments(dan, comments);
    for (const page of [ann, bob]) expect(await page.getByRole("alert").count()).toBe(0);
    expect(uncaught).toEqual([]);
  },
  600_000,
);

it.skipIf(chromiumPath === undefined)(
  `a member that a restore has forgotten returns with their items when an admin confirms them${skipped}`,
  async () => {
    const { cluster, open, uncaught } = await start();
    const ann = await open("ann", 0);
    await createProject(ann, "Launch");
    const link = await invite(ann);
    await cluster.backUp();
    const bob = await open("bob", 1, link);
    await add(bob, "Plan");
    await expectTitles(ann, ["Plan"]);

    await cluster.restore([]);
    await ann.getByText("bob had the role writer").waitFor();
    await bob.getByText("You no longer have access").waitFor();
    await button(ann, "Confirm").click();
    await expectTitles(bob, ["Plan"]);
    await expectTitles(ann, ["Plan"]);
    await ann.getByRole("alert").waitFor({ state: "detached" });
    expect(uncaught).toEqual([]);
  },
  600_000,
);
