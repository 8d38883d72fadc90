/** The usage of each user at one server, and the users with the highest usage. */
import type { Access } from "../access/access.js";
import { missingIssuers } from "../access/missing-issuers.js";
import type { Pool } from "../clients/pool.js";
import { FIGURES, type Figure, type UserUsage } from "../telemetry/usage.js";
import type { UsageQuestion } from "../telemetry/usage.js";

export interface UsageParts {
  readonly access: Access;
  readonly watches: Pool;
  /** The stored bytes of each user. */
  readonly bytes: () => ReadonlyMap<string, number>;
}

/** A user above this share of the quota is near it. */
const NEAR = 0.9;

export class Usage {
  readonly #parts: UsageParts;

  constructor(parts: UsageParts) {
    this.#parts = parts;
  }

  /** Takes time in proportion to the number of users, and memory in proportion to the answer. */
  answer(question: UsageQuestion): UserUsage[] {
    const names =
      "names" in question
        ? question.names
        : highest(this.#usersWith(question.sort), question.limit, (name) =>
            this.#figure(question.sort, name),
          );
    return names.map((name) => usageOf(name, (figure) => this.#figure(figure, name)));
  }

  countNearQuota(): number {
    const { access, bytes } = this.#parts;
    let count = 0;
    for (const [name, stored] of bytes())
      if (stored >= NEAR * (access.quotaOf(name) ?? Infinity)) count += 1;
    return count;
  }

  /** Issuers that the access file lacks, although it bans their users, or these store something. */
  missingIssuers(): Record<"bans" | "data", string[]> | undefined {
    const { list } = this.#parts.access;
    if (list === undefined) return undefined;
    const bans = missingIssuers(list.banned, list.issuers);
    const data = missingIssuers(this.#parts.bytes().keys(), list.issuers);
    return bans.length + data.length === 0 ? undefined : { bans, data };
  }

  #usersWith(figure: Figure): Iterable<string> {
    const { access, watches, bytes } = this.#parts;
    if (figure === "bytes") return bytes().keys();
    if (figure === "requests") return access.limits.requests.users();
    return figure === "watches" ? watches.users() : access.limits.users();
  }

  #figure(figure: Figure, name: string): number {
    const { access, watches, bytes } = this.#parts;
    if (figure === "bytes") return bytes().get(name) ?? 0;
    if (figure === "requests") return access.limits.requests.of(name);
    return figure === "watches" ? watches.heldBy(name) : access.limits.connectionsOf(name);
  }
}

export function usageOf(name: string, valueOf: (figure: Figure) => number): UserUsage {
  const figures = Object.fromEntries(FIGURES.map((figure) => [figure, valueOf(figure)]));
  return { name, ...(figures as Record<Figure, number>) };
}

/** The items with the highest values above 0, the highest first. Keeps at most twice as many. */
export function highest<T>(items: Iterable<T>, limit: number, valueOf: (item: T) => number): T[] {
  let kept: { readonly item: T; readonly value: number }[] = [];
  let lowest = 0;
  const trim = (): void => {
    kept = kept.sort((a, b) => b.value - a.value).slice(0, limit);
    lowest = kept.at(-1)?.value ?? 0;
  };
  for (const item of items) {
    const value = valueOf(item);
    if (value > lowest && kept.push({ item, value }) === 2 * limit) trim();
  }
  trim();
  return kept.map(({ item }) => item);
}
