/** Finds out which servers run, without asking them anything: they may be protected. */
import { connect } from "node:net";

import type { ServerAddress } from "../settings/address.js";

export interface Running {
  /** They accept connections. */
  readonly up: readonly ServerAddress[];
  /** Their machines do not answer. */
  readonly unknown: readonly ServerAddress[];
}

export async function findRunning(
  servers: readonly ServerAddress[],
  timeoutMs: number,
): Promise<Running> {
  const states = await Promise.all(servers.map((server) => stateOf(server, timeoutMs)));
  const those = (state: State): ServerAddress[] => servers.filter((_, i) => states[i] === state);
  return { up: those("up"), unknown: those("unknown") };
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
