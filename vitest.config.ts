import { defineConfig } from "vitest/config";

const isLong = process.env["LONG"] !== undefined;

export default defineConfig({
  test: {
    include: ["scripts/**/*.test.ts"],
    exclude: isLong ? [] : ["**/*.long.test.ts"],
    isolate: false,
    testTimeout: isLong ? 90_000 : 30_000,
    setupFiles: ["scripts/vitest/time.ts"],
    reporters: ["default", ["json", { outputFile: "test-results.json" }]],
  },
});
