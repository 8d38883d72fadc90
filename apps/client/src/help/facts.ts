/**
 * Variables and files, for the help and the manual page.
 */

import { VARIABLES } from "../settings/table.js";

/** Also the variables that are not only for `vc`. */
export const ENVIRONMENT: typeof VARIABLES = [
  ...VARIABLES,
  { name: "NO_COLOR", about: "turns off colour when set" },
  { name: "DEBUG", about: "with DEBUG=vc, errors have a stack trace" },
  {
    name: "XDG_STATE_HOME",
    about:
      "the folder for the history of vc shell and the record of data folders [default: ~/.local/state]",
  },
];

export const FILES: typeof VARIABLES = [
  {
    name: "vclock.json, .config/vclock.json",
    about:
      'the config file, in the current folder or the nearest one above that has either. It is a JSON object with the optional fields cluster, servers, server, consistency, timeoutMs, data, tlsCert, tlsKey, tlsCa, clusterSecretFile, accessFile, allowUnprotected, allowedHosts, natsCreds, natsCa, natsCert, natsKey, tokenFile and token. servers is a list of "host:port", "name=host:port" or {"name", "host", "port"}. data is the folder for vc serve. Paths are relative to the file. A flag overrides a variable, and a variable overrides the file. vc doctor shows which file is used',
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
    name: "~/.local/state/vclock/servers/",
    about:
      "how each server on this machine was started: its data folder, the names of the files that protected it, its merge rules and its site. vc serve warns before one starts empty, and suggested commands start it as before",
  },
  { name: "~/.local/state/vclock/shell_history", about: "the history of vc shell" },
];
