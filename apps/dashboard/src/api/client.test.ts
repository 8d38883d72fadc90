/** What the dashboard makes of the responses of a proxy, which are not the server's documents. */
import { afterEach, expect, it, vi } from "vitest";
import { exportKeys } from "../keys/list/export.js";
import { add, remove } from "./client.js";

afterEach(() => void vi.unstubAllGlobals());

function respond(...responses: readonly Response[]) {
  const fetch = vi.fn<typeof globalThis.fetch>();
  for (const response of responses) fetch.mockResolvedValueOnce(response);
  vi.stubGlobal("fetch", fetch);
  return fetch;
}

const fromProxy = (status: number) => new Response("<h1>Proxy</h1>", { status });

it.each([
  [502, "unknown"],
  [504, "unknown"],
  [413, undefined],
])("after status %i, a write is applied: %s", async (status, applied) => {
  respond(fromProxy(status));
  await expect(remove({ key: "k", context: "none" })).rejects.toMatchObject({ applied });
});

it("repeats an increment with the same id", async () => {
  const fetch = respond(fromProxy(502), Response.json({ dot: "s1:1" }));
  expect(await add("k", 1)).toEqual({ dot: "s1:1" });
  const [first, second] = fetch.mock.calls.map(([, init]) => init?.headers);
  expect(second).toEqual(first);
});

const line = (event: object) => `${JSON.stringify({ token: "t", ...event })}\n`;
const CHANGED = line({ type: "changed", key: "k", versions: [{ type: "text/plain", value: "v" }] });

it.each([
  ["is cut off", new Response(CHANGED), /incomplete/],
  ["reaches no server", fromProxy(503), /does not answer/],
])("an export fails that %s", async (_, response, message) => {
  respond(Response.json({ key: "all", versions: [], context: "c" }), response);
  await expect(exportKeys("", new AbortController().signal, () => {})).rejects.toThrow(message);
});
