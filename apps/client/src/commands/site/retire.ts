import type { Retired } from "@vclock/nats/internal";
import { count } from "@vclock/toolkit/text";

import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { jsonFlag, requiredArg } from "../../base/flags.js";
import { withProgress } from "../../cli/progress.js";
import { connectionFlags, connectionOf, NATS_EXITS, siteFlag } from "../../site/connection.js";

/** `vc site retire` */
export default class SiteRetire extends VcCommand {
  static override summary = "Let the other sites go on without a lost one.";
  static override description =
    "Each remaining site gets all updates of the lost site that any of them has, so none waits for it any more. Updates that none of them has are lost, even if the site returns. Run it once, with any remaining site as --site. All of them must be reachable from there, and their workers keep running. If the command is interrupted, run it again.";
  static override examples = examples({
    "The site us is lost, and eu remains":
      "vc site retire us --nats nats://localhost:4222 --site eu",
    "Two sites are lost": "vc site retire us,ap --nats nats://localhost:4222 --site eu",
  });
  static override exits = NATS_EXITS;
  static override documents = {
    "--json":
      '{"retired": [{"site", "end", "survivors": [{"site", "had", "needsSnapshots"}]}]}; end is the last entry of the lost log, and had the last one that the survivor had before, or null if it had no copy',
  };
  static override related = ["doctor", "site init"];
  static override args = {
    lost: requiredArg("the lost site, or several with commas between them"),
  };
  static override flags = { ...connectionFlags, ...siteFlag, ...jsonFlag };

  async run(): Promise<void> {
    const { args, flags } = await this.parse(SiteRetire);
    const options = { ...connectionOf(flags.nats, this.settings(flags)), site: flags.site };
    const { retireSites } = await import("@vclock/nats/internal");
    const retired = await withProgress("copying the last updates", process.stderr, () =>
      retireSites(options, args.lost.split(",")),
    );
    this.print({
      document: { retired },
      text: retired.flatMap(linesOf).join("\n"),
      notes: retired.flatMap(notesOf),
    });
  }
}

function linesOf({ site, end, survivors }: Retired): string[] {
  const each = survivors.map(({ site: name, had }) => {
    const lacked = end - (had ?? 0);
    return `  ${name} ${lacked === 0 ? "had all of it" : `lacked ${count(lacked, "entry", "entries")}`}`;
  });
  return [`retired site ${site}: its log ends with entry ${end}`, ...each];
}

function notesOf({ survivors }: Retired): string[] {
  const notes: string[] = [];
  for (const { site, had, needsSnapshots } of survivors) {
    if (had === null) notes.push(`Restart the workers of site ${site}, so that they read the log.`);
    if (needsSnapshots) {
      notes.push(
        `Some entries that site ${site} lacked are only in snapshots. Its workers load these, and vc doctor reports until when they wait.`,
      );
    }
  }
  return notes;
}
