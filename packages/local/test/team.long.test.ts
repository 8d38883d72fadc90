/** A team app in Chromium, through Caddy, while a stranger writes as fast as he can. */
import { connect } from "@vclock/sdk";
import { startServer } from "@vclock/server";
import { chromiumPath, launch } from "@vclock/toolkit/browser";
import { hasCaddy, startCaddy } from "@vclock/toolkit/caddy";
import { freePorts, LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { expect, it, onTestFinished } from "vitest";
import { openTab, serveApp } from "./support/browser.js";
import { startIssuer } from "./support/issuer.js";
import { eventually, temporaryFolder } from "./support/world.js";

const QUOTA = 2_000_000;
const canRun = hasCaddy && chromiumPath !== undefined;

it.skipIf(!canRun)(
  `Bob never gets what Ann writes after she removed him, and she does not notice a ban${canRun ? "" : ", SKIPPED: it needs Caddy and Chromium"}`,
  { timeout: 300_000 },
  async () => {
    const issuer = await startIssuer({ storageBytes: QUOTA });
    const app = await serveApp('export { openSpaces } from "@vclock/local/spaces";');
    onTestFinished(() => void app.server.close());
    const [port = 0, publicPort = 0] = await freePorts(2);
    const server = await startServer({
      name: "s1",
      members: [{ name: "s1", host: LOOPBACK, port }],
      dataDir: await temporaryFolder(),
      admin: null,
      accessFile: issuer.accessFile,
      publicListen: { port: publicPort },
      trustedProxies: [LOOPBACK],
      allowedOrigins: [app.origin],
      // The test looks for texts in what Bob receives.
      compression: false,
      logLevel: "silent",
    });
    onTestFinished(() => server.stop());
    const caddy = await startCaddy({ publicPort });
    onTestFinished(() => caddy.stop());
    const browser = await launch(["--ignore-certificate-errors", "--no-proxy-server"]);
    onTestFinished(() => browser.close());

    const signIn = async (sub: string) => {
      const link = await TcpLink.open({ host: LOOPBACK, port: caddy.port });
      onTestFinished(() => link.close());
      const options = {
        token: issuer.token(sub),
        prefixes: [`users/${sub}/`],
        at: "wss://localhost",
      };
      const tab = await openTab(await browser.newContext(), app.origin, [link.port], options);
      const received: Buffer[] = [];
      tab.page.on("websocket", (socket) =>
        socket.on("framereceived", ({ payload }) => received.push(Buffer.from(payload))),
      );
      await tab.run(
        `globalThis.spaces = await openSpaces(local, { list: "users/${sub}/spaces/" });`,
      );
      await tab.sync();
      return { ...tab, link, received };
    };
    const [ann, bob] = [await signIn("ann"), await signIn("bob")];
    await ann.run(`globalThis.troubles = [];
      local.onEvent((event) => event.status?.online && !event.status.error || troubles.push(event));`);

    const mallory = await connect({
      servers: `wss://${caddy.address}`,
      tls: { ca: caddy.ca },
      token: issuer.token("mallory"),
    });
    onTestFinished(() => mallory.close());
    const flood = { bytes: 0, details: new Set<unknown>(), isOver: false };
    onTestFinished(() => void (flood.isOver = true));
    const flooding = Array.from({ length: 8 }, async (_, writer) => {
      for (let at = 0; !flood.isOver && !flood.details.has("banned"); at++) {
        await mallory.update(`users/mallory/${writer}/${at}`, new Uint8Array(10_000)).then(
          () => (flood.bytes += 10_000),
          ({ detail }: { detail?: string }) => flood.details.add(detail),
        );
      }
    });

    const link = await ann.run(`globalThis.space = await spaces.create();
      await local.update(space.prefix + "plan", "Ann's");
      return space.invite({ role: "writer" });`);
    await ann.sync();
    await bob.run(`globalThis.space = await spaces.join(${JSON.stringify(link)});
      globalThis.own = await spaces.create();
      await local.update(space.prefix + "idea", "Bob's");`);
    await bob.until('await values(space.prefix + "plan")', ["Ann's"]);
    await ann.until('await values(space.prefix + "idea")', ["Bob's"]);

    bob.link.set("reset");
    bob.link.disconnect();
    await bob.until("local.status.online", false);
    await bob.run('await local.update(own.prefix + "note", "written offline");');
    await ann.run(
      'await space.remove("app:bob"); await local.update(space.prefix + "plan", "the secret");',
    );
    await ann.sync();

    await eventually(() => expect(flood.details).toContain("quota"));
    await issuer.ban(["app:mallory"]);
    await Promise.all(flooding);
    expect(flood.bytes).toBeLessThanOrEqual(QUOTA);

    bob.link.set("pass");
    await bob.sync();
    await bob.until("events.map(({ type, prefix }) => [type, prefix === space.prefix])", [
      ["revoked", true],
    ]);
    await bob.until('await values(space.prefix + "plan")', []);
    await bob.until("[local.status.pending, local.prefixes.get(own.prefix)]", [0, "current"]);
    const received = Buffer.concat(bob.received).toString("latin1");
    expect(received).toContain("Ann's");
    expect(received).not.toContain("the secret");
    await ann.sync();
    expect(await ann.run("return troubles;")).toEqual([]);
  },
);
