/**
 * express-session in two processes, each connected to another server. They run the built adapter.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { connect } from "@vclock/sdk";
import { startServer } from "@vclock/server";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { afterAll, expect, it, onTestFinished } from "vitest";

const ports = await freePorts(2);
const members = ports.map((port, at) => ({ name: `s${at + 1}`, host: LOOPBACK, port }));
const addresses = ports.map((port) => `${LOOPBACK}:${port}`);
const servers = await Promise.all(
  members.map(({ name }) =>
    startServer({ name, members, admin: null, dataDir: null, logLevel: "silent" }),
  ),
);
const client = await connect({ servers: addresses });

afterAll(async () => {
  await client.close();
  await Promise.all(servers.map((server) => server.stop()));
});

/** @returns its URL */
async function startApp(keyvPackage: string, server: string): Promise<string> {
  const args = [join(import.meta.dirname, "support/app.mjs"), keyvPackage, server];
  const app = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void app.kill());
  return `http://${LOOPBACK}:${String(await once(app.stdout, "data")).trim()}`;
}

it.each(["keyv", "keyv6"])("parallel requests log no user out, with %s", async (keyvPackage) => {
  const apps = await Promise.all(addresses.map((server) => startApp(keyvPackage, server)));
  const logIn = async (user: string): Promise<(url: string) => Promise<string>> => {
    const login = await fetch(`${apps[0]}/login/${user}`);
    await login.text();
    const headers = { cookie: login.headers.get("set-cookie")?.split(";")[0] ?? "" };
    return async (url) => {
      const response = await fetch(url, { headers });
      return `${response.status} ${await response.text()}`;
    };
  };
  const users = await Promise.all(Array.from({ length: 20 }, (_, at) => logIn(`user${at}`)));

  // Whether two requests overlap is chance, so they repeat until some did.
  let round = 0;
  do {
    round += 1;
    const visits = users.flatMap((ask) =>
      apps.map((app, at) => ask(`${app}/visit/${round}.${at}`)),
    );
    await Promise.all(visits);
  } while ((await client.keys(`${keyvPackage}:`, { conflictsOnly: true }).next()).done);

  for (const [at, ask] of users.entries()) {
    const [first, second] = await Promise.all(apps.map((app) => ask(`${app}/show`)));
    expect(first).toMatch(`200 user${at} at ${round}.`);
    expect(second).toBe(first);
    await ask(`${apps[0]}/logout`);
    expect(await ask(`${apps[1]}/show`)).toBe("401 ");
  }
});
