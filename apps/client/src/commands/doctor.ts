import { setTimeout as delay } from "node:timers/promises";

import type { Call } from "../cli/suggestions.js";
import { checkLocalData } from "../doctor/local-data.js";
import type { Settings } from "../settings/settings.js";
import { examples } from "../cli/about.js";
import { VcCommand } from "../base/command.js";
import { checkServerCertificates, checkShownCertificates } from "../doctor/certificates.js";
import { checkCluster } from "../doctor/cluster.js";
import { checkReleases } from "../status/releases.js";
import { checkConfiguration, type Configuration } from "../doctor/configuration.js";
import type { Finding } from "../status/finding.js";
import { checkServersIssuers } from "../doctor/issuers.js";
import { checkMachine, machineFacts } from "../doctor/machine.js";
import { checkMergeRules, withRunningRules } from "../doctor/merge-rules.js";
import { checkPages } from "../doctor/pages.js";
import { checkProtection, isProtected } from "../doctor/protection.js";
import { checkSecurityFiles } from "../doctor/security-files.js";
import { checkServers } from "../doctor/servers.js";
import {
  clusterFlags,
  httpPortsFlag,
  jsonFlag,
  option,
  protectionFlags,
  requestFlags,
  signInFlags,
  toggle,
} from "../base/flags.js";
import { isSdkError } from "../base/failure.js";
import {
  clusterState,
  statesAlone,
  unreachableState,
  type ClusterState,
} from "../status/status.js";
import { doctorReport } from "../doctor/report.js";
import { adminPortsOf } from "../settings/http-ports.js";
import { workerStarts } from "../settings/local-servers/start-call.js";
import { checkSites } from "../site/check-site.js";
import { describeWorkers, onlyWorkers, serversIn, workersIn } from "../status/workers.js";

/** How long a server that is behind gets to catch up. */
const CATCH_UP_MS = 1_000;

/** `vc doctor` */
export default class Doctor extends VcCommand {
  static override summary = "Check this machine and the cluster for problems.";
  static override description =
    "It checks this machine (Node, config file, data folder, limits, clock), each server, and the cluster (members, connections, releases, data, security). For each problem, it prints what to do next. It changes nothing.";
  static override examples = examples({
    "Check the cluster on this machine": "vc doctor",
    "Before you start servers: check their data folder and ports":
      "vc doctor --data /var/lib/vclock",
    "In a script: fail on warnings, too": "vc doctor --strict --json",
  });
  static override exits = [
    { code: 1, when: "vc doctor found a problem, or with --strict a warning" },
    { code: 6, when: "vc doctor has no permission to see the state of the cluster" },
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
    data: option("DIR", "data folder of the local servers [default: .vclock]"),
    ...httpPortsFlag,
    timeout: requestFlags.timeout,
    strict: toggle("exit with code 1 on warnings, too"),
    ...jsonFlag,
  };

  async run(): Promise<void> {
    const { flags } = await this.parse(Doctor);
    const configuration = checkConfiguration(flags, process.env, process.cwd());
    const { settings, configFile } = configuration;
    const { view } = this.ui;
    const machine = [...checkMachine(machineFacts()), ...configuration.findings];
    const { findings, call } =
      settings === undefined
        ? { findings: [], call: view.call }
        : await this.examine(settings, configuration, flags["http-ports"]);
    const examined = { cluster: settings?.cluster, configFile, strict: flags.strict };
    this.print(doctorReport([...machine, ...findings], examined, { ...view, call }));
  }

  /** @returns also a call whose suggested commands start the servers as they ran before */
  private async examine(
    settings: Settings,
    { configFile, credentials }: Configuration,
    adminPorts: readonly string[] | undefined,
  ): Promise<{ findings: readonly Finding[]; call: Call }> {
    const { call } = this.ui.view;
    const local = await checkLocalData(settings, call);
    const { servers } = local;
    const { security } = settings;
    const listed = { ...settings, servers, server: undefined };
    const ports = { ports: adminPortsOf(servers, adminPorts), isGiven: adminPorts !== undefined };
    const nowMs = Date.now();
    const files = await checkSecurityFiles({ security, servers, configFile, nowMs });
    const { before, after } = await this.look(listed);
    const pages = await checkPages(servers, after.servers, ports, credentials);
    const sites = servers.map(({ name }) => pages.find((page) => page.name === name)?.site);
    const up = after.servers.filter((server) => server.up);
    const isUp = up.length > 0;
    const starts = isUp && workersIn(after).length === 0 ? [] : workerStarts(call, listed);
    const workers = starts.filter(({ name }) => up.every((server) => server.name !== name));
    const described = describeWorkers(after, listed, sites);
    const state = isUp ? described : onlyWorkers(described, listed, workers);
    const isSite = workersIn(state).length > 0;
    const expected = isSite || workers.length > 0 ? serversIn(state, servers) : servers;
    const findings = [
      ...local.findings,
      ...files,
      ...(await checkServers(expected, state.servers, security, workers)),
      ...(security.tls ? await checkShownCertificates(servers, nowMs, security.tls) : []),
      ...(await checkServerCertificates(security, servers, isSite)),
      ...pages.flatMap((page) => page.findings),
      ...(isSite
        ? checkSites(state, listed, { ...call, workers })
        : checkCluster(servers, before, after, isProtected(security, pages), pages)),
      ...checkReleases(after),
      ...checkMergeRules(pages),
      ...(await checkServersIssuers(pages, files)),
      ...(isUp ? checkProtection(pages) : []),
    ];
    return { findings, call: { ...withRunningRules(local.call, pages), workers } };
  }

  /**
   * Asks all servers, and asks again after a moment if one is behind: under load, that is normal.
   */
  private async look(settings: Settings): Promise<{ before: ClusterState; after: ClusterState }> {
    const { cluster, timeoutMs } = settings;
    try {
      return await this.request(settings, "asking all servers", async ({ client, signal }) => {
        const ask = (): Promise<ClusterState> =>
          clusterState(client, cluster, { timeoutMs, signal });
        const before = await ask();
        const isBehind = before.servers.some((server) => server.up && server.lag > 0);
        return { before, after: isBehind ? await delay(CATCH_UP_MS).then(ask) : before };
      });
    } catch (error) {
      const unchanged =
        isSdkError(error) && error.code === "VC_NOT_ALLOWED"
          ? await statesAlone(settings)
          : unreachableState(error, cluster);
      return { before: unchanged, after: unchanged };
    }
  }
}
