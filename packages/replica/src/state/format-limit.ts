/**
 * Which formats a server may write. Ask here before you create data of a kind in `FORMATS`.
 *
 * @see SPEC.md R-19
 */
import type { ReplicaConfig } from "../config.js";
import { FORMAT_MAX, FORMATS } from "./layout/format.js";

/** The newest format that a server may write. */
export interface FormatLimit {
  readonly format: number;
  /** The server that accepts no newer one. */
  readonly server: string;
}

/** The lowest of this server's own limit and those of others. */
export function lowestLimit(
  { name, holdFormat = FORMAT_MAX }: Pick<ReplicaConfig, "name" | "holdFormat">,
  others: readonly FormatLimit[] = [],
): FormatLimit {
  const own = { format: Math.min(holdFormat, FORMAT_MAX), server: name };
  return others.reduce((lowest, each) => (each.format < lowest.format ? each : lowest), own);
}

export function allows({ format }: FormatLimit, kind: keyof typeof FORMATS): boolean {
  return FORMATS[kind] <= format;
}

/**
 * Tells a client why its request is rejected.
 *
 * @param requests what needs this kind of data, in the plural
 */
export function whyNot(limit: FormatLimit, kind: keyof typeof FORMATS, requests: string): string {
  return (
    `${requests} need format ${FORMATS[kind]}, but ${limit.server} is on format ${limit.format}: ` +
    "upgrade all servers, and restart them without --hold-format"
  );
}
