/** Profiles and step-downs against servers that lack them. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { LOOPBACK } from "@vclock/toolkit/ports";
import { expect, it, onTestFinished } from "vitest";
import { startIssuer } from "../support/issuer.js";
import { share } from "../support/people.js";
import { startCluster } from "../support/servers.js";

const OUTDATED = { code: "VC_OUTDATED_SERVER" };

/** A port at which the server's hello lacks the capability that c9607f31 lacks. */
async function withoutStreams(port: number): Promise<number> {
  const proxy = createServer((client) => {
    const server = connect(port, LOOPBACK);
    for (const [one, other] of [
      [client, server],
      [server, client],
    ] as const)
      one.on("error", () => {}).on("close", () => other.destroy());
    client.pipe(server);
    server.setEncoding("latin1");
    server.on("data", (text: string) => client.write(text.replace("streams", "unknown"), "latin1"));
  });
  onTestFinished(() => void proxy.close());
  await once(proxy.listen(0, LOOPBACK), "listening");
  return (proxy.address() as AddressInfo).port;
}

it("the calls fail at once if the device is connected to an older server", async () => {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile });
  const { ann, space } = await share(issuer, [await withoutStreams(ports[0])], "admin");
  await expect(ann.now(space).setProfile({ name: "Ann" })).rejects.toMatchObject(OUTDATED);
  await expect(ann.now(space).stepDown()).rejects.toMatchObject(OUTDATED);
  expect(ann.local.status).toMatchObject({ pending: 0, rejected: 0 });
});

it("a step-down that the servers refuse later has the same code", async () => {
  const issuer = await startIssuer();
  const { ports } = await startCluster(1, { accessFile: issuer.accessFile, holdFormat: 5 });
  const { ann, space } = await share(issuer, ports, "admin");
  await ann.now(space).stepDown();
  await ann.sync();
  expect(await ann.local.rejected()).toMatchObject([{ error: OUTDATED }]);
  await ann.until(space, { role: "owner" });
});
