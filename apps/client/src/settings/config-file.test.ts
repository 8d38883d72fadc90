import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, expect, it } from "vitest";

import { readConfigFile } from "./config-file.js";

const dir = mkdtempSync(join(tmpdir(), "vc-config-"));
afterAll(() => rmSync(dir, { recursive: true }));

const TEXT = '{ "cluster": "Zoë", "data": "data" }\n';

function file(name: string, bytes: Uint8Array): string {
  const path = join(dir, name);
  writeFileSync(path, bytes);
  return path;
}

it.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${TEXT}`)],
  ["UTF-16", Buffer.from(`\uFEFF${TEXT}`, "utf16le")],
])("a config file is read that was saved as %s", (name, bytes) => {
  expect(readConfigFile(file(name, bytes))).toEqual({ cluster: "Zoë", data: "data" });
});

it("one in Latin-1 is refused, naming the cause", () => {
  const path = file("latin1.json", Buffer.from(TEXT, "latin1"));
  expect(() => readConfigFile(path)).toThrow(/latin1\.json: Line 1 is not UTF-8.*Zoë/);
});

it.each([
  ['{"token": vc_secret}', /not JSON: \w/],
  ['{"token": "vc_secret" x}', /not JSON: \w/],
  ['{"token": "vc_secret"} "vc_secret"', /not JSON: \w/],
  ['{"cluster": "Zo\xeb", "token": "vc_secret"}', /Line 1 is not UTF-8/],
])("errors quote nothing of a file with a token: %s", (text, message) => {
  const path = file("token.json", Buffer.from(text, "latin1"));
  const read = (): unknown => readConfigFile(path);
  expect(read).toThrow(message);
  expect(read).not.toThrow(/secr/);
});
