import type { AddressInfo, Server } from "node:net";
import { formatAddress } from "@vclock/protocol/internal";
import { codeOf, ListenError, messageOf } from "../errors.js";
import type { Address } from "../config/options.js";

/**
 * Binds a server to an address.
 *
 * @param option names the setting to change in the message of an error
 * @returns the port it got
 * @throws ListenError saying what is wrong with the address
 */
export async function listenAt(
  server: Server,
  { host, port }: Required<Address>,
  option: string,
): Promise<number> {
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen({ host, port, backlog: 511 }, () => {
      server.off("error", reject);
      resolve();
    });
  }).catch((cause: unknown) => {
    const at = formatAddress({ host, port });
    throw new ListenError(
      `cannot listen at ${at}: ${REASONS[codeOf(cause) ?? ""] ?? messageOf(cause)}`,
      {
        cause,
        hint: `stop what listens there, or choose another ${option}`,
      },
    );
  });
  return (server.address() as AddressInfo).port;
}

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: "the address is in use",
  EACCES: "not allowed to use this port",
  EADDRNOTAVAIL: "this machine has no such address",
  ENOTFOUND: "unknown host name",
};
