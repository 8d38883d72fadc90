import { resolve } from "node:path";

import { expect, it } from "vitest";

import { COMMANDS } from "../index.js";
import { advice, hintText, vc, vcForKey } from "./hint.js";
import {
  callOf,
  commandLine,
  DEFAULT_CALL,
  inAnyFolder,
  TAKEN_OVER,
  takes,
  variablesElsewhere,
} from "./suggestions.js";

it("a command line can be typed as it stands, whatever the key", () => {
  expect(commandLine(DEFAULT_CALL, "read", ["color"])).toBe("vc read color");
  expect(commandLine(DEFAULT_CALL, "read", ["it's"])).toBe(`vc read 'it'\\''s'`);
});

it("names the cluster as this call did, and npx where npm started it", () => {
  const argv = ["color", "--ports", "1", "2", "--json", "--cluster=a b", "--config", "f", "x"];
  const call = callOf(argv, { npm_lifecycle_event: "npx" });
  const flags = "--ports 1 2 '--cluster=a b' --config f";
  expect(commandLine(call, "read", ["color"])).toBe(`npx vc read color ${flags}`);
  expect(commandLine(call, "resolve", ["-x"], ["--keep", "1"])).toBe(
    `npx vc resolve --keep 1 ${flags} -- -x`,
  );
});

it("does not look behind a double dash", () => {
  expect(callOf(["--", "--ports", "1"], {})).toEqual(DEFAULT_CALL);
});

it("takes each flag over to the commands that have it, and to no others", () => {
  const argv = ["--server=2", "--consistency", "one", "--data", "d", "--admin-ports", "1", "2"];
  const call = callOf(argv, {});
  expect(commandLine(call, "resolve", ["k"])).toBe("vc resolve k --server=2 --consistency one");
  expect(commandLine(call, "status")).toBe("vc status");
  expect(commandLine(call, "serve")).toBe("vc serve --data d --admin-ports 1 2");
  // A command with no flag but --json has nothing to do with a cluster, and is not suggested.
  const all = Object.keys(COMMANDS).filter((each) =>
    Object.keys(COMMANDS[each]?.flags ?? {}).some((flag) => flag !== "json"),
  );
  for (const name of TAKEN_OVER) {
    for (const command of all.filter((each) => takes(each, name))) {
      expect(Object.keys(COMMANDS[command]?.flags ?? {}), command).toContain(name);
    }
  }
});

it("names the variables that say which cluster, where they may be missing", () => {
  const call = callOf([], { VC_SERVERS: "a=h:1,b=h:2", VC_SERVER: "a" });
  expect(variablesElsewhere(call)).toBe("export VC_SERVERS=a=h:1,b=h:2");
  expect(variablesElsewhere(DEFAULT_CALL)).toBeUndefined();
});

it("suggests commands for the access file with the file, and without the cluster", () => {
  const call = callOf(["ci", "--access-file", "a.json", "--ports", "1"], {});
  expect(hintText(advice`Try:  ${vc("access add", "ci", "--all")}`, call)).toBe(
    "Try:  vc access add ci --all --access-file a.json",
  );
});

it("completes a command for a key, without the level that may have failed", () => {
  const call = callOf(["k", "--consistency", "all", "--ports", "1"], {});
  expect(hintText(advice`Read:  ${vcForKey("read")}`, call, { key: "my key" })).toBe(
    "Read:  vc read 'my key' --ports 1",
  );
});

it("suggests commands for other folders, without the token", () => {
  const argv = [
    "--tls-ca",
    "ca.crt",
    "--config=a=b.json",
    "--tls-cert",
    "{name}.crt",
    "--ports",
    "1",
  ];
  expect(inAnyFolder(argv)).toEqual([
    "--tls-ca",
    resolve("ca.crt"),
    `--config=${resolve("a=b.json")}`,
    "--tls-cert",
    resolve("{name}.crt"),
    "--ports",
    "1",
  ]);
  const env = { VC_TLS_CA: "system", VC_TOKEN_FILE: "t", VC_TOKEN: "vc_1", VC_ACCESS_FILE: "a" };
  const call = callOf([], env);
  expect(variablesElsewhere(call)).toBe(`export VC_TLS_CA=system VC_TOKEN_FILE=${resolve("t")}`);
  expect(call.env).toContain(`VC_ACCESS_FILE=${resolve("a")}`);
});

it("leaves backticks in the text of a hint alone", () => {
  const hint = advice`There is no user ${"`vc serve`"}. Try:  ${vc("status")}`;
  expect(hintText(hint, callOf(["--ports", "1"], {}))).toBe(
    "There is no user `vc serve`. Try:  vc status --ports 1",
  );
});
