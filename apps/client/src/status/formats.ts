/** What `vc status` says about the formats of the servers' data. */
import { list } from "@vclock/toolkit/text";

import type { ServerFormat, UpServer } from "./status.js";

/** The formats of the data folders, and the number to hold before the next upgrade. */
export function formatLine(servers: readonly UpServer[]): string | undefined {
  const stored = namesBy(servers, (format) => format.stored);
  if (stored.size === 0) return undefined;
  const each = [...stored].map(([format, names]) =>
    names.length === servers.length ? `${format}` : `${format} on ${list(names)}`,
  );
  const newest = Math.min(...namesBy(servers, (format) => format.newest).keys());
  return `data format: ${each.join(", ")} (the release knows up to ${newest})`;
}

/**
 * Notes on an upgrade: holds that keep features off, holds that the data is already past, servers
 * without a hold, and servers that know fewer formats than others.
 */
export function formatNotes(servers: readonly UpServer[]): string[] {
  const holds = namesBy(servers, ({ held, newest }) => ((held ?? newest) < newest ? held : null));
  const notes = [...holds].map(
    ([held, names]) =>
      `Format ${held} is held on ${list(names)}, so newer features are off. To finish the upgrade, restart without --hold-format or VC_HOLD_FORMAT. You cannot go back afterwards.`,
  );
  const passed = namesBy(servers, ({ held, stored }) =>
    held && (stored ?? 0) > held ? held : null,
  );
  for (const [held, names] of passed)
    notes.push(`The data of ${list(names)} is already newer than format ${held}.`);
  const free = servers.filter(({ format }) => format?.held === null);
  if (holds.size > 0 && free.length > 0) {
    const names = list(free.map(({ name }) => name));
    notes.push(`No format is held on ${names}. To be able to go back, hold it on every server.`);
  }
  const known = namesBy(servers, ({ newest }) => newest);
  for (const [newest, names] of known) {
    if (newest < Math.max(...known.keys()))
      notes.push(`An older release runs on ${list(names)}: it knows formats up to ${newest}.`);
  }
  return notes;
}

/** The names of the servers, by a number of their formats. */
function namesBy(
  servers: readonly UpServer[],
  numberOf: (format: ServerFormat) => number | null,
): Map<number, string[]> {
  const names = new Map<number, string[]>();
  for (const { name, format } of servers) {
    const number = format === undefined ? null : numberOf(format);
    if (number !== null) names.set(number, [...(names.get(number) ?? []), name]);
  }
  return names;
}
