import type { WorkerLog, WorkerSite } from "@vclock/toolkit/workers";
import { describe, expect, it } from "vitest";

import { statusOf } from "../../test/support/fixtures.js";
import { printed } from "../../test/support/hints.js";
import { DEFAULT_SERVERS, formatAddress } from "../settings/address.js";
import { FROM_DEFAULT } from "../settings/settings.js";
import { describeReports } from "../status/status.js";
import { DEFAULT_CALL, type WorkerStart } from "../cli/suggestions.js";
import { checkSites } from "./check-site.js";
import { describeWorkers } from "../status/workers.js";

const EU = "eu~aaaaaaaaaaaaaaaa";
const LOG: WorkerLog = { name: "eu", end: 4, lag: 0, silentMs: 10 };

function siteOf(first: number, last: number, more: Partial<WorkerSite> = {}): WorkerSite {
  return { name: "eu", parts: 64, first, last, updates: 0, logs: [LOG], ...more };
}

/**
 * The default list, where workers have these sites; `undefined`: no server runs there. `null`: a
 * worker without a page.
 */
function stateOf(sites: readonly (WorkerSite | null | undefined)[], serversSource = FROM_DEFAULT) {
  const servers = DEFAULT_SERVERS;
  const reports = servers.map(({ name, ...address }, index) => {
    const server = { index, address: formatAddress(address), name, node: undefined };
    const error = {
      message: "localhost refused the connection",
      detail: "connection-refused",
    } as never;
    if (sites[index] === undefined) return { type: "down" as const, server, error };
    const status = statusOf(EU, { [EU]: 4_999 - 1_000 * index }, { name, conflicts: index });
    return { type: "up" as const, server, status };
  });
  const list = { servers, serversSource };
  const told = servers.map((_, index) => sites[index] ?? undefined);
  return { list, state: describeWorkers(describeReports(reports, "vclock"), list, told) };
}

function complaints(...sites: readonly (WorkerSite | null | undefined)[]) {
  const { state, list } = stateOf(sites);
  return checkSites(state, list, DEFAULT_CALL)
    .filter(({ verdict, check }) => verdict !== "ok" && check !== "conflicts")
    .map(({ check, verdict, message, hint }) => ({ check, verdict, message, hint }));
}

