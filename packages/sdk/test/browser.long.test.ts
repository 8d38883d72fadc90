/** The bundled SDK in Chromium. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { chromiumPath, launch, skipped } from "@vclock/toolkit/browser";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { bundleFor } from "./support/bundle.js";
import { startHttp } from "./support/setup.js";

describe.skipIf(chromiumPath === undefined)(`in Chromium${skipped}`, () => {
  let profile: BrowserContext;
  let code = "";
  let origin = "";
  const app = createServer(({ url }, response) => {
    if (url === "/sdk.js") response.setHeader("content-type", "text/javascript").end(code);
    else response.setHeader("content-type", "text/html").end("<title>app</title>");
  });

  beforeAll(async () => {
    code = await bundleFor(["browser"], "*");
    await once(app.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(app.address() as AddressInfo).port}`;
    profile = await (await launch()).newContext();
  }, 120_000);
  afterAll(async () => {
    await profile?.browser()?.close();
    app.close();
  });

  /**
   * Runs the body of a function in a tab. It is text, because the test's compiler would rewrite its
   * import.
   */
  const run = (tab: Page, body: string): Promise<unknown> =>
    tab.evaluate(`(async () => {
      const sdk = await import("/sdk.js");
      const open = (servers, more) => sdk.connect({ servers, timeoutMs: 60000, connectTimeoutMs: 60000, ...more });
      ${body}
    })()`);

  async function openTab(): Promise<Page> {
    const tab = await profile.newPage();
    await tab.goto(origin);
    return tab;
  }

  it("seven tabs watch, and an eighth writes", async () => {
    const url = `ws://127.0.0.1:${await startHttp({ allowedOrigins: [origin] })}`;
    const tabs = await Promise.all(Array.from({ length: 7 }, openTab));
    const watch = `const changes = (await open("${url}")).changes("todo/", { since: "beginning" });
      globalThis.seen = changes.next().then(({ value }) => value.versions[0].value);`;
    for (const tab of tabs) await run(tab, watch);
    await run(await openTab(), `await (await open("${url}")).update("todo/1", "milk");`);
    for (const tab of tabs) expect(await run(tab, "return seen;")).toBe("milk");
  }, 180_000);

  it("has conflicts, resolvers, counters and long values", async () => {
    const url = `ws://127.0.0.1:${await startHttp({ allowedOrigins: [origin] })}`;
    const body = `const client = await open("${url}");
      for (const tags of [[{ a: 1 }], [{ a: 1 }, "b"]]) await client.update("tags", tags, { context: "none" });
      const conflict = await client.get("tags").catch((error) => error.code);
      await client.update("tags", ({ value }) => [...value, "c"], { resolver: sdk.union });
      await Promise.all([1, 2, 3].map((amount) => client.counter("n").add(amount)));
      const long = new Uint8Array(1e6).fill(7);
      await Promise.all([..."abcdefgh"].map((key) => client.update(key, long)));
      const result = [conflict, await client.get("tags"), await client.get("n"), (await client.get("h")).length];
      await client.close();
      return result;`;
    const expected = ["VC_CONFLICT", [{ a: 1 }, "b", "c"], 6, 1e6];
    expect(await run(await openTab(), body)).toEqual(expected);
  }, 120_000);

  it("explains an origin that is not allowed, and options that need Node", async () => {
    const at = `127.0.0.1:${await startHttp()}`;
    const tab = await openTab();
    const failure = (call: string, field: string) =>
      run(tab, `return ${call}.catch((error) => error.${field});`);
    expect(await failure(`open("ws://${at}")`, "hint")).toContain("--allow-origin");
    for (const call of [`open("${at}")`, "open()", `open("wss://${at}", { tls: { ca: "pem" } })`])
      expect(await failure(call, "code"), call).toBe("VC_INVALID_OPTION");
  }, 120_000);
});
