import * as Flags from "@oclif/core/flags";
import { CausalContext } from "@vclock/clock";
import type { Client, ServerStatus } from "@vclock/sdk";
import { count } from "@vclock/toolkit/text";
import { isWorker } from "@vclock/toolkit/workers";

import { USE_ONE, WHICH_ARE_UP, sentence, toCliError } from "../../base/failure.js";
import { advice, linesOf, vc } from "../../cli/hint.js";
import { checkServers, parseAddress } from "../../settings/address.js";
import { openClient } from "../../settings/connect.js";
import { resolveSettings, type Settings } from "../../settings/settings.js";
import { examples, EXIT, REQUEST_EXITS } from "../../cli/about.js";
import { type RequestScope, VcCommand } from "../../base/command.js";
import { ExitCode, RequestFailedError, SERVERS_ELSEWHERE, UsageError } from "../../cli/errors.js";
import { clientFlags, jsonFlag, listOption, signInFlags, toggle } from "../../base/flags.js";
import { contextOfAll } from "../../keys/context-of-all.js";
import { commandLine } from "../../cli/suggestions.js";
import { serverOfNode } from "../../cli/report.js";
import { migrationReport } from "../../migrate/report.js";
import type { Migration } from "../../migrate/migration.js";

const SIDE = {
  multiple: true,
  required: true,
  helpValue: "HOST:PORT|FILE",
} as const;
const COUNTED_TWICE =
  "With --merge, counters get the sum of both sides. So those that were copied before would count twice.";
const AGAIN = "To continue, run the same command again.";

interface RecordFlags {
  readonly record: string;
  readonly merge: boolean;
  readonly authors?: boolean | undefined;
  readonly counters?: readonly string[] | undefined;
}

/** `vc site migrate` */
export default class SiteMigrate extends VcCommand {
  static override summary = "Copy the keys of a cluster into a site.";
  static override description =
    "It copies all keys, with their conflicts, TTLs and authors, and then compares both sides. Services can keep using the cluster. If it has devices of apps, use vc site move instead. Each later run copies what has changed since, including deletes: repeat it until little is left, and once more after your applications have moved to the site. A key that has changed on both sides becomes a conflict. If the command stops, run it again to resume.";
  static override examples = examples({
    "Copy the keys of a cluster on this machine into a site":
      "vc site migrate --from localhost:9990 localhost:9980 localhost:9999 --to localhost:9970",
    "The same with tokens and certificates, which two config files name":
      "vc site migrate --from old/vclock.json --to new/vclock.json",
  });
  static override exits = [
    EXIT.fileFailed,
    ...REQUEST_EXITS,
    {
      code: 6,
      when: "some keys could not be copied, for example because a value is too large for NATS; the others were",
    },
  ];
  static override documents = {
    "--json":
      '{"site", "copied", "deleted", "conflicts", "same", "changed", "numbers", "rejected", "keys": {"changed": [keys], "conflicts": [keys], "numbers": [keys]}, "errors": [{"key", "message"}], "notes", "record"}; the seven numbers are numbers of keys, and the lists have the first 20. same: equal on both sides. changed: other values in the site, because clients changed them there. numbers: integers copied as ordinary values',
  };
  static override related = ["site move", "site init", "export", "import"];
  static override flags = {
    from: Flags.string({ ...SIDE, description: "servers of the cluster, or a config file" }),
    to: Flags.string({ ...SIDE, description: "workers of the site, or a config file" }),
    record: Flags.string({
      default: "migration.jsonl",
      helpValue: "FILE",
      description: "records what was copied, for the next run",
    }),
    merge: toggle("copy into a site that already has keys; different values become conflicts"),
    counters: listOption(
      "PREFIX",
      "prefixes of counters that may be incremented on both sides: the site gets the sum. Name them in the first run",
    ),
    authors: toggle(
      "keep the authors and times of values, or fail; by default, if you may administer the site",
      { allowNo: true },
    ),
    cluster: clientFlags.cluster,
    timeout: clientFlags.timeout,
    ...signInFlags,
    ...jsonFlag,
  };

  protected override isWrite = true;

  /** It has two lists of servers, and development mode is neither. */
  protected override get reachesDevMode(): boolean {
    return false;
  }

  async run(): Promise<void> {
    const { flags } = await this.parse(SiteMigrate);
    const side = (name: "from" | "to"): Settings => {
      const [first = "", ...others] = flags[name];
      const isFile = others.length === 0 && first.endsWith(".json");
      const common = this.settings(flags);
      const settings = isFile
        ? settingsIn(first, common)
        : serversOf(common, flags[name], `--${name}`);
      return { ...settings, consistency: "quorum", server: undefined };
    };
    const from = side("from");
    const to = side("to");
    const commandAt = (name: "from" | "to", command: string, ...words: string[]): string => {
      const { serversSource } = name === "from" ? from : to;
      const at = [serversSource === `--${name}` ? "--hosts" : "--config", ...flags[name]];
      return commandLine(this.ui.view.call, command, [], [...words, ...at]);
    };
    const startedAt = performance.now();
    const result = await this.request(to, "copying", (scope) =>
      this.migrate(from, flags, scope),
    ).catch((error: unknown) => {
      const checks = [
        `To check the site:  ${commandAt("to", "doctor")}`,
        `To check the cluster:  ${commandAt("from", "doctor")}`,
      ];
      throw withSides(error, checks);
    });
    const conflicts = commandAt("to", "keys", "--conflicts");
    const { migration, site } = result;
    const elapsedMs = performance.now() - startedAt;
    const options = { site, record: flags.record, conflicts, elapsedMs };
    this.print(migrationReport(migration, options, this.ui.view));
  }

