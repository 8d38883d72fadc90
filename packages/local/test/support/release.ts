/** The bundles of earlier releases, in Node. */
import { createRequire } from "node:module";
import { onTestFinished, vi } from "vitest";
import type * as files from "../../src/files.js";
import type * as index from "../../src/index.js";
import type * as records from "../../src/records.js";
import type * as spaces from "../../src/spaces.js";
import type * as text from "../../src/yjs.js";

/** These are today's types, so they also have members that the release lacks. */
export type Release = typeof index & typeof records & typeof text & typeof files & typeof spaces;

/**
 * Call it in a test. The bundle is for browsers, so it needs the `ws://` address of an HTTP port.
 */
export async function loadRelease(
  name: "403efd15" | "c9607f31" | "456d6ca8" | "05a0193e" = "c9607f31",
): Promise<Release> {
  // Node 20 has no WebSocket, so this borrows the SDK's.
  const ofSdk = createRequire(new URL("../../../sdk/package.json", import.meta.url));
  vi.stubGlobal("WebSocket", ofSdk("ws"));
  onTestFinished(() => void vi.unstubAllGlobals());
  const bundle = new URL(`../../testdata/bundle-${name}.min.js`, import.meta.url);
  return (await import(bundle.href)) as Release;
}
