import { once } from "node:events";

import * as Flags from "@oclif/core/flags";

import type { PlaygroundRequest } from "@vclock/server";
import { list } from "@vclock/toolkit/text";

import { examples } from "../cli/about.js";
import { VcCommand } from "../base/command.js";
import { ServeError } from "../cli/errors.js";
import {
  clusterFlags,
  httpPortsFlag,
  jsonFlag,
  listOption,
  natsFlags,
  option,
  protectionFlags,
  SECURITY,
  tlsFlags,
  toggle,
} from "../base/flags.js";
import { callOf, inAnyFolder, variablesElsewhere } from "../cli/suggestions.js";
import { checkNotRunning } from "../serve/already-running.js";
import { chooseData, rememberStart, type ChosenData } from "../serve/choose-data.js";
import { planServers } from "../serve/plan.js";
import { checkPlayground, Playground } from "../serve/playground.js";
import { checkPorts, withFreePorts } from "../serve/ports.js";
import { ServePresenter } from "../serve/present.js";
import { checkProtection, signInCommand } from "../serve/protection.js";
import { stopSignals } from "../serve/stop-signals.js";
import { firstCommands, forClients, howToSeeMore, restartCommand } from "../serve/suggest.js";
import { Supervisor } from "../serve/supervise.js";
import {
  checkSite,
  checkWorkerName,
  planWorker,
  withPort,
  type WorkerFlags,
} from "../serve/worker.js";
import { findConfigFile } from "../settings/config-file.js";
import { namedConfigFile } from "../settings/layers.js";
import type { ClusterFlags } from "../settings/settings.js";
import { NATS, SITE, WITH_NATS } from "../base/site-flags.js";

function limitFlag(description: string) {
  return Flags.integer({ helpValue: "N", min: 1, helpGroup: "limits", description });
}

/** `vc serve` */
export default class Serve extends VcCommand {
  static override summary = "Start the servers, and run them until Ctrl-C.";
  static override description =
    "Each server is a process with its own data folder. Without --access-file, anyone who can connect can read and write.";
  static override examples = examples({
    "Start three servers on this machine": "vc serve",
    "Start three servers for a test, on free ports": "vc serve --ports 0 0 0 --memory --json",
    "Start the second of three servers, on its own machine":
      "vc serve --hosts a.example b.example c.example --ports 9990 --only s2",
  });
  static override exits = [
    {
      code: 1,
      when: "vc serve: no server could start, all stopped unexpectedly, or one did not stop in time; the code is 0 if you stopped the last one",
    },
  ];
  static override documents = {
    "--json":
      'per line: {"event": "listening", "name", "host", "port", "adminPort", "node", "pid"}, {"event": "ready", "names"}, {"event": "exited", "name", "code", "signal", "expected", "restart"?}, {"event": "stopped"}',
  };
  static override synonyms = ["run", "server", "start", "up"];
  static override related = ["doctor", "status", "trace"];
  static override flags = {
    ...clusterFlags,
    ports: listOption("PORT", "one per server, 0 for any [default: 9990 9980 9999]"),
    nats: Flags.string({
      ...NATS,
      helpGroup: "nats",
      dependsOn: ["site"],
      exclusive: ["only", "playground"],
    }),
    site: Flags.string({ ...SITE, ...WITH_NATS }),
    ...natsFlags,
    worker: option("N/COUNT", "serve one of COUNT equal shares of the keys, such as 2/8", {
      ...WITH_NATS,
      exclusive: ["serve-parts"],
    }),
    "serve-parts": option("FIRST-LAST", "serve these parts of the keys, such as 0-15", WITH_NATS),
    "skip-lost-entries": toggle("skip updates that no log or snapshot has", WITH_NATS),
    ...tlsFlags,
    ...protectionFlags,
    "allow-unprotected": toggle(
      "also accept connections without TLS or a cluster secret; use this only while you secure a running cluster",
      SECURITY,
    ),
    "allow-host": listOption(
      "HOST",
      "also accept HTTP requests for this host name, such as that of a load balancer [default: IP addresses, localhost, the servers' hosts and the names in the certificate]",
      SECURITY,
    ),
    "allow-origin": listOption("ORIGIN", "let pages from this origin use the HTTP API", SECURITY),
    "trust-proxy": listOption(
      "ADDRESS",
      "take the client's address from X-Forwarded-For if a request comes from this IP address or range, such as 10.0.0.0/8",
      SECURITY,
    ),
    "public-listen": option(
      "HOST:PORT",
      "also listen here, with only the routes for apps: no dashboard, metrics or backups",
      SECURITY,
    ),
    only: listOption("N|NAME", "start only these servers, by number or name"),
    data: option("DIR", "folder for the servers' data [default: .vclock]"),
    memory: toggle("keep data in memory only"),
    "hold-format": Flags.integer({
      helpValue: "N",
      min: 1,
      description:
        "write no data in a format newer than N, so that you can undo an upgrade; vc status shows the number",
    }),
    "no-compression": toggle("do not compress the changes that devices download", SECURITY),
    "max-clients": limitFlag("client connections [default: 8192]"),
    "max-watches": limitFlag(
      "watches; a user's first 8 always find room [default: a quarter of --max-requests]",
    ),
    "max-requests": limitFlag("other requests that wait for their replies [default: 32768]"),
    "max-buffer-bytes": limitFlag(
      "memory for requests and replies [default: an eighth of the memory]",
    ),
    playground: toggle("let the dashboard partition and restart servers"),
    bind: option("ADDRESS", "address to listen on [default: the server's host]"),
    ...httpPortsFlag,
    "http-bind": option("ADDRESS", "as --bind, for the HTTP ports", { aliases: ["admin-bind"] }),
    merge: listOption(
      "PREFIX=RULE",
      "merge on read: largest, smallest, latest, union, or fields (loses edits of records; use collections)",
    ),
    "trace-events": Flags.integer({
      helpValue: "N",
      min: 0,
      max: 1_000_000,
      helpGroup: "limits",
      description: "events to keep for vc trace [default: 8192]",
    }),
    ...jsonFlag,
    "log-level": Flags.string({
      helpValue: "LEVEL",
      options: ["trace", "debug", "info", "warn", "error", "fatal", "silent"],
      description:
        "trace, debug, info, warn, error, fatal or silent [default: warn on a terminal, otherwise info]",
    }),
    "log-format": Flags.string({
      helpValue: "FORMAT",
      options: ["pretty", "json"],
      default: "pretty",
      description: "pretty or json",
    }),
  };

