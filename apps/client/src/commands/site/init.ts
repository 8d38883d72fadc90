import * as Flags from "@oclif/core/flags";
import type { InitOptions, InitReport, InitStep } from "@vclock/nats";

import { examples } from "../../cli/about.js";
import { VcCommand } from "../../base/command.js";
import { jsonFlag, listOption, toggle } from "../../base/flags.js";
import { withProgress } from "../../cli/progress.js";
import { connectionFlags, connectionOf, NATS_EXITS, siteFlag } from "../../site/connection.js";
import { initReport, planText } from "../../site/init-report.js";

/** `vc site init` */
export default class SiteInit extends VcCommand {
  static override summary = "Create a site on NATS JetStream, or check it.";
  static override description =
    "A site logs its updates on NATS, and divides its keys into parts that any number of servers (workers) share. Use one if your keys outgrow one machine. This command creates the log, copies of other sites' logs, and a snapshot store. It is safe to run again: it changes only what is missing or different.";
  static override examples = examples({
    "Create a site on the NATS server of this machine":
      "vc site init --nats nats://localhost:4222 --site eu",
    "For an app: three copies of each update, and one part for each user's keys":
      "vc site init --nats nats://a.example,nats://b.example,nats://c.example --site eu --replicas 3 --pattern 'users/*/'",
    "Replicate the site us to the site eu":
      "vc site init --nats nats://localhost:4222 --site eu --copy us",
  });
  static override exits = NATS_EXITS;
  static override documents = {
    "--json":
      '{"site", "id", "parts", "patterns"?, "steps": [{"name", "what", "state", "replicas"}], "warnings": [{"code", "message", "hint"}], "unchecked"?: {"message", "hint"}, "next"}; next is the command that starts a worker. state is "exists", "created" or "changed", and with --dry-run "missing" or "outdated"',
  };
  static override related = ["serve", "doctor", "site move"];
  static override flags = {
    ...connectionFlags,
    ...siteFlag,
    parts: Flags.integer({
      helpValue: "N",
      description:
        "number of parts, which limits the number of workers: a power of two, the same for all sites. It cannot be changed later [default: 64]",
    }),
    pattern: listOption(
      "PATTERN",
      "keep the keys that start with the same match in one part, as 'users/*/' does for each user. It cannot be changed later [default: those of the copied site, or none]",
    ),
    replicas: Flags.integer({
      helpValue: "N",
      description: "NATS servers that store each update: 1, 3 or 5 [default: 1, or unchanged]",
    }),
    copy: listOption(
      "SITE[@DOMAIN]",
      "replicate these sites here; DOMAIN is their JetStream domain",
    ),
    batches: toggle(
      "put several updates into one log entry, which is much faster. Upgrade all workers first [default: on for a new site, or unchanged]",
      { allowNo: true },
    ),
    stamps: toggle(
      "record when each value was written, and by which user. Upgrade all workers first [default: on for a new site, or unchanged]",
      { allowNo: true },
    ),
    drop: listOption("SITE", "stop keeping log entries for these unreachable sites"),
    "dry-run": toggle("show what is missing, and change nothing"),
    ...jsonFlag,
  };

  async run(): Promise<void> {
    const { flags } = await this.parse(SiteInit);
    const { site, parts, replicas, batches, stamps, copy = [], drop } = flags;
    const copies = copy.map((text) => {
      const [name = "", domain] = text.split("@", 2);
      return { site: name, domain };
    });
    const options = {
      ...connectionOf(flags.nats, this.settings(flags)),
      site,
      parts,
      patterns: flags.pattern,
      replicas,
      batches,
      stamps,
      copies,
      drop,
    };
    const { ui } = this;
    const plan = await this.ensure({ ...options, isDryRun: true });
    if (flags["dry-run"]) {
      this.print(initReport(site, plan, ui.view));
      return;
    }
    ui.remark(planText(plan, ui.view));
    const onStep = ({ state, name }: InitStep): void => {
      if (!ui.json && state !== "exists") ui.line(`${state} ${name}`);
    };
    this.print(initReport(site, await this.ensure({ ...options, onStep }), ui.view));
  }

  private async ensure(options: InitOptions): Promise<InitReport> {
    const { initSite } = await import("@vclock/nats");
    return withProgress("waiting for NATS", process.stderr, () => initSite(options));
  }
}
