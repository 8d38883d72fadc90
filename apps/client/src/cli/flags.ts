/**
 * The flags that commands share.
 */
import type { Interfaces } from "@oclif/core";
import * as Args from "@oclif/core/args";
import * as Flags from "@oclif/core/flags";

import { SETTINGS, type Field, type FlagOf } from "../settings/table.js";

type Described = { [F in Field]: (typeof SETTINGS)[F] extends { help: object } ? F : never }[Field];

/** The flags of these settings. */
function flagsOf<F extends Described>(
  ...fields: readonly F[]
): Record<FlagOf<F>, Interfaces.OptionFlag<string | undefined>> {
  const flags = fields.map((field) => [SETTINGS[field].flag, Flags.string(SETTINGS[field].help)]);
  return Object.fromEntries(flags) as ReturnType<typeof flagsOf<F>>;
}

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
  ...flagsOf("cluster"),
  config: Flags.string({
    helpGroup: "CLUSTER",
    helpValue: "FILE",
    description:
      "config file [default: vclock.json or .config/vclock.json in this folder or one above]",
  }),
};

/** The flags that say how to send requests. */
export const requestFlags = flagsOf("server", "consistency", "timeoutMs");

/** The flags for encrypted connections. */
export const tlsFlags = flagsOf("tlsCa", "tlsCert", "tlsKey");

/** The flags of clients of a protected cluster. */
export const signInFlags = { ...tlsFlags, ...flagsOf("tokenFile") };

/** The files that protect servers. */
export const protectionFlags = flagsOf("accessFile", "clusterSecretFile");

/** The files for the connection to NATS. */
export const natsFlags = flagsOf("natsCreds", "natsCa", "natsCert", "natsKey");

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

/** oclif would fill a missing argument from standard input, which may hold a value or a script. */
export function optionalArg(description: string) {
  return Args.string({ ignoreStdin: true, description });
}

/** @param options the possible values */
export function requiredArg(description: string, options?: readonly string[]) {
  const choice = options && { options: [...options] };
  return Args.string({ required: true, ignoreStdin: true, description, ...choice });
}

export const keyArg = requiredArg("the key: text of 1 to 1,024 bytes");

/** Whether the words of a command have `--prefix`, which stands in place of the key. */
export function hasPrefix(argv: readonly string[]): boolean {
  const end = argv.indexOf("--");
  const words = end === -1 ? argv : argv.slice(0, end);
  return words.some((word) => word === "--prefix" || word.startsWith("--prefix="));
}
