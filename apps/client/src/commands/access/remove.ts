import * as Flags from "@oclif/core/flags";
import { count } from "@vclock/toolkit/text";

import { accessPath, editAccess } from "../../access/file.js";
import { accessFlags, userArg } from "../../access/flags.js";
import { changed, permissionsOf, tokensOf, userDocument, userOf } from "../../access/report.js";
import {
  removeOtherTokens,
  removePermissions,
  removeUser,
  PERMISSIONS,
} from "../../access/users.js";
import { examples } from "../../cli/about.js";
import { VcCommand } from "../../cli/command.js";

function permissionFlag(description: string) {
  return Flags.boolean({
    helpGroup: "PERMISSION",
    description: `remove only the permission to ${description}`,
  });
}

/** `vc access remove NAME` */
export default class AccessRemove extends VcCommand {
  static override summary = "Remove a user, old tokens, or permissions.";
  static override description =
    "Without further flags, removes the user with all tokens. Servers disconnect clients whose token is removed.";
  static override examples = examples({
    "Remove a user": "vc access remove ci",
    "Keep only the newest token, when nothing uses the others":
      "vc access remove ci --other-tokens",
    "Let ci write no keys": "vc access remove ci --write",
  });
  static override documents = { "--json": '{"removed", "user"}; user is null if it was removed' };
  static override related = ["access add", "access list"];
  static override args = { name: userArg };
  static override flags = {
    "other-tokens": Flags.boolean({ description: "remove only the tokens before the newest" }),
    read: permissionFlag("read"),
    write: permissionFlag("write"),
    list: permissionFlag("list keys"),
    watch: permissionFlag("follow changes"),
    administer: permissionFlag("administer"),
    monitor: permissionFlag("see status and metrics"),
    ...accessFlags,
  };

  protected override changesFiles = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(AccessRemove);
    const { name } = args;
    const path = accessPath(flags, process.env);
    const permissions = PERMISSIONS.filter((permission) => flags[permission]);
    const isWhole = permissions.length === 0 && !flags["other-tokens"];
    const { document } = await editAccess(path, (present) => {
      if (isWhole) return { document: removeUser(present, name) };
      const less = removePermissions(present, name, permissions);
      return { document: flags["other-tokens"] ? removeOtherTokens(less, name) : less };
    });
    const user = isWhole ? undefined : userOf(document, name);
    this.print({
      document: {
        removed: isWhole,
        user: user === undefined ? null : userDocument(document, user),
      },
      text:
        user === undefined
          ? `removed ${name}`
          : `${name} may ${permissionsOf(user)}, and has ${count(tokensOf(document, user), "token")}`,
      remarks: [changed(path)],
    });
  }
}
