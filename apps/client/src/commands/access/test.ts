import { findStanding, nameRole, type SpaceKey, type Standing } from "@vclock/protocol/internal";
import { AccessList, ANONYMOUS, type WriteRule } from "@vclock/server/access";
import { escapeInLine, shellWord } from "@vclock/toolkit/text";

import { accessPath, readAccess } from "../../access/file.js";
import { accessFlags } from "../../access/flags.js";
import { endUserNamed } from "../../access/issuers.js";
import { quotaLine } from "../../access/quotas.js";
import { permissionsOf } from "../../access/report.js";
import { PERMISSIONS, userNamed, type Permission } from "../../access/users.js";
import {
  allows,
  describeStanding,
  permissionFor,
  type Question,
  readStanding,
} from "../../access/verdict.js";
import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { isSdkError } from "../../base/failure.js";
import { ConfigError, ExitCode, UsageError } from "../../cli/errors.js";
import { clientFlags, option, optionalArg, requiredArg } from "../../base/flags.js";
import type { ClusterFlags } from "../../settings/settings.js";

interface Verdict {
  readonly isAllowed: boolean;
  readonly role?: string | undefined;
  readonly rule?: (WriteRule & { readonly path: string }) | undefined;
  readonly notes?: readonly string[];
}

/** `vc access test NAME PERMISSION KEY` */
export default class AccessTest extends VcCommand {
  static override summary = "Check whether a user has a permission.";
  static override description =
    "It reads the access file, and names the write rule that decides. For a key in a space, it asks the servers for the user's role. If that fails, it says so, and answers as if the space had only its owner. The exit code is 0 if the user has the permission, and 6 if not.";
  static override examples = examples({
    "May ci write flags/dark?": "vc access test ci write flags/dark",
    "May an end user of the issuer app write for her team?": `vc access test app:ann write teams/o1/plan --claims '{"org_id":"o1"}'`,
    "May an end user delete a comment in a space?":
      "vc access test app:bob delete 'spaces/{app:ann/k3}/comments/{c1~app:cy}'",
    "May clients without a token see the status?": "vc access test anonymous monitor",
  });
  static override exits = [{ code: 6, when: "vc access test: the user lacks the permission" }];
  static override documents = {
    "--json":
      '{"user", "permission", "key", "allowed", "banned", "role", "rule": {"path", "write"?, "role"?}, "storageBytes"}; role is null if none was read, and rule if none applies',
  };
  static override related = ["access list", "access add"];
  static override args = {
    name: requiredArg("the user, or an end user as ISSUER:SUBJECT"),
    permission: requiredArg("what the user wants to do", [...PERMISSIONS, "delete"]),
    key: optionalArg("the key; not for administer and monitor"),
  };
  static override flags = {
    claims: option("JSON", "the claims in an end user's token, for prefixes with {claim:NAME}"),
    ...clientFlags,
    ...accessFlags,
  };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(AccessTest);
    const { name, key } = args;
    const permission = args.permission as Permission | "delete";
    const isForKeys = permission !== "administer" && permission !== "monitor";
    if (isForKeys && key === undefined) throw new UsageError("Missing argument: KEY");
    if (!isForKeys && key !== undefined)
      throw new UsageError(`Unexpected argument: ${escapeInLine(key)}`);
    const document = readAccess(accessPath(flags, process.env));
    const isEndUser = name.includes(":");
    if (!isEndUser && flags.claims !== undefined)
      throw new UsageError("--claims is only for an end user, such as app:ann.");
    if (!isEndUser && name !== ANONYMOUS) userNamed(document, name);
    const users = new AccessList(document);
    const own = users.users.get(name);
    const user = isEndUser
      ? await endUserNamed(document, name, flags.claims)
      : own && users.effective(own);
    const isBanned = document.banned?.includes(name) === true;
    const verdict: Verdict =
      isBanned || user === undefined
        ? { isAllowed: false, notes: isBanned ? [`${name} is banned.`] : [] }
        : isForKeys
          ? await this.judge({ user, action: permission, key: key ?? "" }, flags)
          : { isAllowed: user[permission] };
    const { isAllowed, role = null, rule = null, notes = [] } = verdict;
    const what = key === undefined ? permission : `${permission} ${escapeInLine(shellWord(key))}`;
    const permissions =
      user === undefined
        ? "The access file has no user anonymous: clients without a token are rejected."
        : `${name} may ${permissionsOf(user)}.`;
    const storageBytes = user?.storageBytes ?? null;
    const quota = storageBytes === null ? [] : [`${quotaLine(document, name)}.`];
    this.print({
      document: {
        user: name,
        permission,
        key: key ?? null,
        allowed: isAllowed,
        banned: isBanned,
        role,
        rule,
        storageBytes,
      },
      text: isAllowed ? `yes, ${name} may ${what}` : `no, ${name} may not ${what}`,
      remarks: isBanned ? [] : [permissions, ...quota],
      notes: notes.map(escapeInLine),
      exitCode: isAllowed ? ExitCode.done : ExitCode.notAllowed,
    });
  }

  private async judge(question: Question, flags: ClusterFlags): Promise<Verdict> {
    const { user, action, key } = question;
    const { guardedSpace, rulingOf } = await import("@vclock/server/internal/issuers");
    const permission = permissionFor(action);
    const ruling = permission === "write" ? rulingOf(user, key, action === "delete") : undefined;
    const rule = ruling && { path: ruling.path, ...ruling.rule };
    const ofRule = ruling === undefined ? [] : [`The rule ${ruling.summary}.`];
    const space = guardedSpace(user, [permission], key);
    if (space === undefined)
      return { isAllowed: allows(question, ruling, undefined), rule, notes: ofRule };

    const found = await this.askServers(space, user.name, flags);
    const isKnown = typeof found !== "string";
    // Without the servers, only the name of the space says something: who has created it.
    const standing = isKnown ? found : findStanding(space, user.name, () => []);
    const isAllowed = allows(question, ruling, { space, standing });
    const ofRole = isKnown
      ? [describeStanding(user.name, { space, standing })]
      : [`A role in the space can change this answer, but it could not be read: ${found}`];
    const role = isKnown ? nameRole(standing) : undefined;
    return { isAllowed, role, rule, notes: [...ofRole, ...ofRule] };
  }

  /** @returns why that has failed, if it has */
  private async askServers(
    space: SpaceKey,
    user: string,
    flags: ClusterFlags,
  ): Promise<Standing | string> {
    try {
      return await this.request(this.settings(flags), "reading the role", ({ client, signal }) =>
        readStanding(client, space, user, signal),
      );
    } catch (error) {
      const isExpected = isSdkError(error)
        ? error.code !== "VC_ABORTED"
        : error instanceof ConfigError && !error.isOfFlag;
      if (!isExpected) throw error;
      return (error as Error).message;
    }
  }
}
