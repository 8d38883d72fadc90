import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { afterEach, beforeEach, describe, expect, it } from "vitest";

import { fileOf } from "./security.js";
import { resolveSettings, type ClusterFlags } from "./settings.js";

let dir: string;
beforeEach(() => {
  dir = realpathSync(mkdtempSync(join(tmpdir(), "vc-settings-")));
});
afterEach(() => rmSync(dir, { recursive: true }));

function addresses(flags: ClusterFlags, env: Record<string, string> = {}): string[] {
  return resolveSettings(flags, env, dir).servers.map(
    ({ name, host, port }) => `${name}=${host}:${port}`,
  );
}

function writeConfig(path: string, content: unknown): void {
  mkdirSync(join(dir, path, ".."), { recursive: true });
  writeFileSync(join(dir, path), JSON.stringify(content));
}

describe("which servers", () => {
  it("are three on this machine by default", () => {
    expect(addresses({})).toEqual(["s1=localhost:9990", "s2=localhost:9980", "s3=localhost:9999"]);
  });

  it.each([
    [{ hosts: ["a", "b"], ports: ["1", "2"] }, ["s1=a:1", "s2=b:2"]],
    [{ ports: ["1", "2"] }, ["s1=localhost:1", "s2=localhost:2"]],
    [{ hosts: ["a"], ports: ["1", "2"] }, ["s1=a:1", "s2=a:2"]],
    [{ hosts: ["a", "b"], ports: ["9"] }, ["s1=a:9", "s2=b:9"]],
    [{ hosts: ["a:1", "[::1]:2", "x=b:3"] }, ["s1=a:1", "s2=::1:2", "x=b:3"]],
    [{ hosts: ["[::1]"], ports: ["5"] }, ["s1=::1:5"]],
  ])("%j", (flags, expected) => {
    expect(addresses(flags)).toEqual(expected);
  });

  it("may end like a line of a Windows file, and so may other variables", () => {
    const env = { VC_SERVERS: "e:1\r", VC_CONSISTENCY: "all\r", VC_CLUSTER: "shop\r" };
    expect(addresses({}, env)).toEqual(["s1=e:1"]);
    expect(addresses({ ports: ["1\r"] })).toEqual(["s1=localhost:1"]);
    const settings = { consistency: "all", cluster: "shop" };
    expect(resolveSettings({}, env, dir)).toMatchObject(settings);
  });

  it("come from flags before the environment before a file before the default, each setting by itself", () => {
    writeConfig("vclock.json", {
      cluster: "file",
      servers: ["f:1"],
      timeoutMs: 7,
      consistency: "all",
    });
    const env = { VC_SERVERS: "e:1, e:2", VC_CLUSTER: "env" };
    expect(addresses({})).toEqual(["s1=f:1"]);
    expect(addresses({}, env)).toEqual(["s1=e:1", "s2=e:2"]);
    expect(addresses({ ports: ["4"] }, env)).toEqual(["s1=localhost:4"]);
    expect(resolveSettings({ cluster: "flag" }, env, dir)).toMatchObject({
      cluster: "flag",
      serversSource: "VC_SERVERS",
      timeoutMs: 7,
      consistency: "all",
    });
  });

  it.each(["vclock.json", ".config/vclock.json", "../vclock.json", "../.config/vclock.json"])(
    "are found in %s",
    (path) => {
      const below = join(dir, "below");
      mkdirSync(below);
      writeConfig(path.replace("..", "."), { servers: [{ name: "x", host: "h", port: 3 }] });
      expect(resolveSettings({}, {}, below).servers).toEqual([{ name: "x", host: "h", port: 3 }]);
    },
  );

  it("come from the file that --config or VC_CONFIG names", () => {
    writeConfig("other.json", { servers: ["o:1"] });
    const path = join(dir, "other.json");
    expect(addresses({ config: path })).toEqual(["s1=o:1"]);
    expect(addresses({}, { VC_CONFIG: path })).toEqual(["s1=o:1"]);
  });
});

describe("which server to use", () => {
  it.each([
    ["2", 9980],
    ["s3", 9999],
  ])("--server %s", (server, port) => {
    expect(resolveSettings({ server }, {}, dir).server?.port).toBe(port);
  });

  it("is left open without --server", () => {
    expect(resolveSettings({}, {}, dir).server).toBeUndefined();
  });
});

