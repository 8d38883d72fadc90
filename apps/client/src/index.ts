/**
 * `vc`, the command line of vclock.
 */
import type { Command } from "@oclif/core";

import AccessAdd from "./commands/access/add.js";
import AccessBan from "./commands/access/ban.js";
import AccessErase from "./commands/access/erase.js";
import AccessIssuer from "./commands/access/issuer.js";
import AccessList from "./commands/access/list.js";
import AccessQuota from "./commands/access/quota.js";
import AccessRemove from "./commands/access/remove.js";
import AccessSpaces from "./commands/access/spaces.js";
import AccessTest from "./commands/access/test.js";
import AccessUnban from "./commands/access/unban.js";
import Add from "./commands/add.js";
import Ask from "./commands/ask.js";
import Backup from "./commands/backup.js";
import CertsInit from "./commands/certs/init.js";
import Completion from "./commands/completion.js";
import Context from "./commands/context.js";
import Delete from "./commands/delete.js";
import Dev from "./commands/dev.js";
import Doctor from "./commands/doctor.js";
import Export from "./commands/export.js";
import Import from "./commands/import.js";
import Keys from "./commands/keys.js";
import Read from "./commands/read.js";
import Records from "./commands/records.js";
import Recover from "./commands/recover.js";
import Resolve from "./commands/resolve.js";
import Restore from "./commands/restore.js";
import Serve from "./commands/serve.js";
import Shell from "./commands/shell.js";
import SiteBackup from "./commands/site/backup.js";
import SiteInit from "./commands/site/init.js";
import SiteMigrate from "./commands/site/migrate.js";
import SiteMove from "./commands/site/move.js";
import SiteRestore from "./commands/site/restore.js";
import SiteRetire from "./commands/site/retire.js";
import Spaces from "./commands/spaces.js";
import Status from "./commands/status.js";
import Trace from "./commands/trace.js";
import Update from "./commands/update.js";
import Users from "./commands/users.js";
import Verify from "./commands/verify.js";
import Watch from "./commands/watch.js";

export { commandNotFound } from "./help/command-not-found.js";

/** Every command, by name. The manual lists them in this order. */
export const COMMANDS: Readonly<Record<string, Command.Class>> = {
  read: Read,
  add: Add,
  update: Update,
  delete: Delete,
  resolve: Resolve,
  keys: Keys,
  records: Records,
  watch: Watch,
  status: Status,
  users: Users,
  spaces: Spaces,
  doctor: Doctor,
  trace: Trace,
  serve: Serve,
  dev: Dev,
  context: Context,
  completion: Completion,
  "access add": AccessAdd,
  "access issuer": AccessIssuer,
  "access list": AccessList,
  "access remove": AccessRemove,
  "access test": AccessTest,
  "access quota": AccessQuota,
  "access ban": AccessBan,
  "access unban": AccessUnban,
  "access spaces": AccessSpaces,
  "access erase": AccessErase,
  backup: Backup,
  verify: Verify,
  export: Export,
  import: Import,
  recover: Recover,
  restore: Restore,
  "certs init": CertsInit,
  "site init": SiteInit,
  "site move": SiteMove,
  "site migrate": SiteMigrate,
  "site backup": SiteBackup,
  "site restore": SiteRestore,
  "site retire": SiteRetire,
  shell: Shell,
  ask: Ask,
};
