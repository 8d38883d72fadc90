/** The options of a server that is a worker of a site. */
import { resolve } from "node:path";
import type { PartRange } from "@vclock/replica/site";
import { record, text } from "./checks.js";
import { InvalidOptionsError } from "../errors.js";

/** Makes a server a worker of a site: it keeps some parts of the keys, and their updates come from the site's log in NATS. */
export interface SiteSettings {
  /** Addresses of NATS servers, such as `nats://localhost:4222`. The others of their cluster are found by themselves. */
  readonly nats: readonly string[];
  /** The name of the site. It must exist: `vc site init` creates it. */
  readonly name: string;
  /** The parts that this worker keeps: `"2/8"` is the second eighth, `"0-15"` are the parts 0 to 15. Default: all. */
  readonly parts?: string | undefined;
  /** A file with the credentials for NATS: a `.creds` file, or one line with `user:password` or a token. */
  readonly credentialsFile?: string | undefined;
  /** Requires TLS. Files in PEM format; without `ca`, the authorities of Node are trusted. */
  readonly tls?:
    | { readonly ca?: string; readonly cert?: string; readonly key?: string }
    | undefined;
  /** How old the newest snapshot of the parts may become before this worker saves another, in milliseconds. Default: 6 hours. */
  readonly snapshotMs?: number | undefined;
}

const FIELDS: ReadonlySet<string> = new Set<keyof SiteSettings>([
  "nats",
  "name",
  "parts",
  "credentialsFile",
  "tls",
  "snapshotMs",
]);
const TLS_FIELDS: ReadonlySet<string> = new Set(["ca", "cert", "key"]);

/** @throws InvalidOptionsError */
export function checkSite(given: SiteSettings, members: number): SiteSettings {
  known(given, FIELDS, "site");
  if (members > 1)
    throw new InvalidOptionsError("members: a worker of a site has no other members");
  const { nats, credentialsFile, tls, parts, snapshotMs } = given;
  if (!Array.isArray(nats) || nats.length === 0) {
    throw new InvalidOptionsError("site.nats: expected a list of at least one address");
  }
  if (snapshotMs !== undefined && !(Number.isSafeInteger(snapshotMs) && snapshotMs > 0)) {
    throw new InvalidOptionsError("site.snapshotMs: expected a whole number of 1 or more");
  }
  // Whether the site has these parts is known only when NATS has answered.
  if (parts !== undefined) parse(parts);
  return {
    nats: nats.map((address: unknown, index) => text(address, `site.nats[${index}]`)),
    name: text(given.name, "site.name"),
    parts,
    credentialsFile:
      credentialsFile === undefined
        ? undefined
        : resolve(text(credentialsFile, "site.credentialsFile")),
    tls: tls === undefined ? undefined : checkTls(tls),
    snapshotMs,
  };
}

/**
 * The parts that an option names.
 *
 * @param count how many parts the site has
 * @throws InvalidOptionsError if it does not have these
 * @example
 * rangeOf("2/8", 64) //=> { count: 64, first: 8, last: 15 }
 */
export function rangeOf(parts: string | undefined, count: number): PartRange {
  if (parts === undefined) return { count, first: 0, last: count - 1 };
  const [sign, one, other] = parse(parts);
  const startOf = (share: number) => Math.floor((share * count) / other);
  const [first, last] = sign === "-" ? [one, other] : [startOf(one - 1), startOf(one) - 1];
  const isPossible = sign === "-" || other <= count;
  if (isPossible && first <= last && last < count) return { count, first, last };
  const why = sign === "/" ? `${other} workers cannot share them` : `${parts} are not among them`;
  throw new InvalidOptionsError(`the site has only ${count} parts, so ${why}`, {
    hint: `use parts from 0 to ${count - 1}, or at most ${count} workers`,
  });
}

function parse(parts: string): readonly [sign: "/" | "-", one: number, other: number] {
  const [, a, sign, b] = /^(\d{1,4})([/-])(\d{1,4})$/.exec(parts) ?? [];
  const [one, other] = [Number(a), Number(b)];
  if ((sign === "-" || (sign === "/" && one > 0)) && one <= other) return [sign, one, other];
  throw new InvalidOptionsError(
    `site.parts: ${JSON.stringify(parts)} is neither a share such as 2/8 nor a range such as 0-15`,
  );
}

function checkTls(given: NonNullable<SiteSettings["tls"]>): NonNullable<SiteSettings["tls"]> {
  known(given, TLS_FIELDS, "site.tls");
  return Object.fromEntries(
    Object.entries(given).map(([field, path]) => [field, resolve(text(path, `site.tls.${field}`))]),
  );
}

function known(given: object, fields: ReadonlySet<string>, name: string): void {
  record(given, name);
  const other = Object.keys(given).find((field) => !fields.has(field));
  if (other !== undefined) throw new InvalidOptionsError(`${name}.${other}: no such option`);
}
