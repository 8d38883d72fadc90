/** The options of a server that is a worker of a site. */
import type { PartRange } from "@vclock/replica/site";
import { InvalidOptionsError } from "../errors/errors.js";

/**
 * Makes a server a worker of a site: it keeps some parts of the keys, and their updates come from
 * the site's log in NATS.
 */
export interface SiteSettings {
  /**
   * Addresses of NATS servers, such as `nats://localhost:4222`. The other servers of their cluster
   * are discovered automatically.
   */
  readonly nats: readonly string[];
  /** The name of the site. It must exist: `vc site init` creates it. */
  readonly name: string;
  /**
   * The parts that this worker keeps: `"2/8"` is the second eighth, `"0-15"` are the parts 0 to 15.
   * Default: all.
   */
  readonly parts?: string | undefined;
  /**
   * A file with the credentials for NATS: a `.creds` file, or one line with an nkey seed,
   * `user:password` or a token.
   */
  readonly credentialsFile?: string | undefined;
  /** Requires TLS. Files in PEM format; without `ca`, the authorities of Node are trusted. */
  readonly tls?:
    | { readonly ca?: string; readonly cert?: string; readonly key?: string }
    | undefined;
  /**
   * How old the newest snapshot of the parts may become before this worker saves another, in
   * milliseconds. Default: 6 hours.
   */
  readonly snapshotMs?: number | undefined;
  /**
   * Continues with the worker's data if a log has lost entries that it lacks, and no snapshot has
   * them. Their updates are lost.
   */
  readonly skipsLostEntries?: boolean | undefined;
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
  const [sign, one, other] = parseParts(parts);
  const startOf = (share: number) => Math.floor((share * count) / other);
  const [first, last] = sign === "-" ? [one, other] : [startOf(one - 1), startOf(one) - 1];
  const isPossible = sign === "-" || other <= count;
  if (isPossible && first <= last && last < count) return { count, first, last };
  const why = sign === "/" ? `${other} workers cannot share them` : `${parts} are not among them`;
  throw new InvalidOptionsError(`the site has only ${count} parts, so ${why}`, {
    hint: `use parts from 0 to ${count - 1}, or at most ${count} workers`,
  });
}

/** @throws InvalidOptionsError if the text names no parts of any site */
export function parseParts(parts: string): readonly [sign: "/" | "-", one: number, other: number] {
  const [, a, sign, b] = /^(\d{1,4})([/-])(\d{1,4})$/.exec(parts) ?? [];
  const one = Number(a);
  const other = Number(b);
  if ((sign === "-" || (sign === "/" && one > 0)) && one <= other) return [sign, one, other];
  throw new InvalidOptionsError(
    `site.parts: ${JSON.stringify(parts)} is neither a share such as 2/8 nor a range such as 0-15`,
  );
}
