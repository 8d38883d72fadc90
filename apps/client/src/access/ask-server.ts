/** Sends an operator's request to the HTTP port of one server after the other. */
import { ExitCode, RequestFailedError, UsageError } from "../cli/errors.js";
import { sentence } from "../base/failure.js";
import { httpAddressesOf } from "../serve/plan.js";
import { formatAddress, type ServerAddress } from "../settings/address.js";
import { readCredentials } from "../settings/credentials.js";
import { httpJson, type HttpOptions } from "../settings/http.js";
import type { Settings } from "../settings/settings.js";

/** A server responds only when it has finished. */
const SILENCE_MS = 600_000;

export interface Asking extends HttpOptions {
  /** With their HTTP ports. */
  readonly servers: readonly ServerAddress[];
}

export interface Question {
  readonly method: "GET" | "POST";
  readonly path: string;
  /** Completes "To …, you need the permission". */
  readonly purpose: string;
  /** The message if no server finishes. */
  readonly failure: string;
}

/**
 * @param httpPorts the flag `--http-ports`
 * @throws CliError
 */
export function askingOf(settings: Settings, httpPorts: readonly string[] | undefined): Asking {
  const servers = httpAddressesOf(settings, httpPorts);
  if (servers.length === 0) throw new UsageError("--http-ports has no port to ask");
  return { servers, credentials: readCredentials(settings.security), silenceMs: SILENCE_MS };
}

/** Each server that has answered is too old for the request, and has done nothing. */
export class TooOldError extends RequestFailedError {}

/**
 * @returns the first complete answer
 * @throws CliError
 */
export async function askServers<T>(
  { servers, ...options }: Asking,
  { method, path, purpose, failure }: Question,
): Promise<T> {
  const failures: string[] = [];
  const areOld: boolean[] = [];
  for (const server of servers) {
    const reply = await httpJson<T & { detail?: string }>(method, { ...server, path }, options);
    const { status, document } = reply;
    if (reply.failure !== undefined) {
      failures.push(`${server.name} at ${formatAddress(server)}: ${reply.failure}`);
      continue;
    }
    if (status === 200 && document !== undefined) return document;
    const detail = sentence(document?.detail ?? `HTTP status ${status}`);
    // Released servers reject a parameter that they do not know, and have no code for that.
    const isOld = status === 404 || (status === 400 && detail.startsWith("Unknown parameter"));
    if (status === 400 && !isOld) throw new UsageError(detail);
    if (status === 401 || status === 403) {
      const hint = `To ${purpose}, you need the permission administer.`;
      throw new RequestFailedError("VC_NOT_ALLOWED", ExitCode.notAllowed, detail, hint);
    }
    areOld.push(isOld);
    failures.push(`${server.name}: ${isOld ? "its release is too old for this" : detail}`);
  }
  const message = `${failure}\n  ${failures.join("\n  ")}`;
  if (areOld.length > 0 && !areOld.includes(false))
    throw new TooOldError("VC_NO_SERVER", ExitCode.unavailable, message, "Upgrade the servers.");
  const ports = " If the HTTP ports are not the default (each port minus 1000), add --http-ports.";
  const hint = `It is safe to try again.${areOld.length === 0 ? ports : ""}`;
  throw new RequestFailedError("VC_NO_SERVER", ExitCode.unavailable, message, hint);
}
