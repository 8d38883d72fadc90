/**
 * The flags that commands share.
 */
import * as Args from "@oclif/core/args";
import * as Flags from "@oclif/core/flags";

import { CONSISTENCIES } from "../settings/settings.js";

/** The flags that choose the cluster. */
export const clusterFlags = {
  hosts: Flags.string({
    multiple: true,
    helpGroup: "CLUSTER",
    helpValue: "HOST",
    description: "the servers' hosts, s1 first; one host is used for all ports",
  }),
  ports: Flags.string({
    multiple: true,
    helpGroup: "CLUSTER",
    helpValue: "PORT",
    description: "the servers' ports, s1 first [default: 9990 9980 9999 on localhost]",
  }),
  cluster: Flags.string({
    helpGroup: "CLUSTER",
    helpValue: "NAME",
    description: "name of the cluster; servers of other clusters reject requests [default: vclock]",
  }),
  config: Flags.string({
    helpGroup: "CLUSTER",
    helpValue: "FILE",
    description:
      "config file [default: vclock.json or .config/vclock.json in this folder or one above]",
  }),
};

/** The flags that say how to send requests. */
export const requestFlags = {
  server: Flags.string({
    helpGroup: "CLUSTER",
    helpValue: "N|NAME",
    description:
      "use only this server: its number, from 1, or its name [default: the first that answers]",
  }),
  consistency: Flags.string({
    options: [...CONSISTENCIES],
    helpGroup: "REQUEST",
    description: "how many servers must confirm the request [default: quorum]",
  }),
  timeout: Flags.string({
    helpGroup: "REQUEST",
    helpValue: "MS",
    description: "time limit in milliseconds [default: 5000]",
  }),
};

const SECURITY = { helpGroup: "SECURITY", helpValue: "FILE" };

/** The flags for encrypted connections. */
export const tlsFlags = {
  "tls-ca": Flags.string({
    ...SECURITY,
    helpValue: "FILE|system",
    description:
      "use TLS, and accept only certificates of this authority; system: those that Node accepts",
  }),
  "tls-cert": Flags.string({
    ...SECURITY,
    description: "certificate; {name} stands for the server's name, or for client",
  }),
  "tls-key": Flags.string({ ...SECURITY, description: "private key of the certificate" }),
};

/** The flags of clients of a protected cluster. */
export const signInFlags = {
  ...tlsFlags,
  "token-file": Flags.string({
    ...SECURITY,
    description: "file with your token, if it is not in VC_TOKEN",
  }),
};

/** The files that protect servers. */
export const protectionFlags = {
  "access-file": Flags.string({
    ...SECURITY,
    description: "file with users and their permissions; vc access writes it",
  }),
  "cluster-secret-file": Flags.string({
    ...SECURITY,
    description: "file with a secret of at least 32 characters, by which servers know each other",
  }),
};

export const jsonFlag = {
  json: Flags.boolean({
    helpGroup: "OUTPUT",
    description: "print one JSON document; for a stream, one per line; see JSON",
  }),
};

/** The flags of every command that sends requests. */
export const clientFlags = {
  ...clusterFlags,
  ...requestFlags,
  ...signInFlags,
  ...jsonFlag,
};

export const failOnConflictFlag = {
  "fail-on-conflict": Flags.boolean({
    helpGroup: "OUTPUT",
    description: "exit with code 3 if there is a conflict",
  }),
};

export const ttlFlag = {
  ttl: Flags.string({
    helpGroup: "REQUEST",
    helpValue: "TIME",
    description:
      "delete the value after this time, such as 30s, 5m or 2h; a number alone is in seconds [default: it stays]",
  }),
};

export const contextFlag = {
  context: Flags.string({
    helpGroup: "REQUEST",
    helpValue: "TOKEN|none",
    description:
      "replace only values that this context covers; none: replace nothing [default: replace what the answering server has]",
  }),
};

/** The same flag for reads. */
export const readContextFlag = {
  context: Flags.string({
    helpGroup: "REQUEST",
    helpValue: "TOKEN|none",
    description: "wait until the server has every update that this context covers [default: none]",
  }),
};

/** oclif would fill a missing argument from standard input, which may hold a value or a script. */
export function optionalArg(description: string) {
  return Args.string({ ignoreStdin: true, description });
}

export function requiredArg(description: string) {
  return Args.string({ required: true, ignoreStdin: true, description });
}

export const keyArg = requiredArg("the key: text of 1 to 1,024 bytes");

/** Whether the words of a command have `--prefix`, which stands in place of the key. */
export function hasPrefix(argv: readonly string[]): boolean {
  const end = argv.indexOf("--");
  const words = end === -1 ? argv : argv.slice(0, end);
  return words.some((word) => word === "--prefix" || word.startsWith("--prefix="));
}