  async run(): Promise<void> {
    this.argv = await withFreePorts(this.argv);
    const { flags: given } = await this.parse(Serve);
    const { ui } = this;
    const isWatched = process.stderr.isTTY && !ui.json && given["log-format"] === "pretty";
    const flags = { ...given, "log-level": given["log-level"] ?? (isWatched ? "warn" : "info") };
    const { nats, memory } = flags;
    const argv = this.wordsAnywhere(flags);
    const restart = (names: readonly string[]): string =>
      restartCommand(ui.view.call, argv, nats === undefined ? names : [], memory ? null : data);
    const presenter = new ServePresenter(ui, flags["log-format"], restart, flags.playground);
    const chosen = await this.chooseData(flags, presenter);
    const { settings } = chosen;
    const { data, security } = settings;
    const planned =
      nats === undefined ? planServers(settings, flags) : planWorker(settings, nats, flags);
    checkWorkerName(settings, planned, process.env, presenter.warnOf("name-ignored"));
    if (flags.playground) checkPlayground(flags, planned);
    const protection = await checkProtection(security, planned);
    await checkPorts(planned);
    if (nats === undefined)
      await checkNotRunning(settings, planned, presenter.warnOf("already-running"));
    const playground = flags.playground ? await Playground.open(planned) : undefined;
    const { stop, hurry } = stopSignals();
    await checkSite(planned, stop, presenter.warnOf("no-nats"));
    if (stop.aborted) return;
    presenter.protection(protection);
    const supervisor = new Supervisor(
      playground?.plans ?? planned,
      presenter,
      (server, message) => {
        const request = message as PlaygroundRequest | undefined;
        if (request?.type !== "playground") return;
        void playground?.answer(request, supervisor).then((reply) => server.send(reply));
      },
    );
    const asked = once(stop, "abort").then(() => undefined);
    const announce = async (): Promise<void> => {
      if (!(await supervisor.listening)) return;
      const call = withPort(callOf(argv, process.env), settings, planned);
      rememberStart(chosen, planned, { call, argv }, process.env);
      const serving = await supervisor.untilServing(asked);
      if (serving.length === 0) return;
      // The access file may have become invalid meanwhile. The servers' logs say so.
      const signIn = await signInCommand(call, security).catch(() => undefined);
      const client = forClients(call);
      const first = [variablesElsewhere(client), signIn].filter((line) => line !== undefined);
      const more = howToSeeMore(flags["log-level"], process.env["npm_lifecycle_event"]);
      presenter.ready(serving, firstCommands(client), first, more);
    };
    void announce();
    try {
      await Promise.race([asked, supervisor.gone]);
      if (!stop.aborted) throw await supervisor.unexpectedStop();
      const killed = await supervisor.stop(hurry);
      presenter.stopped();
      if (killed.length > 0)
        throw new ServeError(`Killed ${list(killed)}, which did not stop in time.`);
    } finally {
      await playground?.close();
    }
  }

  private async chooseData(
    flags: ClusterFlags & WorkerFlags,
    presenter: ServePresenter,
  ): Promise<ChosenData> {
    const settings = this.settings(flags);
    if (flags.memory || flags.nats !== undefined) return { settings };
    const warn = this.canAsk ? undefined : presenter.warnOf("starts-empty");
    return chooseData(settings, flags, { call: this.ui.view.call, argv: this.argv }, warn);
  }

  /**
   * The words of this call for another terminal, which may be in a folder without this config file.
   */
  private wordsAnywhere(flags: ClusterFlags): string[] {
    const isNamed = namedConfigFile(flags, process.env) !== undefined;
    return inAnyFolder(this.argv, isNamed ? undefined : findConfigFile(process.cwd()));
  }
}
