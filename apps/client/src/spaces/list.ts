/** Lists spaces as a stream: few of them are in memory. */
import { outline, type SpaceKey } from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";
import { type Cell, columns, count } from "@vclock/toolkit/text";

import type { RequestScope } from "../base/command.js";
import type { Ui } from "../cli/ui.js";
import { isDenied } from "../base/permissions.js";
import { Members, type Space } from "./members.js";

/** So many spaces are read at a time, and printed together. */
const BATCH_SPACES = 50;

/** The last three are `null` if the user may not read the members. */
interface Summary {
  readonly prefix: string;
  readonly owner: string;
  readonly members: number | null;
  readonly isLocked: boolean | null;
  readonly hasSteppedDown: boolean | null;
}

export interface Listed {
  spaces: number;
  /** The spaces whose members the user may not read. */
  unread: number;
  first: string | undefined;
  /** Whether the limit has left some out. */
  hasMore: boolean;
  readonly stems: Set<string>;
}

/**
 * Prints the spaces under some prefixes, until there are no more, `limit` are printed, or the
 * reader closes the pipe.
 */
export async function listSpaces(
  scope: RequestScope,
  prefixes: readonly string[],
  limit: number,
): Promise<Listed> {
  const { client, signal, ui } = scope;
  const listed: Listed = {
    spaces: 0,
    unread: 0,
    first: undefined,
    hasMore: false,
    stems: new Set(),
  };
  const table = new Table(ui);
  for await (const found of batchesOf(scope, prefixes, limit + 1)) {
    const batch = found.slice(0, limit - listed.spaces);
    listed.hasMore = batch.length < found.length;
    if (batch.length === 0) break;
    const summaries = await Promise.all(batch.map((space) => summaryOf(client, space, signal)));
    scope.quiet();
    await ui.lines(ui.json ? jsonLines(summaries) : table.lines(summaries));
    listed.spaces += batch.length;
    listed.unread += summaries.filter(({ members }) => members === null).length;
    listed.first ??= batch[0]?.space;
    for (const { stem } of batch) listed.stems.add(stem);
    if (ui.outputClosed) break;
  }
  return listed;
}

type Found = Space & Pick<SpaceKey, "stem">;

async function* batchesOf(
  { client, signal, progress }: RequestScope,
  prefixes: readonly string[],
  limit: number,
): AsyncGenerator<Found[]> {
  let batch: Found[] = [];
  let left = limit;
  let others = 0;
  for (const prefix of prefixes) {
    for await (const item of outline(client, prefix, signal)) {
      if (item.type === "space") batch.push(item);
      else others += 1;
      if (others > 0 && others % 1_000 === 0)
        progress(`looking for spaces, past ${count(others, "other key")}: a PREFIX is faster`);
      if (batch.length < Math.min(BATCH_SPACES, left)) continue;
      yield batch;
      left -= batch.length;
      if (left === 0) return;
      batch = [];
    }
  }
  if (batch.length > 0) yield batch;
}

async function summaryOf(client: Client, space: Space, signal: AbortSignal): Promise<Summary> {
  const names = { prefix: space.space, owner: space.owner };
  try {
    const found = await Members.read(client, space, signal);
    const members = found.list().filter(({ role }) => role !== "none").length;
    return { ...names, members, isLocked: found.isLocked, hasSteppedDown: found.hasSteppedDown };
  } catch (error) {
    if (!isDenied(error)) throw error;
    return { ...names, members: null, isLocked: null, hasSteppedDown: null };
  }
}

function jsonLines(summaries: readonly Summary[]): string {
  return summaries.map((each) => `${JSON.stringify(each)}\n`).join("");
}

/** Such as `locked, owner stepped down`. */
export function stateText(state: Pick<Summary, "isLocked" | "hasSteppedDown">): string {
  const states = [state.isLocked && "locked", state.hasSteppedDown && "owner stepped down"];
  return states.filter(Boolean).join(", ");
}

/** A table that is printed in pieces. Its columns only grow. */
class Table {
  readonly #ui: Ui;
  #headings = ["space", "owner", "members", "state"];
  #hasBegun = false;

  constructor(ui: Ui) {
    this.#ui = ui;
  }

  lines(summaries: readonly Summary[]): string {
    const { dim, bold } = this.#ui.view.out;
    const rows = summaries.map((each): Cell[] => [
      { text: each.prefix, style: bold },
      { text: each.owner },
      { text: String(each.members ?? "?"), right: true },
      { text: stateText(each) },
    ]);
    const headings = this.#headings.map((text) => ({ text, style: dim }));
    const lines = columns([headings, ...rows]).split("\n");
    if (this.#hasBegun) lines.shift();
    this.#hasBegun = true;
    this.#headings = this.#headings.map((text, at) =>
      text.padEnd(Math.max(...rows.map((row) => row[at]?.text.length ?? 0))),
    );
    return `${lines.join("\n")}\n`;
  }
}