describe("the files of a protected cluster", () => {
  const securityWith = (flags: ClusterFlags, env: Record<string, string> = {}) =>
    resolveSettings(flags, env, dir).security;

  it("are relative to the config file, or to the current folder", () => {
    const names = {
      tlsCert: "certs/{name}.crt",
      tlsKey: "certs/{name}.key",
      tlsCa: "certs/ca.crt",
    };
    writeConfig("vclock.json", { ...names, accessFile: "access.json", allowUnprotected: true });
    const below = join(dir, "below");
    mkdirSync(below);
    const { tls, accessFile, allowUnprotected } = resolveSettings(
      { "tls-ca": "other.crt" },
      { VC_ACCESS_FILE: "/etc/access.json", VC_ALLOW_UNPROTECTED: "0" },
      below,
    ).security;
    const at = (field: string) => `${join(dir, "vclock.json")}: ${field}`;
    expect(tls).toEqual({
      cert: { path: join(dir, "certs/{name}.crt"), source: at("tlsCert") },
      key: { path: join(dir, "certs/{name}.key"), source: at("tlsKey") },
      ca: { path: join(below, "other.crt"), source: "--tls-ca" },
      source: "--tls-ca",
    });
    expect(tls?.cert && [fileOf(tls.cert), fileOf(tls.cert, "s2")]).toEqual([
      join(dir, "certs/client.crt"),
      join(dir, "certs/s2.crt"),
    ]);
    expect(accessFile).toEqual({ path: "/etc/access.json", source: "VC_ACCESS_FILE" });
    expect(allowUnprotected).toBe(false);
  });

  it("none: no TLS, no token", () => {
    expect(securityWith({}, { VC_TLS_CA: "", VC_TOKEN: " " })).toEqual({ allowUnprotected: false });
  });

  it("TLS with the authorities of the system", () => {
    writeConfig("vclock.json", { tlsCa: "system" });
    expect(securityWith({}).tls).toMatchObject({ ca: undefined, cert: undefined });
    expect(securityWith({ "tls-ca": "system" }).tls).toMatchObject({ source: "--tls-ca" });
  });

  it("the token comes from the nearest place, as text or file", () => {
    writeConfig("vclock.json", { token: "from-config" });
    const env = { VC_TOKEN: "from-env", VC_TOKEN_FILE: "env.token" };
    expect(securityWith({ "token-file": "x" }, env).token).toEqual({
      type: "file",
      path: join(dir, "x"),
      source: "--token-file",
    });
    const { VC_TOKEN_FILE } = env;
    expect(securityWith({}, env).token).toMatchObject({ text: "from-env", source: "VC_TOKEN" });
    expect(securityWith({}, { VC_TOKEN_FILE }).token).toMatchObject({ source: "VC_TOKEN_FILE" });
    expect(securityWith({}).token).toMatchObject({ text: "from-config" });
  });
});

describe("an invalid setting is rejected, and the error names its place", () => {
  it.each<[ClusterFlags, Record<string, string>, RegExp]>([
    [{ ports: ["1", "x"] }, {}, /--ports: "x" is not a port/],
    [{ ports: ["65536"] }, {}, /--ports: "65536"/],
    [{ hosts: ["a", "b"], ports: ["1", "2", "3"] }, {}, /--hosts has 2 values, but --ports has 3/],
    [{ hosts: ["a"] }, {}, /--hosts without --ports: "a" is not host:port/],
    [{ ports: ["1", "1"] }, {}, /two servers have the address localhost:1/],
    [{}, { VC_SERVERS: "a" }, /VC_SERVERS: "a" is not host:port/],
    [{}, { VC_SERVERS: "x=a:1,x=b:1" }, /VC_SERVERS: two servers have the name x/],
    [{}, { VC_SERVERS: "7=a:1" }, /invalid server name "7"/],
    [{ server: "4" }, {}, /--server: unknown server "4"/],
    [{ server: "0" }, {}, /--server: unknown server "0"/],
    [{}, { VC_SERVER: "s9" }, /VC_SERVER: unknown server "s9"/],
    [{}, { VC_CONSISTENCY: "two" }, /VC_CONSISTENCY: unknown consistency "two"/],
    [{ timeout: "soon" }, {}, /--timeout: not a duration/],
    [{ timeout: "" }, {}, /--timeout: not a duration/],
    [{}, { VC_TIMEOUT_MS: "0" }, /VC_TIMEOUT_MS: not a duration/],
    [{ cluster: "" }, {}, /--cluster: invalid cluster name ""/],
    [{ "tls-key": "a.key" }, {}, /--tls-key also needs the certificate/],
    [{}, { VC_TLS_CERT: "a.crt" }, /VC_TLS_CERT also needs the key/],
    [{ "tls-ca": "" }, {}, /--tls-ca: the name of the file is empty/],
    [{ "allow-host": ["kv.example:443"] }, {}, /--allow-host: "kv.example:443" is not a host name/],
    [{}, { VC_ALLOWED_HOSTS: "a,*" }, /VC_ALLOWED_HOSTS: "\*" is not a host name/],
    [{}, { VC_ALLOW_UNPROTECTED: "maybe" }, /VC_ALLOW_UNPROTECTED: "maybe" is not 1 or 0/],
    [{ config: "missing.json" }, {}, /missing\.json: the config file does not exist/],
  ])("%j %j", (flags, env, message) => {
    expect(() => resolveSettings(flags, env, dir)).toThrow(message);
  });

  it.each<[unknown, RegExp]>([
    [[], /vclock\.json: not a JSON object/],
    [{ host: "a" }, /vclock\.json: unknown field "host"/],
    [{ servers: "a:1" }, /vclock\.json: servers: not an array/],
    [{ servers: ["a:1", "b"] }, /servers\[1\]: "b" is not host:port/],
    [{ servers: [{ host: "a" }] }, /servers\[0\]: not "host:port" or/],
    [{ servers: [] }, /vclock\.json: servers: the list of servers is empty/],
    [{ timeoutMs: "1" }, /vclock\.json: timeoutMs: not a number/],
    [{ cluster: 1 }, /vclock\.json: cluster: not a string/],
    [{ tlsCa: true }, /vclock\.json: tlsCa: not a string/],
    [{ allowedHosts: "lb" }, /vclock\.json: allowedHosts: not an array of strings/],
    [{ allowedHosts: ["http://lb"] }, /vclock\.json: allowedHosts: "http:..lb" is not a host name/],
    [{ allowUnprotected: "yes" }, /vclock\.json: allowUnprotected: not true or false/],
  ])("config file %j", (content, message) => {
    writeConfig("vclock.json", content);
    expect(() => resolveSettings({}, {}, dir)).toThrow(message);
  });

  it("also a config file that is not JSON", () => {
    writeFileSync(join(dir, "vclock.json"), "{");
    expect(() => resolveSettings({}, {}, dir)).toThrow(/vclock\.json: not JSON/);
  });
});
