import type { ViteUserConfig } from "vitest/config";

import { packageTests } from "./config.js";

/** The tests of an example. They use the built packages, as a user's program does. */
export function exampleTests(dir: string): ViteUserConfig {
  const {
    resolve: _resolve,
    ssr: _ssr,
    ...config
  } = packageTests(dir, {
    server: { deps: { external: [/\/(?:packages|apps)\/[^/]+\/dist\//] } },
    // Some have only long tests.
    passWithNoTests: true,
    // Most of them start programs, on a machine that may be busy.
    testTimeout: 120_000,
  });
  return config;
}
