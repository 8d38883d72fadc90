import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { fuzz } from "@vclock/toolkit/fuzz";
import { it, onTestFinished } from "vitest";

import { parseAddress } from "./settings/address.js";
import { resolveSettings } from "./settings/settings.js";
import { CliError } from "./cli/errors.js";
import { parseJsonValue } from "./values/value.js";
import { parseDuration } from "./trace/times.js";

const errors = [CliError];

it.each<[string, (text: string) => unknown, ...string[]]>([
  ["an address", (text) => parseAddress(text, 1, "--hosts"), "a=[::1]:9990", "b.c:1"],
  ["a duration", (text) => parseDuration(text, "--ttl"), "1.5 min"],
  [
    "a value",
    (text) => parseJsonValue(text),
    String.raw`{"a":[1000000000000000,"\""],"b":{"$binary":"YQ=="}}`,
    '[{"$bigint":"1"},{"$number":"NaN"}]',
  ],
])("%s survives fuzzing", async (_, parse, ...samples) => {
  await fuzz(parse, { samples, fragments: ['"f{n}":1,'], errors, rounds: 100 });
});

it("a config file survives fuzzing", async () => {
  const dir = mkdtempSync(join(tmpdir(), "vc-fuzz-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const read = (text: string): unknown => {
    writeFileSync(join(dir, "vclock.json"), text, "latin1");
    return resolveSettings({}, {}, dir);
  };
  const servers = ["a=b:1", { name: "c", host: "d", port: 2 }];
  const samples = [JSON.stringify({ servers, server: "c", timeoutMs: 1, tokenFile: "t" })];
  await fuzz(read, { samples, fragments: ['"s{n}=h{n}:1",'], errors, rounds: 100 });
});
