/** Ports of this machine for servers that a test or a command starts. */
import { randomInt } from "node:crypto";
import { createServer, type Server } from "node:net";

/** Servers that are started for a test listen here, where no other machine reaches them. */
export const LOOPBACK = "127.0.0.1";

/**
 * Below the ports that operating systems give to outgoing connections. Otherwise a connection could
 * take a port between the moment it was found free and the moment a server listens there.
 */
const FIRST = 10_100;
const BLOCKS = 438;
const BLOCK_PORTS = 50;

/**
 * A port looks free until its server has started, and while a test has stopped it. So each process
 * of a test run claims its latest blocks of ports, by listening on the first port of each.
 */
const claims: Server[] = [];
const CLAIMS_MAX = 4;

/** @returns false if another process has the block that begins at this port */
function claim(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).unref();
    server.once("error", () => resolve(false));
    server.listen({ host: LOOPBACK, port, exclusive: true }, () => {
      claims.push(server);
      if (claims.length > CLAIMS_MAX) claims.shift()?.close();
      resolve(true);
    });
  });
}

/** The ports to try, without end. Outside tests it claims nothing. */
export async function* portsFrom(offset: number): AsyncGenerator<number, never> {
  let skipped = offset % BLOCK_PORTS;
  for (let block = Math.floor(offset / BLOCK_PORTS); ; block = (block + 1) % BLOCKS) {
    const first = FIRST + block * BLOCK_PORTS;
    if (process.env["VITEST"] !== undefined && !(await claim(first))) continue;
    for (let port = first + 1 + skipped; port < first + BLOCK_PORTS; port++) yield port;
    skipped = 0;
  }
}

/** Each process starts somewhere else. */
const candidates = portsFrom(randomInt(BLOCKS * BLOCK_PORTS));

/**
 * Ports on which nothing listens, all different. No later call of this process returns them again
 * soon.
 */
export async function freePorts(count: number): Promise<number[]> {
  const found: number[] = [];
  while (found.length < count) {
    const { value: port } = await candidates.next();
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
