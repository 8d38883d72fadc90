import { resolve } from "node:path";

import * as Flags from "@oclif/core/flags";

import {
  membersFlags,
  membersFrom,
  membershipNotes,
  membershipText,
} from "../../backup/membership.js";
import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { jsonFlag, option, requiredArg } from "../../base/flags.js";
import { BACKUP_EXITS, carrierOf, withBackups } from "../../site/backups.js";
import { connectionFlags, connectionOf } from "../../site/connection.js";

/** `vc site restore` */
export default class SiteRestore extends VcCommand {
  static override summary = "Create a site from a backup.";
  static override description =
    "This resets the site: later updates are lost, except that spaces keep the members, links and locks that the workers' data folders have. Stop the workers first, and start NATS with empty folders. Nothing changes if NATS still has the site, or if the backup is damaged. If the command is interrupted, run it again.";
  static override examples = examples({
    "Restore a backup": "vc site restore /backup/monday --nats nats://localhost:4222",
    "Restore it on a single NATS server, to read old values":
      "vc site restore /backup/monday --nats nats://localhost:4223 --replicas 1",
  });
  static override exits = BACKUP_EXITS;
  static override documents = {
    "--json":
      '{"site", "id", "path", "bytes", "membership"}; membership is as in restore, and also has "missingParts": those that no folder has',
  };
  static override related = ["site backup", "serve"];
  static override args = { folder: requiredArg("the folder that vc site backup has made") };
  static override flags = {
    ...connectionFlags,
    replicas: Flags.integer({
      helpValue: "N",
      min: 1,
      description: "NATS servers that store each update: 1, 3 or 5 [default: as before]",
    }),
    data: option("DIR", "data folder of the workers that ran here [default: .vclock]"),
    ...membersFlags,
    ...jsonFlag,
  };

  protected override changesFiles = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(SiteRestore);
    const settings = this.settings(flags);
    const carrier = await carrierOf(settings.data, membersFrom(flags));
    const options = { ...connectionOf(flags.nats, settings), replicas: flags.replicas, carrier };
    const path = resolve(args.folder);
    const { site, id, bytes, membership } = await withBackups("restored", ({ restoreSite }) =>
      restoreSite(options, path),
    );
    this.print({
      document: { site, id, path, bytes, membership: membership ?? null },
      text: `restored site ${site} from ${path}\n${membershipText(membership)}`.trim(),
      notes: [
        ...membershipNotes(membership, flags),
        "Now start the workers. One that has run since the backup needs a new data folder.",
      ],
    });
  }
}
