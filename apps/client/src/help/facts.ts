/**
 * Facts for the help and the manual page that oclif's manifest does not have.
 */
import { KEY_COMMANDS } from "../cli/suggestions.js";

export interface Entry {
  readonly name: string;
  readonly about: string;
}

/** The variables for settings. */
export const VARIABLES = [
  {
    name: "VC_SERVERS",
    about:
      "the servers, as host:port,host:port,… or with names as a=host:port,b=host:port,…; like --hosts and --ports",
  },
  { name: "VC_CLUSTER", about: "the name of the cluster, like --cluster" },
  { name: "VC_SERVER", about: "the server to use, like --server" },
  { name: "VC_CONSISTENCY", about: "one, quorum or all, like --consistency" },
  { name: "VC_TIMEOUT_MS", about: "the time limit in milliseconds, like --timeout" },
  { name: "VC_CONFIG", about: "the config file, like --config" },
  {
    name: "VC_TOKEN",
    about: "the token that says who you are. There is no flag for it, because others can see flags",
  },
  { name: "VC_TOKEN_FILE", about: "a file with the token, like --token-file" },
  {
    name: "VC_TLS_CA, VC_TLS_CERT, VC_TLS_KEY",
    about: "files for encrypted connections, like --tls-ca, --tls-cert and --tls-key",
  },
  {
    name: "VC_CLUSTER_SECRET_FILE, VC_ACCESS_FILE",
    about:
      "files that protect the servers of vc serve, like --cluster-secret-file and --access-file",
  },
  { name: "VC_ALLOW_UNPROTECTED", about: "1 has the effect of --allow-unprotected" },
  { name: "VC_ALLOWED_HOSTS", about: "host names, separated by commas, like --allow-host" },
] as const satisfies readonly Entry[];

/** Variables that are not only for `vc`. */
export const COMMON_VARIABLES: readonly Entry[] = [
  { name: "NO_COLOR", about: "turns off colour when set" },
  { name: "DEBUG", about: "with DEBUG=vc, errors have a stack trace" },
  {
    name: "XDG_STATE_HOME",
    about:
      "the folder for the history of vc shell and the record of data folders [default: ~/.local/state]",
  },
];

export const FILES: readonly Entry[] = [
  {
    name: "vclock.json, .config/vclock.json",
    about:
      'the config file, in the current folder or the nearest one above that has either. It is a JSON object with the optional fields cluster, servers, server, consistency, timeoutMs, data, tlsCert, tlsKey, tlsCa, clusterSecretFile, accessFile, allowUnprotected, allowedHosts, tokenFile and token. servers is a list of "host:port", "name=host:port" or {"name", "host", "port"}. data is the folder for vc serve. Paths are relative to the file. A flag overrides a variable, and a variable overrides the file. vc doctor shows which file is used',
  },
  {
    name: ".vclock/NAME",
    about: "the data of server NAME, unless --data or the config file names another folder",
  },
  {
    name: ".vclock/members.json",
    about: "the names and addresses of the servers at the last start",
  },
  {
    name: "~/.local/state/vclock/data-folders.json",
    about:
      "the data folder of each server on this machine, so that vc serve can warn before one starts empty",
  },
  {
    name: "~/.local/state/vclock/protection.json",
    about: "the names of the files that protected each data folder, for commands that vc suggests",
  },
  {
    name: "~/.local/state/vclock/merge-flags.json",
    about: "the merge rules of each data folder's server, for commands that vc suggests",
  },
  {
    name: "~/.local/state/vclock/workers.json",
    about: "how the workers on this machine were started, for commands that vc suggests",
  },
  { name: "~/.local/state/vclock/shell_history", about: "the history of vc shell" },
];

export interface Exit {
  readonly code: number;
  readonly when: string;
  /** The commands that use this code; by default all. */
  readonly of?: readonly string[];
}

const REQUESTS = [...KEY_COMMANDS, "backup", "site migrate", "status", "trace"];
const SITE = ["site init"];

