import { expect, it } from "vitest";

import { exportedNames, reasonToLeaveOut } from "./public-tests.mjs";

const exported = exportedNames("export function connect(): void;\nclass Pool {\n}");
const exists = (path: string): boolean => path === "sdk/src/pool.ts";

it.each([
  ["src", '{\n  connect as open,\n  type Pool,\n} from "./pool.js"', undefined],
  ["src", '{ start } from "../test/support.js"', undefined],
  ["src", '{ connect, Pool } from "./pool.js"', "unit tests of internals"],
  ["test", '{ Pool } from "../src/pool.js"', undefined],
  ["test", '{ Pool } from "../src/gone.js"', "they import an internal module that is gone"],
  // It fails, as it must if an entry point was removed.
  ["test", '{ connect } from "../src/gone.js"', undefined],
])("a test in %s that imports %j", (folder, imported, reason) => {
  const path = `sdk/${folder}/a.test.ts`;
  expect(reasonToLeaveOut(path, `import ${imported};`, exported, exists)).toBe(reason);
});
