import { resolve } from "node:path";

import { byteCount } from "@vclock/toolkit/text";

import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { jsonFlag, requiredArg, toggle } from "../../base/flags.js";
import { commandLine } from "../../cli/suggestions.js";
import { BACKUP_EXITS, withBackups } from "../../site/backups.js";
import { connectionFlags, connectionOf, siteFlag } from "../../site/connection.js";

/** `vc site backup` */
export default class SiteBackup extends VcCommand {
  static override summary = "Copy the data of a site into a new folder.";
  static override description =
    "The backup has the snapshots and logs that the site has in NATS, so it keeps all keys with their conflicts, counters, TTLs, times and users. Workers keep accepting writes, and need not be running.";
  static override examples = examples({
    "Back up the site eu": "vc site backup /backup/monday --nats nats://localhost:4222 --site eu",
  });
  static override exits = BACKUP_EXITS;
  static override documents = { "--json": '{"site", "id", "path", "bytes"}' };
  static override related = ["site restore", "recover", "verify"];
  static override args = {
    folder: requiredArg("the folder for the backup: it must be new, or empty"),
  };
  static override flags = {
    compress: toggle("save compressed files, which earlier releases cannot read"),
    ...connectionFlags,
    ...siteFlag,
    ...jsonFlag,
  };

  protected override changesFiles = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(SiteBackup);
    const options = { ...connectionOf(flags.nats, this.settings(flags)), site: flags.site };
    const path = resolve(args.folder);
    const { site, id, bytes } = await withBackups("saved", ({ backUpSite }) =>
      backUpSite({ ...options, compress: flags.compress }, path),
    );
    const { err, call } = this.ui.view;
    this.print({
      document: { site, id, path, bytes },
      text: `saved site ${site} in ${path}`,
      remarks: [
        err.dim(byteCount(bytes)),
        `To restore it, start NATS with empty folders. Then:  ${err.bold(commandLine(call, "site restore", [path]))}`,
      ],
    });
  }
}
