/**
 * Updates over HTTP whose outcome the client cannot know, with servers in processes of their own.
 */
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { freshDir, localMembers } from "./support/cluster.js";
import { LoggingProcess } from "./support/process.js";
import { waitFor } from "./support/wait-for.js";

async function startThree() {
  const members = await localMembers(3);
  const dir = await freshDir();
  const start = async (name: string) => {
    const dataDir = join(dir, name);
    const process = new LoggingProcess({ name, members, dataDir, admin: { port: 0 } });
    onTestFinished(async () => void (await process.kill()));
    const { adminPort } = await process.untilListening();
    const url = `http://127.0.0.1:${adminPort}/v1`;
    return { name, process, url };
  };
  const servers = await Promise.all(members.map(({ name }) => start(name)));
  await waitFor("all to serve", async () => {
    const states = await Promise.all(servers.map(({ url }) => json(`${url}/status`)));
    return states.every(({ phase, peers }) => phase === "serving" && peers.every((p: any) => p.up));
  });
  return { servers, start };
}

const json = async (url: string): Promise<any> => (await fetch(url)).json();
const put = (url: string, body: string) => fetch(url, { method: "PUT", body });

it("an update that only one server received in time may have been applied", async () => {
  const { servers } = await startThree();
  const [s1, ...others] = servers;
  await Promise.all(others.map(({ process }) => process.pause()));
  const answer = await put(`${s1!.url}/keys/k?timeoutMs=300`, "v");
  expect(answer.status).toBe(503);
  expect(answer.headers.get("content-type")).toBe("application/problem+json");
  expect(await answer.json()).toMatchObject({ code: "unavailable", applied: "unknown" });
  for (const { process } of others) process.resume();
  // It was, and spreads.
  for (const { url } of others) {
    await waitFor("the value", async () => (await (await fetch(`${url}/keys/k`)).text()) === "v");
  }
});

it("an update at a server that is killed has no answer, and is there whole or not at all", async () => {
  const { servers, start } = await startThree();
  const [s1, ...others] = servers;
  await Promise.all(others.map(({ process }) => process.pause()));
  const long = "x".repeat(500_000);
  const answer = put(`${s1!.url}/keys/k`, long).catch((error: Error) => error.message);
  await waitFor("the update", async () => (await json(`${s1!.url}/status`)).waitingRequests > 0);
  await s1!.process.kill();
  expect(await answer).toBe("fetch failed");
  for (const { process } of others) process.resume();
  const again = await start(s1!.name);
  const found = await waitFor("an answer", async () => {
    const response = await fetch(`${again.url}/keys/k?consistency=all`);
    return response.status < 500 && (await response.text());
  });
  expect([long, expect.stringContaining('"absent"')]).toContainEqual(found);
});
