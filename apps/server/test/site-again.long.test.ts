/** A site whose log was lost, and that was created again while an old worker still ran. */
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { initSite } from "@vclock/nats";
import { encodeLogEntry } from "@vclock/protocol";
import { partOf } from "@vclock/replica/site";
import { expect, it } from "vitest";
import { clientOf, hasNats, skipped, TestSite } from "./support/site.js";

it.skipIf(!hasNats)(`a site that was created again accepts updates${skipped}`, async () => {
  const site = await TestSite.start();
  const old = await site.worker("old");
  const writer = await clientOf(old);
  expect(await writer.update("color", "red")).toMatchObject({ type: "writeReply" });
  const connection = await connect({ servers: site.nats.addresses });
  const { streams } = await jetstreamManager(connection);
  await streams.delete("VC_eu");
  await initSite({ servers: site.nats.addresses, site: "eu", parts: 8 });
  expect(await site.closed(old)).toMatchObject({
    type: "failed",
    error: { code: "VC_SERVER_SITE" },
  });
  // A worker of the first release appends before it notices that the log is another one.
  const value = { tag: 0, bytes: new TextEncoder().encode("late") };
  const changes = [{ key: "color", value, context: undefined }];
  const entry = encodeLogEntry({ deps: old.status().clock, changes });
  const bits = partOf("color", 8).toString(2).padStart(3, "0").split("").join(".");
  await jetstream(connection).publish(`vc.op.eu.${bits}.k`, entry);
  await connection.close();
  const client = await clientOf(await site.worker("new"));
  expect(await client.update("shape", "round")).toMatchObject({ type: "writeReply" });
  expect(await client.texts("color")).toEqual(["late"]);
});
