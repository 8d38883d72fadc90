/**
 * The files that only `npm run test:full` runs, because they take too long for CI.
 * They test our tools, play whole guides, or repeat at a large size what other tests cover.
 */
export const FULL_ONLY: readonly string[] = [
  "apps/client/test/next-command.long.test.ts",
  "apps/driver/src/yaml/fuzz.long.test.ts",
  "apps/driver/test/chaos-command.long.test.ts",
  "apps/driver/test/chaos.long.test.ts",
  "apps/driver/test/record.long.test.ts",
  "apps/driver/test/simulate.long.test.ts",
  "apps/site/test/protecting.long.test.ts",
  "apps/site/test/shrink.long.test.ts",
  "bench/test/smoke.long.test.ts",
  "bench/test/systems.long.test.ts",
  "examples/shared-list/test/large.long.test.ts",
  "examples/shared-list/test/picture.long.test.ts",
  "packages/trace/test/html.long.test.ts",
];
