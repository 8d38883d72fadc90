import { describe, expect, it } from "vitest";

import {
  checkDevice,
  checkFile,
  checkFolders,
  checkFoundation,
  checkLayers,
  checkVariables,
  exportedNames,
  importsOf,
  isTestFile,
} from "./check-tree.mjs";

const clock = { name: "@vclock/clock", dir: "packages/clock", devDependencies: ["vitest"] };
const sdk = { name: "@vclock/sdk", dir: "packages/sdk", devDependencies: ["@vclock/server"] };

describe("importsOf", () => {
  it("finds every way to import, and no comment", () => {
    const source = [
      'import { a } from "a";',
      'import type { B } from "b";',
      'import "c";',
      'export * from "d";',
      'const e = await import("e");',
      'import {\n  f,\n} from "f";',
      ' * import { g } from "g";',
      '// import "h";',
    ].join("\n");
    expect(importsOf(source)).toEqual(["a", "b", "c", "d", "e", "f"]);
  });
});

it("a test reads only variables that are part of its results' key", () => {
  const source = ["VC_TEST_SEED", "SEED", "UPDATE_WIRE", "PATH"]
    .map((name) => `process.env["${name}"]`)
    .join();
  expect(checkVariables("a.test.ts", source, ["VC_*", "SEED"])).toEqual([]);
  expect(checkVariables("a.test.ts", source, ["VC_*"])).toEqual([
    'a.test.ts: reads SEED; add it to "env" of these tests in turbo.json',
  ]);
  expect(checkVariables("a.test.ts", source, ["VC_TEST", "SEED"])).toHaveLength(1);
});

describe("checkFile", () => {
  it("refuses an import against the arrows", () => {
    expect(
      checkFile("packages/clock/src/a.ts", 'import {} from "@vclock/replica/conformance";', clock),
    ).toEqual(["packages/clock/src/a.ts: @vclock/clock must not import @vclock/replica"]);
  });

  it("lets a test import a devDependency, and nothing else import it", () => {
    const source = 'import {} from "@vclock/server";';
    expect(checkFile("packages/sdk/src/a.test.ts", source, sdk)).toEqual([]);
    expect(checkFile("packages/sdk/src/a.ts", source, sdk)).toHaveLength(1);
  });

  it("refuses a path that leaves the package", () => {
    const source = 'import {} from "../../clock/src/x.js";';
    expect(checkFile("packages/sdk/src/a.test.ts", source, sdk)).toHaveLength(1);
    expect(checkFile("packages/sdk/test/a.test.ts", 'import {} from "../src/x.js";', sdk)).toEqual(
      [],
    );
  });

  it("lets examples import what is published, and nobody import an example", () => {
    const chat = { name: "@vclock/example-chat", dir: "examples/chat", devDependencies: [] };
    const check = (name: string) =>
      checkFile("examples/chat/src/a.ts", `import {} from "${name}";`, chat);
    expect(check("@vclock/clock/causal-buffer")).toEqual([]);
    expect(check("@vclock/cli")).toEqual([]);
    expect(check("@vclock/dashboard")).toHaveLength(1);
    expect(check("@vclock/example-other")).toHaveLength(1);
    expect(check("../../other/src/x.js")).toHaveLength(1);
    const source = 'import {} from "@vclock/example-chat";';
    expect(checkFile("packages/sdk/src/a.test.ts", source, sdk)).toHaveLength(1);
  });

  it("refuses a file of over 600 lines", () => {
    expect(checkFile("packages/clock/src/a.ts", "\n".repeat(600), clock)).toEqual([]);
    expect(checkFile("packages/clock/src/a.ts", "\n".repeat(601), clock)).toHaveLength(1);
  });
});

describe("isTestFile", () => {
  it.each([
    ["packages/a/src/x.test.ts", true],
    ["packages/a/test/helper.ts", true],
    ["packages/a/src/latest.ts", false],
  ])("%s: %s", (file, expected) => expect(isTestFile(file)).toBe(expected));
});

