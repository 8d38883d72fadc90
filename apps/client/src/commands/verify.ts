import { resolve } from "node:path";

import { verifyBackup } from "../backup/verify.js";
import { VcCommand } from "../base/command.js";
import { jsonFlag, requiredArg } from "../base/flags.js";
import { examples, EXIT } from "../cli/about.js";
import { withProgress } from "../cli/progress.js";

/** `vc verify BACKUP` */
export default class Verify extends VcCommand {
  static override summary = "Check that a backup is complete and undamaged.";
  static override description =
    "It reads the whole backup of a cluster or a site, and compares all data with its checksums. It changes nothing, and needs neither a server nor room on the disk.";
  static override examples = examples({ "Check a backup": "vc verify /backup/monday" });
  static override exits = [EXIT.backupFailed];
  static override documents = {
    "--json": '{"path", "uncompressedBytes"?}; only a compressed backup has uncompressedBytes',
  };
  static override related = ["backup", "site backup", "recover"];
  static override args = { backup: requiredArg("a folder of vc backup or vc site backup") };
  static override flags = jsonFlag;

  async run(): Promise<void> {
    const { args } = await this.parse(Verify);
    const path = resolve(args.backup);
    const uncompressedBytes = await withProgress("reading the backup", process.stderr, () =>
      verifyBackup(path),
    );
    this.print({ document: { path, uncompressedBytes }, text: `${path} is intact` });
  }
}
