import * as Flags from "@oclif/core/flags";
import { isMemberName, spaceKeyOf } from "@vclock/protocol/internal";
import { count, escapeInLine, list, shellWord } from "@vclock/toolkit/text";

import { stemsOf } from "../access/file.js";
import { examples, REQUEST_EXITS } from "../cli/about.js";
import { type RequestScope, VcCommand } from "../base/command.js";
import { ExitCode, RequestFailedError, UsageError } from "../cli/errors.js";
import { clientFlags, optionalArg } from "../base/flags.js";
import { commandLine } from "../cli/suggestions.js";
import { isDenied, mayListAll } from "../base/permissions.js";
import { type Listed, listSpaces } from "../spaces/list.js";
import { readSpace, spaceReport } from "../spaces/show.js";

/** A list of all spaces costs the servers about a second for each thousand. */
const PAGE_SPACES = 100;
const PERMISSIONS = "You need the permissions list and read for the keys of spaces.";
const MORE =
  "There are more. Give the start of a space, raise --limit, or send the list into a pipe.";
const OF_END_USERS =
  "An end user can list only the spaces that they created, and show those in which they have a role.";

/** `vc spaces [SPACE]` */
export default class Spaces extends VcCommand {
  static override summary = "List the spaces, or show one with its members.";
  static override description =
    "It needs the permissions list and read for their keys. To find the spaces, it takes their prefixes from the access file of your settings, or else looks through all keys. A link is shown by its hash, which cannot be used to join.";
  static override examples = examples({
    "List the spaces": "vc spaces",
    "List those that ann has created": "vc spaces 'spaces/{app:ann/'",
    "Show the members, open links and collections of one": "vc spaces 'spaces/{app:ann/k3q9x7}'",
  });
  static override exits = [{ code: 4, when: "vc spaces: the space has no keys" }, ...REQUEST_EXITS];
  static override documents = {
    "--json":
      'per line: {"prefix", "owner", "members": N, "isLocked", "hasSteppedDown"}; owner is the creator, and the last three are null if you may not read the members',
    SPACE:
      '{"prefix", "found", "owner", "isLocked", "hasSteppedDown", "members": [{"user", "role", "name"}], "links": [{"key", "role", "createdBy", "expires"}], "collections": [prefixes], "otherCollections": N, "otherKeys": N}',
  };
  static override synonyms = ["members", "teams"];
  static override related = ["records", "users", "access spaces"];
  static override args = {
    space: optionalArg("the space to show, or a prefix of the spaces to list"),
  };
  static override flags = {
    ...clientFlags,
    limit: Flags.integer({
      helpValue: "N",
      min: 1,
      description: `list at most this many spaces [default: ${PAGE_SPACES} at a terminal, otherwise all]`,
    }),
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Spaces);
    const settings = this.settings(flags);
    const given = args.space;
    const space = given === undefined ? undefined : spaceKeyOf(`${given}/`);
    try {
      if (space === undefined) {
        const prefixes = given === undefined ? stemsOf(flags, process.env) : [given];
        const { limit = this.ui.view.terminal && !this.ui.json ? PAGE_SPACES : Infinity } = flags;
        await this.request(settings, "looking for spaces", (scope) =>
          this.list(scope, prefixes, given, limit),
        );
        return;
      }
      if (flags.limit !== undefined)
        throw new UsageError("--limit is for a list, not for one space.");
      const document = await this.request(settings, "reading the space", (scope) =>
        readSpace(scope, space),
      );
      this.print(spaceReport(document, this.ui.view));
    } catch (error) {
      if (!isDenied(error)) throw error;
      const hint = [PERMISSIONS, OF_END_USERS];
      throw new RequestFailedError(error.code, ExitCode.notAllowed, error.message, hint, {
        cause: error,
      });
    }
  }

  private async list(
    scope: RequestScope,
    known: readonly string[],
    given: string | undefined,
    limit: number,
  ): Promise<void> {
    const { ui } = this;
    let listed = await listSpaces(scope, known, limit);
    // The access file may be missing, or that of another cluster.
    if (listed.spaces === 0 && given === undefined) listed = await listSpaces(scope, [""], limit);
    scope.quiet();
    if (ui.outputClosed) return;
    const stems = new Set([...known, ...[...listed.stems].map((stem) => `${stem}{`)]);
    const partial: string[] = [];
    for (const prefix of given === undefined && stems.size > 0 ? stems : [given ?? ""])
      if (!(await mayListAll(scope, prefix))) partial.push(prefix);
    // Also with --json: a script must not take an incomplete list for all spaces without a word.
    for (const note of gapNotes(listed, partial)) ui.note(note);
    ui.rest(this.ending(listed, given));
  }

  private ending({ spaces, first, hasMore }: Listed, given: string | undefined) {
    const { call, err } = this.ui.view;
    if (first !== undefined) {
      const next = `To show one:  ${commandLine(call, "spaces", [first])}`;
      const total = err.dim(count(spaces, "space"));
      return { remarks: [hasMore ? MORE : total, next] };
    }
    if (given === undefined) return { remarks: ["No spaces were found."] };
    const next = isMemberName(given)
      ? `For the spaces of a user:  ${commandLine(call, "access spaces", [given])}`
      : `To list all:  ${commandLine(call, "spaces")}`;
    return { notes: [`No space starts with ${escapeInLine(shellWord(given))}. ${next}`] };
  }
}

function gapNotes({ unread }: Listed, partial: readonly string[]): string[] {
  const notes: string[] = [];
  if (partial.length > 0) {
    const under = partial.includes("") ? "" : ` that start with ${list(partial.map(shellWord))}`;
    notes.push(
      `You may list only some of the keys${under}, so there can be more spaces. ${OF_END_USERS}`,
    );
  }
  if (unread > 0)
    notes.push(`You may not read the members of ${count(unread, "space")}. ${PERMISSIONS}`);
  return notes;
}
