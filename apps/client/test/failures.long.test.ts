/**
 * A cluster that loses servers and gets them back, and what `vc doctor` says about it.
 */
import { createServer, type Server } from "node:net";

import { afterAll, beforeAll, expect, it } from "vitest";

import { OwnCluster } from "./support/cluster.js";
import { type Serving, until } from "./support/processes.js";

interface Findings {
  readonly ok: boolean;
  readonly totals: Readonly<Record<string, number>>;
  readonly findings: readonly Readonly<Record<string, string>>[];
}

let cluster: OwnCluster;
beforeAll(async () => {
  cluster = await OwnCluster.start();
});
afterAll(() => cluster.stop());

async function doctor(
  flags: readonly string[] = [],
  adminPorts = cluster.adminPorts,
): Promise<Findings & { readonly code: unknown }> {
  const all = ["--data", cluster.dir, "--admin-ports", ...adminPorts, ...flags];
  const { code, document } = await cluster.json("doctor", ...all);
  return { code, ...(document as Findings) };
}

/** Warnings and problems, except those of the machine that runs the tests. */
function complaints({ findings }: Findings): readonly (readonly unknown[])[] {
  return findings
    .filter(({ verdict }) => verdict === "warning" || verdict === "problem")
    .filter(({ section }) => section !== "machine")
    .map(({ check, server, verdict }) => [check, server, verdict]);
}

it("doctor finds no problem while all servers are well", async () => {
  await cluster.vc("update", "a", "1", "--consistency", "all");
  const examined = await doctor();
  expect(complaints(examined)).toEqual([]);
  expect(examined).toMatchObject({ code: 0, ok: true });
  const passed = examined.findings.filter(({ verdict }) => verdict === "ok");
  for (const check of ["server", "page", "server-clock"]) {
    const servers = passed.filter((finding) => finding["check"] === check);
    expect(servers.map(({ server }) => server)).toEqual(["s1", "s2", "s3"]);
  }
  for (const check of ["quorum", "members", "links", "lag", "conflicts", "ids"]) {
    expect(passed).toContainEqual(expect.objectContaining({ section: "cluster", check }));
  }
  const { code, stdout, stderr } = await cluster.vc("doctor", "--admin-ports", "none");
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(stdout).toMatch(/^This machine\n {2}ok {7}Node \d+/);
  expect(stdout).toContain(`\nServers\n  ok       s1 is ready at localhost:${cluster.ports[0]}:`);
  expect(stdout).toContain("\nCluster\n  ok       3 of 3 servers are ready; a quorum needs 2\n");
});

it("doctor finds another cluster, and pages of other servers", async () => {
  const other = await doctor(["--cluster", "shop"]);
  expect(other.code).toBe(1);
  expect(other.findings).toContainEqual(
    expect.objectContaining({
      server: "s1",
      verdict: "problem",
      message: expect.stringContaining('cluster is "vclock", not "shop".'),
      hint: expect.stringContaining("--cluster"),
    }),
  );
  const [first = "", ...rest] = cluster.adminPorts;
  const pages = await doctor([], [...rest, first]);
  expect(complaints(pages)).toEqual([
    ["page", "s1", "warning"],
    ["page", "s2", "warning"],
    ["page", "s3", "warning"],
  ]);
  expect(pages).toMatchObject({ code: 0, ok: true, totals: { problem: 0 } });
  const strict = await doctor(["--strict"], [...rest, first]);
  expect(strict).toMatchObject({ code: 1, ok: false });
});

it("one server is killed: the others continue, and doctor says how to start it", async () => {
  const [serving] = cluster.serving as [Serving];
  process.kill(await serving.pid("s3"), "SIGKILL");
  const exit = { signal: "SIGKILL", expected: false };
  expect(await serving.event("exited", "s3")).toMatchObject(exit);
  expect((await cluster.vc("update", "b", "2")).code).toBe(0);
  const status = await cluster.json("status");
  expect(status.code).toBe(0);
  expect(status.document.servers[2]).toMatchObject({ name: "s3", up: false });
  const read = await cluster.vc("read", "b", "--server", "s3");
  expect(read).toMatchObject({ code: 5, stderr: expect.stringContaining("vc serve --only s3") });

  const free = await doctor();
  expect(free.code).toBe(1);
  expect(complaints(free)).toEqual([["server", "s3", "problem"]]);
  expect(free.findings).toContainEqual(
    expect.objectContaining({
      message: `does not answer: nothing listens at localhost:${cluster.ports[2]}.`,
      hint: expect.stringContaining(`vc serve --only s3 --data ${cluster.dir}`),
    }),
  );
  const mailServer = await listen(Number(cluster.ports[2]));
  try {
    expect((await doctor()).findings).toContainEqual(
      expect.objectContaining({
        server: "s3",
        verdict: "problem",
        message: expect.stringMatching(/^does not answer, but a program uses its port: /),
        hint: expect.stringContaining(`lsof -i :${cluster.ports[2]}`),
      }),
    );
  } finally {
    mailServer.close();
  }
});

/** A program that is not a vclock server. */
async function listen(port: number): Promise<Server> {
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.end("220 mail.example ESMTP\r\n");
  });
  await new Promise<void>((resolve) => server.listen(port, "localhost", resolve));
  return server;
}

it("a server that starts again catches up", async () => {
  await cluster.serve("s3");
  await until(async () => {
    const { document } = await cluster.json("status");
    return document.servers.every(
      (server: { up: boolean; lag: number }) => server.up && server.lag === 0,
    );
  });
  const read = await cluster.json("read", "b", "--server", "s3", "--consistency", "one");
  expect(read.document).toMatchObject({ server: "s3", values: ["2"] });
});

it("without a majority, an update says how far it got, and one server still reads", async () => {
  const [first, second] = cluster.serving as [Serving, Serving];
  process.kill(await first.pid("s2"), "SIGKILL");
  process.kill(await second.pid("s3"), "SIGKILL");
  await Promise.all([first.event("exited", "s2"), second.ended]);
  const update = await cluster.json("update", "a", "lonely", "--timeout", "500");
  expect(update.code).toBe(5);
  expect(update.document.error).toMatchObject({
    code: "VC_UNAVAILABLE",
    message: expect.stringMatching(/Nothing was changed|may still reach/),
  });
  const read = await cluster.json("read", "a", "--consistency", "one");
  expect(read).toMatchObject({ code: 0, document: { values: ["1"] } });
  // When its last server has ended, vc serve ends as well.
  process.kill(await first.pid("s1"), "SIGKILL");
  expect(await first.ended).toMatchObject({ code: 1 });
});

it("acknowledged updates survive when all servers are killed", async () => {
  await cluster.serve();
  expect(await cluster.json("read", "b")).toMatchObject({ code: 0, document: { values: ["2"] } });
});
