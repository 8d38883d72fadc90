import { setTimeout as delay } from "node:timers/promises";

import * as Flags from "@oclif/core/flags";
import { list } from "@vclock/toolkit/text";

import { vc, advice } from "../cli/hint.js";
import type { ServerAddress } from "../settings/address.js";
import { isOnThisMachine } from "../settings/locality.js";
import type { Settings } from "../settings/settings.js";
import { examples } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { checkServerCertificates, checkShownCertificates } from "../doctor/certificates.js";
import { checkCluster } from "../doctor/cluster.js";
import { checkConfiguration, checkFormerNames } from "../doctor/configuration.js";
import { checkDataFolder } from "../doctor/data-folder.js";
import { findingsOf, type Finding } from "../doctor/finding.js";
import { checkMachine, machineFacts } from "../doctor/machine.js";
import { checkMergeRules, withRunningRules } from "../doctor/merge-rules.js";
import { checkPages } from "../doctor/pages.js";
import { checkProtection, isProtected } from "../doctor/protection.js";
import { checkSecurityFiles } from "../doctor/security-files.js";
import { checkServers } from "../doctor/servers.js";
import {
  clusterFlags,
  jsonFlag,
  protectionFlags,
  requestFlags,
  signInFlags,
} from "../cli/flags.js";
import { isSdkError } from "../cli/failure.js";
import {
  clusterState,
  statesAlone,
  unreachableState,
  type ClusterState,
} from "../status/status.js";
import { doctorReport } from "../doctor/report.js";
import type { View } from "../cli/style.js";
import { dataElsewhere } from "../settings/local-servers/former-data.js";
import { readRecords } from "../settings/local-servers/records.js";
import { adminPortsOf } from "../serve/plan.js";
import {
  formerFlags,
  hasFlag,
  startOf,
  workerStarts,
} from "../settings/local-servers/start-call.js";
import { checkSites } from "../site/check-site.js";
import { describeWorkers, onlyWorkers, serversIn, workersIn } from "../site/workers.js";

/** How long a server that is behind gets to catch up. */
const CATCH_UP_MS = 1_000;

/** `vc doctor` */
export default class Doctor extends VcCommand {
  static override summary = "Check this machine and the cluster for problems.";
  static override description =
    "Checks this machine (Node, config file, data folder, limits, clock), each server (whether it is up, ready, and the right one) and the cluster (members, connections, data, protection). For each problem, prints what to do next. Changes nothing.";
  static override examples = examples({
    "Check the cluster on this machine": "vc doctor",
    "Before you start servers: check their data folder and ports":
      "vc doctor --data /var/lib/vclock",
    "In a script: fail also if there is a warning": "vc doctor --strict --json",
  });
  static override exits = [
    { code: 1, when: "there is a problem, or with --strict a warning" },
    { code: 6, when: "you may not see the state of the cluster" },
  ];
  static override documents = {
    "--json":
      '{"ok", "cluster", "configFile", "totals": {"ok", "warning", "problem", "skipped"}, "findings": [{"section", "check", "server"?, "verdict", "message", "hint"?}]}',
  };
  static override synonyms = ["health"];
  static override related = ["status", "serve"];
  static override flags = {
    ...clusterFlags,
    ...signInFlags,
    ...protectionFlags,
    data: Flags.string({
      helpGroup: "CLUSTER",
      helpValue: "DIR",
      description:
        "data folder of vc serve; checked if a server is on this machine [default: .vclock]",
    }),
    "admin-ports": Flags.string({
      multiple: true,
      helpGroup: "CLUSTER",
      helpValue: "PORT|none",
      description: "ports of the page, /healthz and /metrics [default: 1000 below each port]",
    }),
    timeout: requestFlags.timeout,
    strict: Flags.boolean({
      helpGroup: "OUTPUT",
      description: "exit with code 1 also if there is a warning",
    }),
    ...jsonFlag,
  };

