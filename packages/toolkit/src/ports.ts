/** Ports of this machine for servers that a test or a command starts. */
import { randomInt } from "node:crypto";
import { createServer } from "node:net";

/** Servers that are started for a test listen here, where no other machine reaches them. */
export const LOOPBACK = "127.0.0.1";

/**
 * Below the ports that operating systems give to outgoing connections. Otherwise a connection could
 * take a port between the moment it was found free and the moment a server listens there.
 */
const FIRST = 10_100;
const LAST = 32_000;

/**
 * Each process starts somewhere else, so that test files that run at the same time do not get the
 * same ports.
 */
let last = randomInt(FIRST, LAST);

/**
 * Ports on which nothing listens, all different. No later call of this process returns them again
 * soon.
 */
export async function freePorts(count: number): Promise<number[]> {
  const found: number[] = [];
  while (found.length < count) {
    last = last < LAST ? last + 1 : FIRST;
    const port = last;
    if ((await listenError({ host: LOOPBACK, port })) === undefined) found.push(port);
  }
  return found;
}

/**
 * Why a server cannot listen at an address, as an error code such as `EADDRINUSE`; `undefined` when
 * it can.
 */
export function listenError(address: {
  readonly host: string;
  readonly port: number;
}): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen({ ...address, exclusive: true }, () => server.close(() => resolve(undefined)));
  });
}
