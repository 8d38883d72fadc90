/**
 * What to do when a protected cluster rejects a client, or when TLS fails. The SDK's hints name options of functions; these name
 * the settings that the user gave.
 */
import { START_SERVERS } from "../cli/errors.js";
import { howToRenew } from "./new-certificates.js";
import type { Security, TlsSettings, TokenSetting } from "./security.js";

/** An error of the SDK, or what `vc doctor` knows of it. */
interface Trouble {
  readonly code: string;
  readonly message: string;
}

/** Continues the message of the SDK: what to do about each fault of TLS. */
const FAULTS: readonly (readonly [says: RegExp, hint: (tls: TlsSettings | undefined) => string])[] =
  [
    [
      /requires TLS/,
      () =>
        "Name the certificate of the servers' authority:  --tls-ca FILE, VC_TLS_CA, or tlsCa in vclock.json",
    ],
    [
      /has no TLS on this port/,
      (tls) => `${tls?.source} turns TLS on. Remove it, or start the servers with TLS.`,
    ],
    [
      /certificate of an unknown authority/,
      (tls) =>
        tls?.ca === undefined
          ? "Name the certificate of the servers' authority with --tls-ca."
          : `${tls.ca.source} names ${tls.ca.path}. Use the ca.crt that belongs to the servers' certificates.`,
    ],
    [
      /certificate for other names/,
      (tls) => `Use one of these names in the address, or add this one. ${howToRenew(tls)}`,
    ],
    [/expired certificate/, howToRenew],
    [/not valid yet/, () => "Check the clocks of this machine and the server."],
  ];

/** The next step, or `undefined` if the error has nothing to do with protection. */
export function securityHint(
  { code, message }: Trouble,
  { tls, token }: Security,
): string | undefined {
  if (code === "VC_NOT_ALLOWED") {
    return message.includes("rejected the connection") ? signInHint(token) : PERMISSION;
  }
  if (code === "VC_OVERLOADED") return limitHint(message);
  return FAULTS.find(([says]) => says.test(message))?.[1](tls);
}

const PERMISSION =
  "To see what each user may do, run this on a machine with the access file:  `vc access list`";

/** A server has no room for another connection. */
function limitHint(message: string): string | undefined {
  const user = /: ([\w.@-]+) has reached its limit of connections/.exec(message)?.[1];
  if (user !== undefined) {
    return `Close other connections of ${user}. To allow more, run this on a machine with the access file:  \`vc access add ${user} --connections N\``;
  }
  return message.includes("limit of clients")
    ? "Close other clients, or use another server."
    : undefined;
}

function signInHint(token: TokenSetting | undefined): string {
  if (token === undefined) {
    return "VC_TOKEN is not set. Set it to your token, or name a file that has it with --token-file.";
  }
  const from = token.type === "file" ? `${token.path}, which ${token.source} names` : token.source;
  return `The token is from ${from}. For a new one, run this on a machine with the access file:  \`vc access add NAME --new-token\``;
}

/** How to start servers that are down. The settings of a client may lack the files that protect them. */
export function howToStart({ tls, token, accessFile }: Security): string {
  const lacksFiles =
    (tls !== undefined && tls.cert === undefined) ||
    (token !== undefined && accessFile === undefined);
  return lacksFiles
    ? "To start the servers, run vc serve with the files that protect them."
    : START_SERVERS;
}
