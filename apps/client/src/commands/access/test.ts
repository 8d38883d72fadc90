import { AccessList, ANONYMOUS, may } from "@vclock/server/access";
import { escapeInLine, shellWord } from "@vclock/toolkit/text";

import { accessPath, readAccess } from "../../access/file.js";
import { accessFlags, userArg } from "../../access/flags.js";
import { permissionsOf } from "../../access/report.js";
import { PERMISSIONS, userNamed, type Permission } from "../../access/users.js";
import { examples } from "../../cli/about.js";
import { VcCommand } from "../../cli/command.js";
import { ExitCode, UsageError } from "../../cli/errors.js";
import { optionalArg, requiredArg } from "../../cli/flags.js";

/** `vc access test NAME PERMISSION KEY` */
export default class AccessTest extends VcCommand {
  static override summary = "Check whether a user has a permission.";
  static override description =
    "It reads the access file, and needs no server. The exit code is 0 if the user has the permission, and 6 if not.";
  static override examples = examples({
    "May ci write flags/dark?": "vc access test ci write flags/dark",
    "May clients without a token see the status?": "vc access test anonymous monitor",
  });
  static override exits = [{ code: 6, when: "vc access test: the user lacks the permission" }];
  static override documents = { "--json": '{"user", "permission", "key", "allowed"}' };
  static override related = ["access list", "access add"];
  static override args = {
    name: userArg,
    permission: requiredArg("what the user wants to do", PERMISSIONS),
    key: optionalArg("the key; not for administer and monitor"),
  };
  static override flags = accessFlags;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(AccessTest);
    const { name, key } = args;
    const permission = args.permission as Permission;
    const isForKeys = permission !== "administer" && permission !== "monitor";
    if (isForKeys && key === undefined) throw new UsageError("Missing argument: KEY");
    if (!isForKeys && key !== undefined)
      throw new UsageError(`Unexpected argument: ${escapeInLine(key)}`);
    const document = readAccess(accessPath(flags, process.env));
    if (name !== ANONYMOUS) userNamed(document, name);
    const users = new AccessList(document);
    const own = users.users.get(name);
    const user = own && users.effective(own);
    const isAllowed =
      user !== undefined && (isForKeys ? may(user, permission, key ?? "") : user[permission]);
    const what = key === undefined ? permission : `${permission} ${escapeInLine(shellWord(key))}`;
    this.print({
      document: { user: name, permission, key: key ?? null, allowed: isAllowed },
      text: isAllowed ? `yes, ${name} may ${what}` : `no, ${name} may not ${what}`,
      remarks: [
        user === undefined
          ? "The access file has no user anonymous: clients without a token are rejected."
          : `${name} may ${permissionsOf(user)}.`,
      ],
      exitCode: isAllowed ? ExitCode.done : ExitCode.notAllowed,
    });
  }
}
