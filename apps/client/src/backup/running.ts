/** Finds out which servers run, without asking them anything: they may be protected. */
import { connect } from "node:net";

import type { ServerAddress } from "../settings/address.js";
import { connectTimeoutMs } from "../settings/connect.js";

/**
 * The state of each server: `up` if it accepts connections, `unknown` if its machine does not
 * answer.
 */
export function findRunning(
  servers: readonly ServerAddress[],
  timeoutMs: number,
): Promise<State[]> {
  const waitMs = connectTimeoutMs(timeoutMs, servers.length);
  return Promise.all(servers.map((server) => stateOf(server, waitMs)));
}

type State = "up" | "down" | "unknown";

function stateOf({ host, port }: ServerAddress, timeoutMs: number): Promise<State> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const end = (state: State): void => {
      socket.destroy();
      resolve(state);
    };
    socket.setTimeout(timeoutMs, () => end("unknown"));
    socket.on("connect", () => end("up"));
    socket.on("error", ({ code }: NodeJS.ErrnoException) =>
      end(code === "ECONNREFUSED" ? "down" : "unknown"),
    );
  });
}
