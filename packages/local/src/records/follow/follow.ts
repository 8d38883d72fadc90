/**
 * Follows records through a client. It notes the position of the stream of changed keys, lists all
 * records, and then follows that stream. A changed key only says which record to read again.
 *
 * @see SPEC.md C-10
 */
import type { Fields } from "@vclock/protocol/internal";
import { type Access, InvalidOptionError, LostError } from "@vclock/sdk";
import { decode } from "../model/decode.js";
import { tick } from "../model/edit-base.js";
import type { Stored } from "../model/stored.js";
import { type Table, tableOf, warnOfPlaceholder } from "../model/table.js";
import type { FollowOptions, RecordChange, RecordChanges } from "./api.js";
import { type Batch, nextBatch } from "./batches.js";
import { findAll, findEach, findIn, type Found } from "./find.js";
import { checkPattern, type Pattern } from "./pattern.js";
import { type Position, positionOf, tokenOf } from "./position.js";
import { Source, type Terms } from "./source.js";

const OWN_OPTIONS = ["since", "once", "giveUpMs", "signal"];
/** How many records are remembered, so that the same state is not reported twice in a row. */
const REPORTED_MAX = 10_000;

type Change = RecordChange<Fields>;
type Changes = AsyncGenerator<Change, void, undefined>;

/**
 * Follows the records of a collection in all spaces, or under the prefixes of all users. Each
 * change has the whole record. It skips none, even across restarts, but may repeat some.
 *
 * @param client of a user who may read, list and watch all keys before the `*`
 * @param pattern the prefix of a collection, in which one `*` can stand for a space or a user
 * @throws {InvalidOptionError | InvalidKeyError | InvalidContextError}
 * @example
 * for await (const change of followRecords(client, pattern, { schema: Card, since }))
 *   if (change.type === "changed") console.log(change.parent, change.record.title);
 */
export function followRecords<T extends object, Input extends object = T>(
  client: Access,
  pattern: string,
  options: FollowOptions<T, Input>,
): RecordChanges<T>;
export function followRecords(
  client: Access,
  text: string,
  options: FollowOptions<Fields>,
): RecordChanges<Fields> {
  const pattern = checkPattern(text);
  const table = tableOf(client, text, options, OWN_OPTIONS);
  warnOfPlaceholder(table, text.replace("*", ""));
  if (table.local !== undefined) {
    const hint = "In an app, use the method subscribe of a collection.";
    throw new InvalidOptionError("followRecords needs a client, not a local copy", { hint });
  }
  // The change `invalid` takes the place of the default warning.
  const { since = "beginning", onInvalid = () => {} } = options;
  const start = since === "beginning" || since === "now" ? since : positionOf(pattern, since);
  const follower = new Follower(client, pattern, { ...table, onInvalid }, termsOf(options));
  const changes = follower.follow(start);
  return Object.defineProperty(changes, "token", {
    get: () => follower.token,
  }) as Changes & RecordChanges<Fields>;
}

function termsOf({ once, giveUpMs, signal }: Terms): Terms {
  if (once !== undefined && typeof once !== "boolean")
    throw new InvalidOptionError("once must be true or false");
  if (giveUpMs !== undefined && !(giveUpMs >= 0))
    throw new InvalidOptionError(`giveUpMs must be a number of at least 0, not ${giveUpMs}`);
  return { once, giveUpMs, signal };
}

type Start = Position | "beginning" | "now";

class Follower {
  token: string | undefined;
  readonly #client: Access;
  readonly #pattern: Pattern;
  readonly #table: Table;
  readonly #terms: Terms;
  /** The versions of the latest reported records, by the keys of their heads. */
  readonly #reported = new Map<string, string>();

  constructor(client: Access, pattern: Pattern, table: Table, terms: Terms) {
    this.#client = client;
    this.#pattern = pattern;
    this.#table = table;
    this.#terms = terms;
  }

  follow(start: Start): Changes {
    if (typeof start === "object") this.token = tokenOf(this.#pattern, start);
    return this.#untilAborted(this.#acrossRestores(start));
  }

  async *#untilAborted(changes: Changes): Changes {
    const { signal } = this.#terms;
    try {
      for await (const change of changes) {
        if (signal?.aborted) return;
        this.token = change.token;
        yield change;
      }
    } catch (error) {
      if (!signal?.aborted) throw error;
    }
  }

  /** After a restore, the position means nothing, and any record may have gone back. */
  async *#acrossRestores(start: Start): Changes {
    for (let isLost = false; ; isLost = true) {
      try {
        return yield* this.#from(isLost ? "beginning" : start, isLost);
      } catch (error) {
        if (!(error instanceof LostError)) throw error;
        this.#reported.clear();
      }
    }
  }

  async *#from(start: Start, isLost: boolean): Changes {
    const pattern = this.#pattern;
    const source = new Source(this.#client, this.#terms);
    const known = typeof start === "object" ? start : undefined;
    const pages = source.changes(pattern, known?.keys);
    // This comes before the listing, which must show all that the stream does not.
    let batch = await nextBatch(pages, pattern);
    if (batch === undefined) return;
    let keys = known?.keys ?? batch.token;
    const listed = start === "beginning" ? "start" : known?.listed;

    const token = tokenOf(pattern, { keys, listed });
    if (isLost) yield { type: "gap", token };
    this.token = token;
    if (listed !== undefined) {
      for await (const found of findAll(source, pattern, listed))
        yield await this.#changeOf(found, tokenOf(pattern, { keys, listed: found.place }));
    }
    while (batch !== undefined) {
      yield* this.#report(source, batch, tokenOf(pattern, { keys }));
      keys = batch.token;
      this.token = tokenOf(pattern, { keys });
      batch = await nextBatch(pages, pattern);
    }
  }

  /** Only the last change gets the batch's token, because an earlier one would skip the rest. */
  async *#report(source: Source, batch: Batch, before: string): Changes {
    const findings = [
      findEach(source, batch.places.values()),
      ...Array.from(batch.unlocked, (space) => findIn(source, this.#pattern, space)),
    ];
    let held: Change | undefined = batch.hasGap ? { type: "gap", token: before } : undefined;
    for (const finding of findings) {
      for await (const found of finding) {
        if (this.#reported.get(found.stored.key) === versionsOf(found.stored)) continue;
        if (held !== undefined) yield held;
        held = await this.#changeOf(found, before);
      }
    }
    if (held !== undefined) yield { ...held, token: tokenOf(this.#pattern, { keys: batch.token }) };
  }

  async #changeOf({ place, stored }: Found, token: string): Promise<Change> {
    this.#remember(stored);
    const table = { ...this.#table, prefix: place.prefix };
    const decoded = await decode(table, stored, { readAt: tick() });
    if (decoded === undefined) return { type: "deleted", ...place, token };
    const { record, invalid } = decoded;
    if (invalid === undefined) return { type: "changed", ...place, record, token };
    table.onInvalid(invalid);
    return { type: "invalid", ...place, ...invalid, token };
  }

  #remember(stored: Stored): void {
    // Clearing all at once costs a repeat at worst.
    if (this.#reported.size >= REPORTED_MAX) this.#reported.clear();
    this.#reported.set(stored.key, versionsOf(stored));
  }
}

/** The same text for two reads of a record only if nothing has changed in between. */
function versionsOf({ reads, state }: Stored): string {
  if (state === "deleted") return "";
  const dots = [...reads.values()].flatMap((read) => read.dots);
  return dots.map(({ node, counter }) => `${node}:${counter}`).join();
}
