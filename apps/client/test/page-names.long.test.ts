/**
 * The page of servers whose names are long and differ in one character, as in Kubernetes.
 */
import { chromiumPath, skipped } from "@vclock/toolkit/browser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

import { Commands } from "./support/cluster.js";
import { says, TestPage } from "./support/page.js";
import { freePorts, Serving } from "./support/processes.js";

const NAMES = [0, 1, 2].map((i) => `vclock-${i}.vclock-headless.production.svc`);
const KEY = "config/europe/west/service-1/mode";

describe.skipIf(chromiumPath === undefined)(`long names on the page${skipped}`, () => {
  let serving: Serving;
  let shared: TestPage;

  beforeAll(async () => {
    const ports = await freePorts(6);
    const hosts = NAMES.map((name, i) => `${name}=localhost:${ports[i]}`);
    serving = new Serving("--playground", "--hosts", ...hosts, "--admin-ports", ...ports.slice(3));
    await serving.event("ready");
    shared = await TestPage.open(`http://localhost:${ports[3]}/`);
    await new Commands(ports.slice(0, 3)).vc("update", KEY, "fast", "--consistency", "all");
  }, 120_000);
  afterAll(async () => {
    await shared?.close();
    await serving?.stop();
  });

  it("are shortened, and still differ", async () => {
    // Only this key's events: a time is shown for the first event of each second, which could be a
    // connection's.
    const page = await shared.look(`trace/${encodeURIComponent(KEY)}`);
    const lanes = page.locator(".lanes .server");
    await expect
      .poll(() => lanes.allTextContents())
      .toEqual(["vclock-0…", "vclock-1…", "vclock-2…"]);
    await says(page.locator(".event.accepted"), /update config\/…1\/mode \d\d:\d\d:\d\d/);
    await shared.look("cluster");
    await says(page.locator(".clocks thead"), /at vclock-0….*at vclock-1….*at vclock-2…/);
    await page.getByRole("columnheader", { name: `at ${NAMES[2]}` }).waitFor();
  }, 60_000);

  it.each(["cluster", "trace", "playground"])(
    "fit into the view %s at 320 pixels",
    async (view) => {
      const page = await shared.look(view, { width: 320 });
      await page.locator(".card:visible").first().waitFor();
      const tooWide = "document.documentElement.scrollWidth - innerWidth";
      await expect.poll(() => page.evaluate(tooWide)).toBeLessThanOrEqual(0);
    },
  );
});
