/** An access file that the server cannot reload, so that bans in it have no effect. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { TestAccess } from "./support/access.js";
import { alone } from "./support/http.js";
import { metric } from "./support/metrics.js";
import { waitFor } from "./support/wait-for.js";

it.each([
  ["invalid", (path: string) => writeFile(path, "{")],
  ["unreadable", (path: string) => rm(path)],
])("shows in the metrics while it is %s", async (_, damage) => {
  const { path } = await TestAccess.of({ anonymous: { monitor: true } });
  const valid = await readFile(path);
  const server = await alone({ accessFile: path });
  const stale = () => metric(server, "vclock_access_file_stale");
  expect(await stale()).toBe(0);
  await damage(path);
  await waitFor("the failed reload", async () => (await stale()) === 1);
  await writeFile(path, valid);
  await waitFor("the repair", async () => (await stale()) === 0);
});
