/** A space of Ann's, and the devices of its members. */
import { LOOPBACK } from "@vclock/toolkit/ports";
import { TcpLink } from "@vclock/toolkit/tcp-link";
import { onTestFinished } from "vitest";
import type { LocalOptions } from "../../src/index.js";
import type { Presence } from "../../src/presence.js";
import { BACKEND, startIssuer } from "./issuer.js";
import { clientOf } from "./servers.js";
import { open } from "./world.js";

export const SPACE = "spaces/{app:ann/1}/";
export const PRESENCE = "spaces/{app:ann/1}+presence/";

/** Bob is a writer, and Cy a reader. */
export async function startTeam<Servers extends { readonly ports: readonly number[] }>(
  start: (options: { readonly accessFile: string }) => Promise<Servers>,
  issuer: object = {},
) {
  const { accessFile, token } = await startIssuer(issuer);
  const servers = await start({ accessFile });
  const backend = await clientOf(servers.ports, BACKEND);
  const roles = [
    [`${SPACE}members/app:bob`, "writer"],
    [`${SPACE}members/app:cy`, "reader"],
  ] as const;
  await backend.updateMany(roles, { consistency: "all" });
  /** @param first the server that it tries first */
  const deviceOf = async (sub: string, first = 0, options: Partial<LocalOptions> = {}) => {
    const { ports } = servers;
    const inOrder = ports.map((_, at) => ports[(first + at) % ports.length] ?? 0);
    const links = await Promise.all(inOrder.map((port) => TcpLink.open({ host: LOOPBACK, port })));
    onTestFinished(async () => void (await Promise.all(links.map((link) => link.close()))));
    const addresses = links.map(({ address }) => address);
    const local = await open({
      servers: addresses,
      token: token(sub),
      prefixes: [SPACE],
      ...options,
    });
    const setOnline = (isOnline: boolean): void => {
      for (const link of links) {
        link.set(isOnline ? "pass" : "reset");
        if (!isOnline) link.disconnect();
      }
    };
    return { local, setOnline };
  };
  return { servers, backend, token, deviceOf };
}

/** The user and the state of each peer. */
export function seenBy({ others }: Presence): unknown[] {
  return others.map(({ user, state }) => [user, state]);
}
