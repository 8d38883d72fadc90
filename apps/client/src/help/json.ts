/**
 * What `--json` prints, for the help of each command. The README has the same table, and a test compares the two.
 */
import type { Entry } from "./facts.js";

interface Document {
  /** The commands, some with a flag: `read --prefix`. */
  readonly of: readonly string[];
  readonly document: string;
}

export const JSON_DOCUMENTS: readonly Document[] = [
  {
    of: ["read"],
    document:
      '{"key", "found", "values", "versions": [{"dot": {"node", "counter"}, "value", "ttlMs"?}], "conflict", "context": TOKEN, "clock": {node: counter}, "server", "answered": [names], "unreachable": [names]}; the value is values[0], and a conflict has several. ttlMs is the time left of a value that expires, in milliseconds',
  },
  { of: ["read --prefix"], document: "per line: the same as read" },
  {
    of: ["delete --prefix"],
    document:
      '{"prefix", "deleted", "kept"}; kept is the number of keys with a value that was written meanwhile',
  },
  {
    of: ["add", "update", "delete", "resolve"],
    document:
      '{"key", "dot", "conflict", "values", "context", "clock", "server", "answered", "unreachable"}; dot is null if nothing was written. add adds "ttlMs" if the counter expires: the time left, in milliseconds. resolve adds "kept": {"dot", "value"} or null, and "replaced": [{"dot", "value"}]',
  },
  { of: ["keys"], document: 'per line: {"key", "siblings", "conflict"}' },
  {
    of: ["watch"],
    document:
      'per line: {"type": "changed", "key", "values", "versions", "conflict", "deleted", "context", "token", "server"}, {"type": "gap", "token", "server"} if deletes may be missing, at the end {"type": "end", "token"}',
  },
  {
    of: ["status"],
    document:
      '{"cluster", "servers": [{"name", "address", "up", "id", "phase", "clock", "keys", "conflicts", "lag", "rememberedDeletes", "waitingOperations", "waitingRequests", "storeFull", "transfer", "peers", "site"?}]}; only workers of a site have "site"; for a server that is down {"name", "address", "up": false, "error": {"code", "message"}}',
  },
  {
    of: ["doctor"],
    document:
      '{"ok", "cluster", "configFile", "totals": {"ok", "warning", "problem", "skipped"}, "findings": [{"section", "check", "server"?, "verdict", "message", "hint"?}]}',
  },
  {
    of: ["trace"],
    document:
      '{"source", "format", "totals", "skipped", "problems", "executions": [{"label", "hosts", "events": [{"host", "index", "clock", "event", "fields", "line"?}]}]}; for servers remarks instead of format to problems',
  },
  { of: ["trace --check"], document: '{"ok", "source", …, "violations"}' },
  {
    of: ["trace --between"],
    document: '{"a", "b", "order": "before"|"after"|"concurrent"|"equal", "path"}',
  },
  { of: ["trace --follow"], document: "an event per line" },
  {
    of: ["serve"],
    document:
      'per line: {"event": "listening", "name", "host", "port", "adminPort", "node", "pid"}, {"event": "ready", "names"}, {"event": "exited", "name", "code", "signal", "expected", "restart"?}, {"event": "stopped"}',
  },
  {
    of: ["context"],
    document: '{"token", "empty", "cut": {node: counter}, "dots": [{"node", "counter"}]}',
  },
  { of: ["completion"], document: '{"shell", "script", "setUp"}' },
  {
    of: ["access add"],
    document:
      '{"user": {"name", "tokens": N, "read": [prefixes], "write", "list", "watch", "administer", "monitor", "requestsPerSecond", "connections"}, "isNew", "token"}; token is null if there is no new one',
  },
  { of: ["access list"], document: '{"users": [user]}, each as in access add' },
  { of: ["access remove"], document: '{"removed", "user"}; user is null if it was removed' },
  { of: ["access test"], document: '{"user", "permission", "key", "allowed"}' },
  { of: ["backup"], document: '{"server", "path", "bytes"}' },
  {
    of: ["export"],
    document:
      'the same as without --json: {"vclock": "export", "version", "prefix", "token", "keys", "conflicts"}, then per key {"key", "values", "expires"?}; expires has the time for each value, or null if it stays',
  },
  {
    of: ["import"],
    document:
      '{"written", "unchanged", "kept", "rejected", "expiring", "expired", "conflicts", "errors": [{"line", "key", "message"}], "notes"}, all but errors and notes are numbers of keys',
  },
  {
    of: ["restore"],
    document:
      '{"server", "path", "moved": [{"from", "to"}], "next": [{"on": server or null, "commands"}]}; next is what to run then, and on which server\'s machine: null is this one',
  },
  {
    of: ["certs init"],
    document:
      '{"isNewAuthority", "certificates": [{"name", "role", "cert", "key", "hosts", "validUntil"}], "settings": {"tlsCert", "tlsKey", "tlsCa"}}',
  },
  {
    of: ["site init"],
    document:
      '{"site", "id", "parts", "steps": [{"name", "what", "state", "replicas"}], "warnings": [{"code", "message", "hint"}], "next"}; next is the command that starts a worker. state is "exists", "created" or "changed", and with --dry-run "missing" or "outdated"',
  },
  {
    of: ["site migrate"],
    document:
      '{"site", "copied", "deleted", "conflicts", "same", "changed", "numbers", "rejected", "keys": {"changed": [keys], "conflicts": [keys], "numbers": [keys]}, "errors": [{"key", "message"}], "record"}; the seven numbers are numbers of keys, and the lists have the first 20. same: equal on both sides. changed: other values in the site, because clients changed them there. numbers: whole numbers copied as ordinary values',
  },
  { of: ["shell"], document: "per command: the same as that command" },
];

/** Any command that fails. */
export const JSON_ERROR =
  '{"error": {"code", "message", "hint"?, "applied"?}}; applied is there if the command changes keys: "no" if nothing was changed, "unknown" if something may have been changed';

/** What each flag of a command makes `--json` print; nothing if the command has no `--json`. */
export function documentsOf(command: string): readonly Entry[] {
  const documents = JSON_DOCUMENTS.flatMap(({ of, document: about }) =>
    of
      .filter((name) => name === command || name.startsWith(`${command} --`))
      .map((name) => ({
        name: name === command ? "--json" : name.slice(command.length + 1),
        about,
      })),
  );
  return documents.length === 0
    ? []
    : [...documents, { name: "after an error", about: JSON_ERROR }];
}
