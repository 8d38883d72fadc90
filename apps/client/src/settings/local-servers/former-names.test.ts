import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterAll, beforeAll, describe, expect, it } from "vitest";

import { hintMatching } from "../../../test/support/hints.js";
import { resolveSettings, type Settings } from "../settings.js";
import { checkNames, rememberNames } from "./former-names.js";

let data: string;
beforeAll(() => {
  data = mkdtempSync(join(tmpdir(), "vc-names-"));
  rememberNames(settings("h:1,h:2,h:3,h:4"));
});
afterAll(() => rmSync(data, { recursive: true }));

const settings = (servers: string): Settings =>
  resolveSettings({ data }, { VC_SERVERS: servers }, "/");
const check = (servers: string, startsAll: boolean) => (): void =>
  checkNames(settings(servers), startsAll, (names) => names);

it.each([
  ["the same list", "h:1,h:2,h:3,h:4", false],
  ["one more, at the end", "h:1,h:2,h:3,h:4,h:5", false],
  ["the last one removed", "h:1,h:2,h:3", true],
  ["one removed, with names", "s1=h:1,s3=h:3,s4=h:4", true],
  ["one moved to a new address", "h:1,h:5,h:3,h:4", false],
  ["other ports for the same folders, all on this machine", "h:5,h:1,h:2,h:3,h:4", true],
])("accepts %s", (_what, servers, startsAll) => {
  expect(check(servers, startsAll)).not.toThrow();
});

it.each([
  ["the second removed", "h:1,h:3,h:4", true, "s1=h:1,s3=h:3,s4=h:4"],
  ["the first removed, on machines of their own", "h:2,h:3,h:4", false, "s2=h:2,s3=h:3,s4=h:4"],
  ["one inserted, on machines of their own", "h:5,h:1,h:2,h:3,h:4", false, "s5=h:5,s1=h:1,"],
])("rejects %s, and gives the names", (_what, servers, startsAll, names) => {
  expect(check(servers, startsAll)).toThrow(
    expect.objectContaining({ code: "VC_CONFIG", hint: hintMatching(names) }),
  );
});

describe("without a list", () => {
  const start = (last: string) => (): void => {
    rememberNames(settings(last));
    checkNames(resolveSettings({ data }, {}, "/"), true, (servers) => `VC_SERVERS=${servers}`);
  };

  it.each([
    ["one was removed", "s1=localhost:1,s3=localhost:3"],
    ["one was replaced", "s1=localhost:1,s3=localhost:3,s4=localhost:4"],
    ["the others are elsewhere", "s1=a.example:1,s2=b.example:1,s3=c.example:1"],
  ])("rejects the default when %s, and gives the list", (_what, last) => {
    const hint = hintMatching(`VC_SERVERS=${last}\n`);
    expect(start(last)).toThrow(expect.objectContaining({ code: "VC_CONFIG", hint }));
  });

  it("accepts the default for the same servers, also on other ports", () => {
    expect(start("localhost:1,localhost:2,localhost:3")).not.toThrow();
  });
});