export const EXITS: readonly Exit[] = [
  { code: 0, when: "success" },
  { code: 1, when: "unexpected error: a bug" },
  { code: 1, when: "there is a problem, or with --strict a warning", of: ["doctor"] },
  {
    code: 1,
    when: "with --check: a clock is inconsistent, or the log has no events",
    of: ["trace"],
  },
  {
    code: 1,
    when: "no server could start, all stopped unexpectedly, or one did not stop in time; if others still ran until you stopped them, the code is 0",
    of: ["serve"],
  },
  {
    code: 1,
    when: "a file could not be read or written",
    of: ["export", "import", "read", "site migrate"],
  },
  { code: 1, when: "the backup was not saved or restored", of: ["backup", "restore"] },
  { code: 2, when: "invalid flag, key, token, JSON or configuration" },
  {
    code: 3,
    when: "conflict, with --fail-on-conflict; writes are made nevertheless",
    of: ["add", "delete", "keys", "read", "resolve", "update"],
  },
  {
    code: 3,
    when: "conflict, if the output is not a terminal and there is no --json",
    of: ["read", "shell"],
  },
  { code: 4, when: "no such key", of: ["delete", "read", "resolve", "shell"] },
  {
    code: 5,
    when: "unavailable: too few servers answered, or none has caught up with the context; a write may still take effect, as the message says",
    of: REQUESTS,
  },
  {
    code: 6,
    when: "rejected: you have no permission, the servers belong to another cluster, the value is too large, or the key has too many conflicting values",
    of: REQUESTS,
  },
  { code: 6, when: "the key is in conflict, so nothing was added", of: ["add", "shell"] },
  { code: 5, when: "NATS does not answer", of: SITE },
  { code: 6, when: "NATS refused a request", of: SITE },
  {
    code: 6,
    when: "some keys could not be imported, for example because the file has them twice with different values; the others were",
    of: ["import"],
  },
  {
    code: 6,
    when: "some keys could not be copied, for example because a value is too large for NATS; the others were",
    of: ["site migrate"],
  },
  { code: 6, when: "the user may not do this", of: ["access test"] },
  { code: 6, when: "you may not see the state of the cluster", of: ["doctor"] },
  { code: 130, when: "interrupted by Ctrl-C; serve, watch and trace --follow end with 0" },
  { code: 143, when: "ended by SIGTERM, which `timeout` and CI systems send; serve ends with 0" },
];

/** Related commands. */
export const SEE_ALSO: Readonly<Record<string, readonly string[]>> = {
  "access add": ["access list", "access test", "serve"],
  "access list": ["access add", "access test"],
  "access remove": ["access add", "access list"],
  "access test": ["access list", "access add"],
  add: ["update", "read"],
  ask: ["shell", "read", "update"],
  backup: ["restore", "export"],
  "certs init": ["access add", "serve"],
  completion: ["shell"],
  context: ["read", "update"],
  delete: ["update", "resolve"],
  doctor: ["status", "serve"],
  export: ["import", "backup", "watch"],
  help: ["doctor", "completion"],
  import: ["export", "update"],
  keys: ["read", "watch"],
  read: ["resolve", "context", "keys"],
  resolve: ["read", "update"],
  restore: ["backup", "serve"],
  serve: ["doctor", "status", "trace"],
  shell: ["read", "update", "status"],
  "site init": ["serve", "doctor", "site migrate"],
  "site migrate": ["site init", "export", "import"],
  status: ["doctor", "trace"],
  trace: ["watch", "status"],
  update: ["read", "resolve", "context", "add"],
  watch: ["keys", "trace"],
};

/** The name of a command, as people type it, of its id in oclif: `access:add`. */
export function nameOf(id: string): string {
  return id.replaceAll(":", " ");
}

/** The exit codes of a command, in order. */
export function exitsOf(command: string): readonly Exit[] {
  return EXITS.filter(({ of }) => of === undefined || of.includes(command));
}
