/** What operators see of the formats of stored data (SPEC.md R-19). */
import type { Note } from "@vclock/replica";
import { FORMAT_MAX } from "@vclock/replica/inspect";
import type { Settings } from "../config/options.js";
import type { OpenedStore } from "./data-dir.js";

export interface FormatDocument {
  /** The format of the data directory; `null` for data in memory. */
  readonly stored: number | null;
  /** The newest that this release knows. */
  readonly newest: number;
  /** The option `holdFormat`. */
  readonly held: number | null;
}

export function describeFormat({ holdFormat }: Settings, store?: OpenedStore): FormatDocument {
  return { stored: store?.format ?? null, newest: FORMAT_MAX, held: holdFormat ?? null };
}

export function formatNote(from: number | undefined, to: number | undefined): Note {
  const effect = `releases without format ${to} no longer open the data folder`;
  return { level: "info", event: "format raised", fields: { from, to, effect } };
}