  async run(): Promise<void> {
    const { flags } = await this.parse(Doctor);
    const { strict, "admin-ports": adminPorts, ...cluster } = flags;
    const { settings, credentials, configFile, findings } = checkConfiguration(
      cluster,
      process.env,
      process.cwd(),
    );
    let { view } = this.ui;
    const all: Finding[] = [...checkMachine(machineFacts()), ...findings];
    if (settings !== undefined) {
      const local = await this.examineData(settings, flags.data !== undefined, view);
      view = local.view;
      all.push(...local.findings);
      const pages = adminPortsOf(local.servers, adminPorts).map((port) =>
        port === undefined ? undefined : { port, isGiven: adminPorts !== undefined },
      );
      const { servers } = local;
      const { security } = settings;
      const nowMs = Date.now();
      all.push(...(await checkSecurityFiles({ security, servers, configFile, nowMs })));
      const { before, after } = await this.look({ ...settings, servers, server: undefined });
      const shown = await checkPages(servers, after.servers, pages, credentials);
      view = { ...view, call: withRunningRules(view.call, shown) };
      const sites = servers.map(({ name }) => shown.find((page) => page.name === name)?.site);
      const listed = { ...settings, servers, server: undefined };
      const up = after.servers.filter((server) => server.up);
      const isUp = up.length > 0;
      const starts =
        isUp && workersIn(after).length === 0 ? [] : workerStarts(this.ui.view.call, listed);
      const workers = starts.filter(({ name }) => up.every((server) => server.name !== name));
      view = { ...view, call: { ...view.call, workers } };
      const described = describeWorkers(after, listed, sites);
      const state = isUp ? described : onlyWorkers(described, listed, workers);
      const isSite = workersIn(state).length > 0;
      const expected = isSite || workers.length > 0 ? serversIn(state, servers) : servers;
      all.push(
        ...(await checkServers(expected, state.servers, security, workers)),
        ...(security.tls === undefined
          ? []
          : await checkShownCertificates(servers, nowMs, security.tls)),
        ...(await checkServerCertificates(security, servers, isSite)),
        ...shown.flatMap((page) => page.findings),
        ...(isSite
          ? checkSites(state, listed, { ...this.ui.view.call, workers })
          : checkCluster(servers, before, after, isProtected(security, shown), shown)),
        ...checkMergeRules(shown),
        ...(isUp ? checkProtection(shown) : []),
      );
    }
    const examined = { cluster: settings?.cluster, configFile, strict };
    this.print(doctorReport(all, examined, view));
  }

  /**
   * Checks the data of the servers on this machine, as `vc serve` would find it.
   *
   * @param isGiven whether the user gave the folder. Otherwise the folder that has the data is checked.
   * @returns also the servers to check, and a view whose suggested commands start them with that data
   */
  private async examineData(
    settings: Settings,
    isGiven: boolean,
    view: View,
  ): Promise<{
    servers: readonly ServerAddress[];
    view: View;
    findings: readonly Finding[];
  }> {
    const names = settings.servers.filter(isOnThisMachine).map(({ name }) => name);
    if (names.length === 0) {
      return { servers: settings.servers, view, findings: [] };
    }
    const records = readRecords();
    const { call, data, last } = startOf(view.call, settings, records);
    const other =
      isGiven || data !== settings.data ? undefined : dataElsewhere(settings, names, records);
    const flagsFor = (dir: string): string[] => {
      const { flags } = formerFlags({ ...settings, data: dir }, names, call, records);
      const missing = flags.filter(([name]) => !hasFlag(call, name));
      return [
        "--data",
        dir,
        ...missing.flatMap(([name, ...values]) => [`--${name}`].concat(values)),
      ];
    };
    return {
      servers: last ?? settings.servers,
      view: { ...view, call },
      findings: [
        ...(await checkDataFolder(data)),
        ...(other === undefined
          ? []
          : [
              findingsOf("machine")(
                "other-data",
                "ok",
                `There is also data of ${list(other.names)} in ${other.dir}`,
                advice`To start with that data:  ${vc("serve", ...flagsFor(other.dir))}`,
              ),
            ]),
        ...checkFormerNames({ ...settings, data }, (value) =>
          last === undefined ? `VC_SERVERS=${value}` : vc("serve"),
        ),
      ],
    };
  }

  /** Asks all servers, and asks again after a moment if one is behind: under load, that is normal. */
  private async look(settings: Settings): Promise<{ before: ClusterState; after: ClusterState }> {
    const { cluster, timeoutMs } = settings;
    try {
      const { result } = await this.request(
        settings,
        "asking all servers",
        async ({ client, signal }) => {
          const options = { timeoutMs, signal };
          const before = await clusterState(client, cluster, options);
          if (before.servers.every((server) => !server.up || server.lag === 0)) {
            return { before, after: before };
          }
          await delay(CATCH_UP_MS);
          return { before, after: await clusterState(client, cluster, options) };
        },
      );
      return result;
    } catch (error) {
      const unchanged =
        isSdkError(error) && error.code === "VC_NOT_ALLOWED"
          ? await statesAlone(settings)
          : unreachableState(error, cluster);
      return { before: unchanged, after: unchanged };
    }
  }
}
