import { freePorts } from "@vclock/toolkit/ports";
import { expect, it } from "vitest";

import { statusOf } from "../../test/support/fixtures.js";
import { hintMatching } from "../../test/support/hints.js";
import { resolveSettings } from "../settings/settings.js";
import { checkServers } from "./servers.js";

it.each([
  ["a server", "s2~aaaaaaaaaaaaaaaa", ["is called s2 in the cluster."]],
  ["a worker, whose name does not matter", "eu~aaaaaaaaaaaaaaaa", []],
])("names that differ: %s", async (_what, node, messages) => {
  const server = { name: "s3", host: "localhost", port: 9_999 };
  const status = statusOf(node, {}, { name: "s2" });
  const state = { up: true, name: "s3", address: "localhost:9999", status, lag: 0 } as const;
  const { security } = resolveSettings({}, {}, "/");
  const found = await checkServers([server], [state], security);
  expect(found.filter(({ check }) => check === "name").map(({ message }) => message)).toEqual(
    messages,
  );
});

it.each([
  [true, /it is running: s1 is connected to it/, /Do not start another s3/],
  [false, /nothing listens/, /vc serve --only s3/],
])(
  "says how to start a server only if it does not run elsewhere: %s",
  async (up, message, hint) => {
    const [port] = await freePorts(1);
    const servers = [
      { name: "s1", host: "localhost", port: 1 },
      { name: "s3", host: "localhost", port: port as number },
    ];
    const peer = { name: "s3", node: "s3~aaaaaaaaaaaaaaaa", up };
    const status = statusOf("s1~aaaaaaaaaaaaaaaa", {}, { name: "s1", peers: [peer] } as never);
    const states = [
      { up: true, name: "s1", address: "localhost:1", status, lag: 0 },
      {
        up: false,
        name: "s3",
        address: `localhost:${port}`,
        code: "VC_CONNECT_FAILED",
        reason: "",
      },
    ] as const;
    const { security } = resolveSettings({}, {}, "/");
    const found = await checkServers(servers, states, security);
    expect(found.at(-1)).toMatchObject({
      message: expect.stringMatching(message),
      hint: hintMatching(hint),
    });
  },
);

it("names a second server of the same name", async () => {
  const servers = [
    { name: "s1", host: "localhost", port: 1 },
    { name: "s3", host: "localhost", port: 3 },
  ];
  const peer = { name: "s3", node: "s3~aaaaaaaaaaaaaaaa", up: true };
  const found = async (node: string) => {
    const states = [
      statusOf("s1~aaaaaaaaaaaaaaaa", {}, { peers: [peer] } as never),
      statusOf(node, {}),
    ].map((status) => ({ up: true, name: status.name, address: "", status, lag: 0 }) as const);
    const { security } = resolveSettings({}, {}, "/");
    const all = await checkServers(servers, states, security);
    return all.filter(({ verdict }) => verdict !== "ok");
  };
  expect(await found("s3~aaaaaaaaaaaaaaaa")).toEqual([]);
  expect(await found("s3~bbbbbbbbbbbbbbbb")).toMatchObject([
    {
      server: "s3",
      verdict: "problem",
      message: expect.stringContaining("s3~aaaaaaaaaaaaaaaa"),
      hint: hintMatching("Stop the server at localhost:3"),
    },
  ]);
});