it("a folder has at most 20 source files, apart from tests and commands", () => {
  const files = (folder: string, count: number, ending = "ts") =>
    Array.from({ length: count }, (_, at) => `apps/client/src/${folder}/${at}.${ending}`);
  expect(checkFolders([...files("a", 20), ...files("a", 9, "test.ts")])).toEqual([]);
  expect(checkFolders(files("commands", 21))).toEqual([]);
  expect(checkFolders(files("a", 21))).toHaveLength(1);
});

it("imports go one way between the folders of the SDK", () => {
  const check = (file: string, name: string): string[] =>
    checkLayers(`packages/sdk/src/${file}`, `import type { A } from "${name}";`);
  expect(check("collections/a.ts", "../keys/b.js")).toEqual([]);
  expect(check("a.ts", "./collections/b.js")).toEqual([]);
  expect(check("keys/a.ts", "../collections/b.js")).toEqual([
    "packages/sdk/src/keys/a.ts: keys/ must not import collections/, which is above it",
  ]);
  expect(check("keys/a.ts", "../store.js")).toHaveLength(1);
  expect(check("keys/a.test.ts", "../store.js")).toEqual([]);
  expect(check("time/a.ts", "#platform")).toEqual([]);
  expect(check("transport/a.ts", "#platform")).toHaveLength(1);
  expect(check("new/a.ts", "../api/b.js")).toHaveLength(1);
});

it("lets the layers of a device import only its foundation", () => {
  const check = (name: string) =>
    checkFoundation("packages/local/src/text/a.ts", `import { a } from "${name}";`);
  for (const name of ["./b.js", "../foundation/index.js", "../api.js", "yjs"])
    expect(check(name)).toEqual([]);
  for (const name of ["../sync/engine.js", "../foundation/writer.js", "../local.js"])
    expect(check(name)).toHaveLength(1);
});

it("lets the hooks import every layer, but nothing below the foundation", () => {
  const check = (name: string) =>
    checkFoundation("packages/local/src/react.ts", `import { a } from "${name}";`);
  expect(check("./records/api.js")).toEqual([]);
  expect(check("./files/use-file.js")).toEqual([]);
  expect(check("./device/key-order.js")).toHaveLength(1);
});

it("keeps the rules of records and spaces out of the device", () => {
  const file = "packages/local/src/device/cut/a.ts";
  const model = "export const JOIN = 1;\nexport function memberOf() {}\nexport interface Role {}";
  const names = new Set(exportedNames(model));
  const check = (imported: string, from = file) =>
    checkDevice(from, `import ${imported} from "@vclock/protocol/internal";`, names);
  for (const imported of ["{ JOIN }", "{\n  isWithin,\n  memberOf as who,\n}", "type { Role }"])
    expect(check(imported)).toHaveLength(1);
  expect(check("* as protocol")).toHaveLength(1);
  expect(check("{ isWithin, tagOf as memberOf }")).toEqual([]);
  expect(check("{ JOIN }", "packages/local/src/rules/a.ts")).toEqual([]);
  expect(checkLayers(file, 'import { RULES } from "../../rules/index.js";')).toHaveLength(1);
});

it("imports go one way between the folders of the protocol", () => {
  const check = (name: string) =>
    checkLayers("packages/protocol/src/schema/a.ts", `import { a } from "${name}";`);
  expect(check("../msgpack/b.js")).toEqual([]);
  expect(check("../legacy/b.js")).toHaveLength(1);
});

it("lets the folders of the replica import the files beside them, but no folder above", () => {
  const check = (name: string) =>
    checkLayers("packages/replica/src/values/stamp.ts", `import { a } from "${name}";`);
  expect(check("../errors.js")).toEqual([]);
  expect(check("../state/layout/keyspace.js")).toHaveLength(1);
});
