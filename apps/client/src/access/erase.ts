/** Asks a server to erase an end user, and reports what it has removed. */

import { count, list, shellWord } from "@vclock/toolkit/text";

import { ExitCode } from "../cli/errors.js";
import type { Report } from "../cli/report.js";
import type { Call } from "../cli/suggestions.js";
import { type Asking, askServers } from "./ask-server.js";
import { type Member, membersText, noAdminNotes } from "./spaces.js";

/** The response of `POST /v1/erase`. */
export interface Erased {
  readonly user: string;
  readonly prefixes: readonly { readonly prefix: string; readonly keys: number }[];
  readonly receipts: number;
  readonly isComplete: boolean;
  readonly unreachable: readonly string[];
  /** Older servers leave out this field and the next. */
  readonly spaces?: readonly {
    readonly prefix: string;
    readonly outcome: "deleted" | "kept";
    readonly members: readonly Member[];
  }[];
  readonly dryRun?: boolean;
}

/** Older servers reject both parameters, and delete all spaces of the user without them. */
export interface EraseQuery {
  readonly user: string;
  readonly shared?: string;
  readonly dryRun?: "true";
}

/** @throws CliError */
export function askToErase(asking: Asking, query: EraseQuery): Promise<Erased> {
  const outcome = query.dryRun ? "Nothing was deleted." : "Some keys may be gone.";
  return askServers<Erased>(asking, {
    method: "POST",
    path: `/v1/erase?${new URLSearchParams({ ...query }).toString()}`,
    purpose: "erase a user",
    failure: `No server finished erasing ${query.user}. ${outcome}`,
  });
}

export function deletesShared({ spaces = [] }: Erased): boolean {
  return spaces.some(({ outcome, members }) => outcome === "deleted" && members.length > 0);
}

/** A line for each space that is kept, or that other members lose. */
export function sharedLines({ spaces = [], dryRun }: Erased): string[] {
  const verbs = dryRun
    ? { kept: "would keep", deleted: "would DELETE" }
    : { kept: "kept", deleted: "deleted" };
  return spaces
    .filter(({ outcome, members }) => outcome === "kept" || members.length > 0)
    .map(
      ({ prefix, outcome, members }) =>
        `${verbs[outcome]} ${shellWord(prefix)}, shared with ${membersText(members)}`,
    );
}

export function erasedReport(erased: Erased, call: Call): Report {
  const { user, prefixes, receipts, isComplete, unreachable, spaces = [], dryRun } = erased;
  const lines = prefixes.map(({ prefix, keys }) => `${count(keys, "key")} in ${shellWord(prefix)}`);
  const verb = dryRun ? "would erase" : "erased";
  const erasures = [...lines, count(receipts, "receipt")].map((line) => `${verb} ${line}`);
  const problems: string[] = [];
  if (!isComplete) problems.push(`Clients still write these keys. Ban ${user}, and erase again.`);
  if (unreachable.length > 0 && !dryRun)
    problems.push(`No answer from ${list(unreachable)}. Erase again when all servers are up.`);
  const kept = spaces.filter(({ outcome }) => outcome === "kept");
  const hints =
    dryRun && deletesShared(erased) ? ["To keep shared spaces, add --shared keep."] : [];
  return {
    document: erased,
    text: [...erasures, ...sharedLines(erased)].join("\n"),
    notes: [...problems, ...hints, ...noAdminNotes(user, kept, call)],
    exitCode: problems.length === 0 ? ExitCode.done : ExitCode.unavailable,
  };
}