describe("workers of a site", () => {
  it("are well if they serve all parts, whatever else the default list has", () => {
    expect(complaints(siteOf(0, 31), siteOf(32, 63))).toEqual([]);
    expect(complaints(siteOf(0, 40), siteOf(20, 63), siteOf(0, 40))).toEqual([]);
    const names = (source?: string) =>
      stateOf([siteOf(0, 31), siteOf(32, 63)], source).state.servers.map(({ name }) => name);
    expect(names()).toEqual(["s1", "s2"]);
    expect(names("--ports")).toEqual(["s1", "s2", "s3"]);
  });

  it("blame a full store, and not the silence that follows from it", () => {
    const warnings = [
      { code: "storage-full", reason: "refusing", message: "it is full", hint: "raise it" },
      { code: "disconnected", message: "NATS does not answer", hint: "check it" },
    ];
    const nats = { addresses: ["a"], logs: [], warnings };
    expect(complaints(siteOf(0, 63, { logs: [{ ...LOG, silentMs: 60_000 }], nats }))).toEqual([
      { check: "logs", verdict: "problem", message: "It is full.", hint: "Raise it." },
    ]);
  });

  it("report a log that waits only if the site that it waits for sends nothing", () => {
    const waitingFor = (site: string, copy?: { silentMs?: number }) => {
      const logs = [LOG, { ...LOG, name: "ap", lag: 20_000, blockedBy: [site] }];
      const nats = {
        addresses: ["a"],
        logs: [{ name: site, replicas: [], ...(copy && { copy }) }],
      };
      const found = complaints(siteOf(0, 63, { logs, nats: { ...nats, warnings: [] } }));
      return found.map(({ verdict, hint }) => (verdict === "problem" ? hint : verdict));
    };
    const retire =
      "The wait ends when us is back. If it is gone for good:  vc site retire us --nats a --site eu";
    for (const copy of [{ silentMs: 9_000 }, {}, undefined])
      expect(waitingFor("us", copy)).toEqual([retire]);
    expect([waitingFor("us", { silentMs: 900 }), waitingFor("eu")]).toEqual([
      ["warning"],
      ["warning"],
    ]);
  });

  it.each([
    ["a free place in the list", [siteOf(0, 31)], "32 to 63", "--worker 2/2"],
    [
      "the first of several gaps",
      [siteOf(0, 15), undefined, siteOf(32, 47)],
      "16 to 31 and 48 to 63",
      "--worker 2/4",
    ],
    ["a taken place", [siteOf(0, 31), siteOf(0, 31)], "32 to 63", "--worker 2/2 --ports 9970"],
    [
      "a place after the list",
      [0, 1, 2].map((i) => siteOf(16 * i, 16 * i + 15)),
      "48 to 63",
      "--worker 4/4",
    ],
  ])("missing parts, %s: the command that serves them", (_what, sites, missing, flags) => {
    const [found, ...others] = complaints(...sites);
    expect(others).toEqual([]);
    expect(found).toMatchObject({ check: "parts", verdict: "problem" });
    expect(found?.message).toContain(`: ${missing}.`);
    expect(found?.message).toMatchSnapshot();
    const [command] = printed(found?.hint)?.split("\n") ?? [];
    expect(command).toBe(`To start one:  vc serve --nats ADDRESS --site eu ${flags}`);
  });

  it("that do not answer may have the missing parts: no other one takes their place", () => {
    const { state, list } = stateOf([siteOf(0, 31)], "--ports");
    const [first, second, ...others] = state.servers;
    const paused = {
      ...second,
      detail: "no-answer" as const,
      reason: "localhost:9980 did not answer within 1000 ms",
    };
    const servers = [first, paused, ...others] as typeof state.servers;
    const found = checkSites({ ...state, servers }, list, DEFAULT_CALL);
    expect(found[0]?.hint).toMatchInlineSnapshot(`"s2 may serve them, but does not answer."`);
  });

  it("that ran on this machine start again as they did, unless they have other parts", () => {
    const { state, list } = stateOf([siteOf(0, 15)]);
    const ran = (place: number) => ({
      name: `s${place}`,
      site: "eu",
      parts: `${place}/4`,
      line: `vc serve --worker ${place}/4 --data old`,
    });
    const hintFor = (...workers: readonly WorkerStart[]) =>
      checkSites(state, list, { ...DEFAULT_CALL, workers })[0]?.hint;
    expect(hintFor(ran(1), ran(2), ran(3))).toMatchInlineSnapshot(`
      "To start them again:  vc serve --worker 2/4 --data old
      In another terminal:  vc serve --worker 3/4 --data old"
    `);
    expect(hintFor({ ...ran(2), parts: "16-20" })).toMatch(/^To start it again: /);
    expect(hintFor({ ...ran(2), parts: "0-15" }, { ...ran(3), site: "us" })).toContain(
      "--site eu --worker 2/4",
    );
  });

  it("that were not asked may serve the missing parts", () => {
    const { state, list } = stateOf([siteOf(0, 31)], "--ports");
    const asked = { ...list, server: list.servers[0] };
    const checks = checkSites(state, asked, DEFAULT_CALL).map(({ check }) => check);
    expect(checks).toEqual(["logs", "conflicts"]);
  });

  it("that use credentials for NATS: so does the command for another one", () => {
    const nats = { addresses: ["nats://n1:4222"], hasCredentials: true, logs: [], warnings: [] };
    expect(complaints(siteOf(0, 31, { nats }))[0]?.hint).toContain(
      "vc serve --nats nats://n1:4222 --nats-creds FILE --site eu --worker 2/2",
    );
  });

  it("tell nothing of their parts without a page", () => {
    expect(complaints(siteOf(0, 31), null)).toMatchObject([{ check: "parts", verdict: "skipped" }]);
    expect(complaints(null)).toMatchObject([{ check: "parts", verdict: "skipped" }]);
    expect(stateOf([null, null]).state.servers).toMatchObject([{ lag: 0 }, { lag: 1 }]);
  });

  it.each([
    [{ silentMs: 20_000 }, "s1 has had no answer from the log of site eu for 20.0 s."],
    [{ lag: 12_000 }, "s1 has still to read 12,000 entries of the log of site eu."],
  ])("with a log that is %j", (more, message) => {
    const logs = [{ ...LOG, ...more }];
    expect(complaints(siteOf(0, 63, { logs }))).toMatchObject([{ check: "logs", message }]);
  });

  it("that lack the log of a third site: the command that copies it, once", () => {
    const logs = [LOG, { ...LOG, name: "us", lacks: ["asia~bbbbbbbbbbbbbbbb"] }];
    const [found, ...others] = complaints(siteOf(0, 31, { logs }), siteOf(32, 63, { logs }));
    expect(others).toEqual([]);
    expect(found).toMatchObject({ check: "logs", verdict: "problem" });
    expect(found?.message).toContain(
      "Updates of site us wait, because they depend on updates of site asia",
    );
    expect(found?.hint).toContain("vc site init --nats ADDRESS --site eu --copy asia\n");
  });

  it("have lost the log: what NATS says of it", () => {
    const lost = { code: "log-unavailable", message: "NATS has lost it", hint: "look there" };
    const nats = { addresses: [], logs: [], warnings: [lost] };
    const logs = [{ ...LOG, silentMs: 20_000 }];
    const [found] = complaints(siteOf(0, 63, { logs, nats }));
    expect(found).toMatchObject({ check: "logs", hint: "NATS has lost it. Look there." });
  });

  it("without NATS: this first, and nothing that follows from it", () => {
    const lost = { code: "disconnected", message: "NATS does not answer", hint: "check it" };
    const nats = { addresses: ["nats://n1:4222"], logs: [], warnings: [lost] };
    const logs = [{ ...LOG, silentMs: 20_000 }];
    const [first, ...others] = complaints(siteOf(0, 15, { logs, nats }), siteOf(16, 31, { logs }));
    expect(first).toMatchObject({ check: "logs", verdict: "problem" });
    expect(first?.message).toMatchInlineSnapshot(
      `"NATS does not answer at nats://n1:4222, so updates fail."`,
    );
    expect(others.map(({ check }) => check)).toEqual(["parts"]);
  });

  it("report overdue snapshots once, and each warning of NATS once", () => {
    const behind = (lag: number) => `the NATS server n2 is down or lacks ${lag} entries of VC_eu`;
    const site = (lag: number, isTrimming: boolean) => {
      const old = { code: "old-snapshots", message: "VC_eu keeps all", hint: "check" };
      const late = { code: "replica-behind", message: behind(lag), hint: "start n2" };
      const nats = { addresses: [], logs: [], warnings: [old, late] };
      return siteOf(0, 63, { retention: { isTrimming }, nats });
    };
    const checks = complaints(site(1, true), site(2, false)).map(({ check }) => check);
    expect(checks).toEqual(["snapshots", "nats"]);
  });

  it("report a worker that has stopped at a gap, and not the silence that follows from it", () => {
    const gaps = ["VC_eu_us no longer has the entries from 3 to 9"];
    const logs = [LOG, { name: "us", end: 2, lag: 0 }];
    expect(complaints(siteOf(0, 63, { gaps, logs }))).toMatchObject([
      { check: "logs", message: `s1 gets no updates of another site: ${gaps[0]}.` },
    ]);
  });

  it("have the conflicts of all parts", () => {
    const { state, list } = stateOf([siteOf(0, 15), siteOf(16, 39), siteOf(40, 63)]);
    expect(checkSites(state, list, DEFAULT_CALL)).toContainEqual(
      expect.objectContaining({ message: "3 keys are in conflict." }),
    );
  });
});
