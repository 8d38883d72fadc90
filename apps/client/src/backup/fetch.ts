/**
 * Asks a running server for a copy of its data, and saves it.
 */
import type { IncomingMessage } from "node:http";
import { mkdirSync, readdirSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { advice, vc } from "../cli/hint.js";
import { checkName, formatAddress, type ServerAddress } from "../settings/address.js";
import type { Credentials } from "../settings/credentials.js";
import { httpGet, httpJson, type HttpOptions } from "../settings/http.js";
import {
  ExitCode,
  ignoringErrors,
  interrupted,
  RequestFailedError,
  UsageError,
  type CliError,
} from "../cli/errors.js";
import { BackupError, toBackupError } from "./errors.js";

const PATH = "/v1/backup";

/** The idle timeout is long, because a busy server or a slow disk can stall the transfer. */
const SILENCE_MS = 30_000;

export interface SavedBackup {
  readonly server: string;
  /** The folder of the server in the backup. */
  readonly path: string;
  /** How much has arrived, without compression. */
  readonly bytes: number;
  /** The format of the data, if this release does not know it. */
  readonly unknownFormat?: number;
}

export interface FetchOptions {
  readonly credentials: Credentials;
  readonly timeoutMs: number;
  /** Whether to save one compressed file instead of a store. */
  readonly compress: boolean;
  readonly signal: AbortSignal;
  /** Receives the server's name, and how much has arrived. */
  readonly progress: (server: string, bytes: number) => void;
  /** Receives a problem that does not affect the backup itself. */
  readonly warn: (message: string) => void;
}

/**
 * Saves the data of the first server that answers.
 *
 * @param sources servers, with their HTTP ports
 * @param dir the folder of the backup: new, or empty
 * @throws CliError; there is no backup then
 */
export async function fetchBackup(
  sources: readonly ServerAddress[],
  dir: string,
  options: FetchOptions,
): Promise<SavedBackup> {
  const isNew = claimFolder(dir);
  try {
    const { source, response } = await firstAnswer(sources, options);
    const saved = await save(response, dir, options);
    await confirm(source, options);
    return saved;
  } catch (error) {
    if (isNew) ignoringErrors(() => rmdirSync(dir));
    throw options.signal.aborted ? interrupted() : error;
  }
}

/**
 * The copy of one server, as it arrives.
 *
 * @param progress receives how many bytes have arrived
 * @throws CliError
 */
export async function* streamCopy(
  source: ServerAddress,
  { credentials }: HttpOptions,
  progress: (bytes: number) => void,
): AsyncGenerator<Uint8Array, void> {
  const { signal } = new AbortController();
  const { response } = await firstAnswer([source], { credentials, timeoutMs: SILENCE_MS, signal });
  yield* piecesOf(response, source.name, progress);
}

async function* piecesOf(
  response: IncomingMessage,
  server: string,
  progress: (bytes: number) => void,
): AsyncGenerator<Uint8Array, void> {
  let bytes = 0;
  try {
    for await (const chunk of response) {
      progress((bytes += (chunk as Uint8Array).length));
      yield chunk as Uint8Array;
    }
  } catch (cause) {
    const message = `the connection to ${server} broke before the backup was complete`;
    throw new BackupError(message, "Try again. Nothing was saved.", { cause });
  }
}

/** Reports to the server that the backup is saved, for its metrics. */
async function confirm(
  { name, host, port }: ServerAddress,
  { credentials, timeoutMs, signal, warn }: FetchOptions,
): Promise<void> {
  const target = { host, port, path: `${PATH}/saved` };
  const options = { credentials, silenceMs: timeoutMs, signal };
  const { status, failure } = await httpJson("POST", target, options);
  // Older servers have no such route.
  if (status === 200 || status === 404) return;
  const why = failure ?? `HTTP status ${status}`;
  warn(`The backup is complete, but the metrics of ${name} may not show it: ${why}.`);
}

/** @returns whether it was created */
function claimFolder(dir: string): boolean {
  try {
    const isNew = mkdirSync(dir, { recursive: true, mode: 0o700 }) !== undefined;
    // A process that was killed may have left an incomplete copy. It is replaced.
    if (readdirSync(dir).every((name) => name.endsWith(".incomplete"))) return isNew;
  } catch (error) {
    throw toBackupError(error, `cannot write to ${dir}`);
  }
  throw new UsageError(
    `${dir} is not empty`,
    "Give a new folder: a backup never replaces another.",
  );
}

async function firstAnswer(
  sources: readonly ServerAddress[],
  { credentials, timeoutMs, signal }: Pick<FetchOptions, "credentials" | "timeoutMs" | "signal">,
): Promise<{ source: ServerAddress; response: IncomingMessage }> {
  const failures: string[] = [];
  for (const source of sources) {
    const { name, host, port } = source;
    let response: IncomingMessage;
    try {
      const target = { host, port, path: PATH };
      response = await httpGet(target, { credentials, silenceMs: timeoutMs, signal });
    } catch (error) {
      signal.throwIfAborted();
      failures.push(`${name} at ${formatAddress(source)}: ${(error as Error).message}`);
      continue;
    }
    if (response.statusCode === 200) return { source, response };
    const refusal = await refusalOf(response, name);
    // If this server is only unavailable, try the next one.
    if (refusal.exitCode !== ExitCode.unavailable || sources.length === 1) throw refusal;
    failures.push(refusal.message);
  }
  throw new RequestFailedError(
    "VC_NO_SERVER",
    ExitCode.unavailable,
    `No server sent a backup.\n  ${failures.join("\n  ")}`,
    "Backups use the HTTP ports. If these are not the default (each port minus 1000), add --http-ports.",
  );
}

/** What a server says instead of sending a backup. */
async function refusalOf(response: IncomingMessage, name: string): Promise<CliError> {
  let text = "";
  for await (const chunk of response.setEncoding("utf8")) text += String(chunk).slice(0, 10_000);
  const status = response.statusCode ?? 0;
  if (status === 404) {
    const message = `${name} cannot be copied while it runs: its version of vclock is too old`;
    const hint = `Stop ${name}, copy its data folder, and start it again.`;
    return new RequestFailedError("VC_VERSION_MISMATCH", ExitCode.notAllowed, message, hint);
  }
  const { detail, code } = ignoringErrors(() => JSON.parse(text) as Record<string, string>) ?? {};
  const message = detail ?? `${name} answered with HTTP status ${status}`;
  if (code === "worker") {
    return new BackupError(
      message,
      advice`To back up the site, use vc site backup. To save only its keys:  ${vc("export")} > keys.jsonl`,
    );
  }
  if (status === 401 || status === 403) {
    const hint = "To make a backup, a user needs the permission administer.";
    return new RequestFailedError("VC_NOT_ALLOWED", ExitCode.notAllowed, message, hint);
  }
  return new RequestFailedError("VC_UNAVAILABLE", ExitCode.unavailable, message);
}

async function save(
  response: IncomingMessage,
  dir: string,
  { compress, credentials, progress, signal }: FetchOptions,
): Promise<SavedBackup> {
  response.socket.setTimeout(SILENCE_MS);
  const server = checkName(String(response.headers["vclock-server"]), "the server's answer");
  const path = join(dir, server);
  // Whether the server has an access file. An older server does not say: the token is then the best
  // evidence.
  const said = response.headers["vclock-protected"] ?? String(credentials.token !== undefined);
  let bytes = 0;
  async function* counted(): AsyncGenerator<Uint8Array, void> {
    // Write the marker into the incomplete copy, so that a finished backup never lacks it.
    if (said === "true") writeFileSync(join(`${path}.incomplete`, "protected"), "");
    yield* piecesOf(response, server, (arrived) => progress(server, (bytes = arrived)));
  }
  try {
    const { loadAnyCopy } = await import("@vclock/server/backup");
    const { saveCompressedCopy } = await import("@vclock/server/internal/backup");
    const unknownFormat = compress
      ? await saveCompressedCopy(path, counted(), signal)
      : await loadAnyCopy(path, counted());
    return { server, path, bytes, ...(unknownFormat !== undefined && { unknownFormat }) };
  } catch (error) {
    throw toBackupError(error, `cannot save the backup of ${server}`);
  } finally {
    response.destroy();
  }
}