  private async migrate(
    from: Settings,
    flags: RecordFlags,
    { client: site, signal, progress }: RequestScope,
  ): Promise<{ readonly migration: Migration; readonly site: string }> {
    const [{ Migration }, { MigrationRecord }] = await Promise.all([
      import("../../migrate/migration.js"),
      import("../../migrate/migration-record.js"),
    ]);
    const { counters = [] } = flags;
    const source = await openClient(from, signal);
    let migration: Migration | undefined;
    try {
      const node = await siteOf(site);
      const record = await MigrationRecord.open(flags.record, node);
      const context = await contextOfAll(source, "", "watch", signal);
      if (context.cut.get(node) > 0) {
        const hint = "Name the servers that have the keys now with --from.";
        throw new UsageError("--from and --to are the same site.", hint);
      }
      if (record.isNew && !flags.merge) await checkEmpty(site, flags);
      await record.begin(counters);
      try {
        migration = new Migration({
          source: source.session(context.merge(CausalContext.of(record.seen))),
          site,
          record,
          counters,
          authors: flags.authors,
          signal,
          progress: (doing, keys) => progress(`${doing}: ${count(keys, "key")}`),
        });
        await migration.run();
        await record.finish();
      } finally {
        record.close();
      }
      return { migration, site: serverOfNode(node) };
    } catch (error) {
      throw migration === undefined ? error : this.failure(error, migration);
    } finally {
      await source.close();
    }
  }

  /** Says what was done, and how to continue. */
  private failure(error: unknown, { changes, writes }: Migration): RequestFailedError {
    const security = this.asked?.security;
    const { code, exitCode, message, hint } = toCliError(error, { ifUnknown: "", security });
    const text = `${sentence(message)} ${writes.untilThen(changes, "key", "copied")}`;
    const hints = [hint, writes.howToFinish(exitCode, AGAIN)];
    return new RequestFailedError(code, exitCode, text, hints, {
      cause: error,
      applied: writes.applied,
    });
  }
}

/**
 * Replaces the usual hints for unreachable servers. They name flags that this command lacks, and do
 * not distinguish `--from` from `--to`.
 */
function withSides(error: unknown, checks: readonly string[]): unknown {
  const { code, exitCode, message, hint, applied } = toCliError(error);
  const lines = linesOf(hint);
  if (lines.includes(SERVERS_ELSEWHERE)) {
    const check = "Start the servers, or correct their addresses after --from and --to.";
    return new RequestFailedError(code, exitCode, message, check, { cause: error });
  }
  const others = lines.filter((line) => line !== WHICH_ARE_UP && line !== USE_ONE);
  if (others.length === lines.length) return error;
  const hints = [checks, others];
  return new RequestFailedError(code, exitCode, message, hints, { cause: error, applied });
}

function serversOf(settings: Settings, texts: readonly string[], source: string): Settings {
  const servers = texts.map((text, i) => parseAddress(text, i + 1, source));
  return { ...settings, servers: checkServers(servers, source), serversSource: source };
}

/** All settings of a config file, and the common token if it has none. */
function settingsIn(config: string, { timeoutMs, security: { token } }: Settings): Settings {
  const settings = resolveSettings({ config, timeout: `${timeoutMs}` }, {}, process.cwd());
  const { security } = settings;
  return { ...settings, security: { ...security, token: security.token ?? token } };
}

/** @returns the id of the site @throws UsageError if `--to` is something else */
async function siteOf(site: Client): Promise<ServerStatus["node"]> {
  const status = await site.status();
  if (isWorker(status)) return status.node;
  throw new UsageError(
    `--to: ${status.name} is a server of a cluster, not a worker of a site.`,
    advice`To copy keys into another cluster, use ${vc("export")} and ${vc("import")}.`,
  );
}

/** @throws RequestFailedError */
async function checkEmpty(site: Client, { record, counters = [] }: RecordFlags): Promise<void> {
  const { done } = await site.keys("", { pageSize: 1 }).next();
  if (done === true) return;
  throw new RequestFailedError(
    "VC_USAGE",
    ExitCode.usage,
    `The site has keys already, and ${record} does not say that they were copied.`,
    [
      "If this command has copied them, name its file with --record. Otherwise, add --merge.",
      ...(counters.length > 0 ? [COUNTED_TWICE] : []),
    ].join("\n"),
  );
}
