import type { Destination, MoveReport, MovingCluster } from "@vclock/nats/internal";
import { byteCount, list } from "@vclock/toolkit/text";

import { type Asking, askingOf } from "../../access/ask-server.js";
import { streamCopy } from "../../backup/fetch.js";
import { VcCommand } from "../../base/command.js";
import { sentence, toCliError } from "../../base/failure.js";
import {
  clusterFlags,
  httpPortsFlag,
  jsonFlag,
  requestFlags,
  signInFlags,
  toggle,
} from "../../base/flags.js";
import { examples, REQUEST_EXITS } from "../../cli/about.js";
import { RequestFailedError, UsageError } from "../../cli/errors.js";
import { type Progress, startProgress } from "../../cli/progress.js";
import { commandLine } from "../../cli/suggestions.js";
import { checkDestination } from "../../move/destination.js";
import { askMembers, clockOfAll, closeMembers, type Member } from "../../move/members.js";
import { connectionFlags, connectionOf, NATS_EXITS, siteFlag } from "../../site/connection.js";

/** How long the members may take to exchange their last updates. */
const CATCH_UP_MS = 60_000;

const CLOSING = "The servers now close. If this is interrupted, run the same command again.";
const UNFINISHED = [
  "The cluster may refuse its clients now. To finish the move, run the same command again.",
  "To go back to the cluster instead, delete the file moved in each server's data folder, and restart the servers.",
];

interface MoveFlags {
  readonly nats: string;
  readonly site: string;
  readonly yes: boolean;
  readonly force: boolean;
}

/** `vc site move` */
export default class SiteMove extends VcCommand {
  static override summary = "Move a cluster into a new site, with its devices and sessions.";
  static override description =
    "It closes all servers of the cluster to their clients, and makes their data the site's first snapshot. Then start the workers, and send the clients there. Devices go on where they were, even with pending changes. The site must be new: no worker may have run in it. You need the permission administer. If the command is interrupted, run it again.";
  static override examples = examples({
    "Move the cluster on this machine": "vc site move --nats nats://localhost:4222 --site eu",
    "Move the cluster of a config file, without a question":
      "vc site move --config old/vclock.json --nats nats://localhost:4222 --site eu --yes",
  });
  static override exits = [...REQUEST_EXITS, ...NATS_EXITS];
  static override documents = {
    "--json":
      '{"site", "id", "servers": [names], "bytes", "isNew"}; isNew is false if the move was finished before, and workers have started',
  };
  static override related = ["site init", "serve", "site migrate"];
  static override flags = {
    ...connectionFlags,
    ...siteFlag,
    yes: toggle("do not ask for confirmation"),
    force: toggle("move even if the site lacks a pattern for the prefixes of users"),
    ...clusterFlags,
    ...httpPortsFlag,
    timeout: requestFlags.timeout,
    ...signInFlags,
    ...jsonFlag,
  };

  /** Development mode has no use for a site. */
  protected override get reachesDevMode(): boolean {
    return false;
  }

  #progress: Progress | undefined;
  #bytes = 0;

  async run(): Promise<void> {
    const { flags } = await this.parse(SiteMove);
    const settings = this.settings(flags);
    this.asked = settings;
    const asking = { ...askingOf(settings, flags["http-ports"]), silenceMs: settings.timeoutMs };
    const members = await askMembers(asking);
    const { moveIntoSite } = await import("@vclock/nats/internal");
    const options = { ...connectionOf(flags.nats, settings), site: flags.site };
    try {
      this.report(
        await moveIntoSite(options, this.cluster(asking, members, flags)),
        members,
        flags,
      );
    } catch (error) {
      throw this.#progress === undefined ? error : unfinished(error);
    } finally {
      this.#progress?.stop();
    }
  }

  private cluster(asking: Asking, members: readonly Member[], flags: MoveFlags): MovingCluster {
    const [movedTo, ...others] = new Set(members.map((member) => member.movedTo));
    return {
      clock: clockOfAll(members),
      movedTo: others.length === 0 ? movedTo : undefined,
      confirm: (site) => this.confirm(site, members, flags),
      close: async (site) => {
        // Printed now, because after Ctrl-C or a kill, the cluster stays closed without a word.
        this.ui.rest({ notes: [CLOSING] });
        const progress = (this.#progress = startProgress("closing the cluster", process.stderr));
        const { address, server, clock } = await closeMembers(asking, site.id, CATCH_UP_MS);
        const { firstSnapshot } = await import("@vclock/server/internal/backup");
        const copy = streamCopy(address, asking, (bytes) => {
          this.#bytes = bytes;
          progress.update(`copying ${server}: ${byteCount(bytes)}`);
        });
        return { clock, pieces: firstSnapshot(copy, site.parts) };
      },
    };
  }

  /** @throws CliError unless the move can work, and the user agrees */
  private async confirm(
    site: Destination,
    members: readonly Member[],
    flags: MoveFlags,
  ): Promise<void> {
    checkDestination(site, members, flags.force);
    // An interrupted move may have closed all servers. Then there is nothing left to agree to.
    if (flags.yes || members.every(({ movedTo }) => movedTo === site.id)) return;
    const servers = list(members.map(({ server }) => server));
    const what = `${servers} will refuse all clients from now on.`;
    if (!this.canAsk)
      throw new UsageError(
        `The cluster can move, but ${what} This command has changed nothing.`,
        "To go on, add --yes.",
      );
    await this.confirmChange(`${what} Move into site ${flags.site}?`);
  }

  private report({ id, isNew }: MoveReport, members: readonly Member[], flags: MoveFlags): void {
    const { site } = flags;
    const servers = members.map(({ server }) => server);
    const { call } = this.ui.view;
    // The ports are those of the old servers. A config file may have the cluster's name and TLS.
    const ofSite = call.flags.filter(({ name }) => /^(?:nats|site$|cluster$|config$)/.test(name));
    const serve = commandLine({ ...call, flags: ofSite }, "serve", [], ["--access-file", "FILE"]);
    this.#progress?.stop();
    this.print({
      document: { site, id, servers, bytes: this.#bytes, isNew },
      text: `${isNew ? "moved" : "already moved:"} ${list(servers)} into site ${site}`,
      notes: isNew
        ? [
            `Now stop these servers, and start the workers with the same merge rules and access file, if they have one:  ${serve}`,
          ]
        : [],
    });
  }
}

/** Says how to continue after the cluster has begun to close. */
function unfinished(error: unknown): RequestFailedError {
  const { code, exitCode, message, hint } = toCliError(error);
  // A proxy may have cut the copy short, which is no bug.
  const isBadCopy = (error as { code?: unknown }).code === "VC_STORE_COPY";
  const hints = isBadCopy ? UNFINISHED : [hint, UNFINISHED];
  return new RequestFailedError(code, exitCode, sentence(message), hints, { cause: error });
}
