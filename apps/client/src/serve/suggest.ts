/**
 * Commands that `vc serve` suggests.
 */
import { commandLine, type Call } from "../cli/suggestions.js";
import { serveAgain, type Flag } from "../settings/local-servers/start-call.js";

/** The key of the suggested commands. */
export const FIRST_KEY = "color";

/** Three commands that cause a conflict and show it. */
export function firstCommands(
  call: Call,
): readonly { readonly line: string; readonly what: string }[] {
  return [
    { line: commandLine(call, "update", [FIRST_KEY, "blue"]), what: "writes a value" },
    {
      line: commandLine(call, "update", [FIRST_KEY, "red"], ["--context", "none"]),
      what: "writes a concurrent value",
    },
    {
      line: commandLine(call, "read", [FIRST_KEY]),
      what: "shows the conflict",
    },
  ];
}

/**
 * How clients call `vc`: without the servers' certificates, if the authority's is enough for TLS.
 */
export function forClients(call: Call): Call {
  const isOwn = (text: string): boolean => /^(?:--tls-|VC_TLS_)(?:cert|key)\b/i.test(text);
  const all = [...call.flags.map(({ text }) => text), ...call.env];
  if (!all.some((text) => /^(?:--tls-ca|VC_TLS_CA)\b/.test(text))) return call;
  return {
    ...call,
    flags: call.flags.filter(({ text }) => !isOwn(text)),
    env: call.env.filter((text) => !isOwn(text)),
  };
}

/**
 * How to see more of the servers' logs, if they log only warnings.
 *
 * @param script the npm script that runs, if any: its flags need a double dash
 */
export function howToSeeMore(level: string, script: string | undefined): string | undefined {
  if (["trace", "debug", "info"].includes(level)) return undefined;
  const flag = "--log-level info";
  return script === "start"
    ? `To see more of their logs: npm start -- ${flag}`
    : `To see more of their logs, add ${flag}.`;
}

/**
 * The command that starts some of the servers again, without a playground, which needs all servers.
 *
 * @param names none for the worker of a site, which is always alone
 * @param data an absolute path, because the other terminal may be in another folder; `null` with
 *   `--memory`
 */
export function restartCommand(
  call: Call,
  argv: readonly string[],
  names: readonly string[],
  data: string | null,
): string {
  const kept: Flag[] = data === null ? [] : [["data", data]];
  const only: Flag[] = names.length === 0 ? [] : [["only", ...names]];
  return serveAgain(call, argv, [...kept, ...only], ["only", "playground", "json", "data"]);
}
