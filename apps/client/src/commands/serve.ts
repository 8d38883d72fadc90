import { once } from "node:events";

import * as Flags from "@oclif/core/flags";

import type { PlaygroundRequest } from "@vclock/server";
import { list } from "@vclock/toolkit/text";

import { examples } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { ServeError } from "../cli/errors.js";
import { clusterFlags, jsonFlag, natsFlags, protectionFlags, tlsFlags } from "../cli/flags.js";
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
import { checkSite, planWorker, withPort, type WorkerFlags } from "../serve/worker.js";
import { findConfigFile } from "../settings/config-file.js";
import { namedConfigFile } from "../settings/layers.js";
import type { ClusterFlags } from "../settings/settings.js";
import { NATS, SITE, WITH_NATS } from "../site/flags.js";

/** `vc serve` */
export default class Serve extends VcCommand {
  static override summary = "Start the servers, and run them until Ctrl-C.";
  static override description =
    "Starts one process per server. Each server keeps its data in its own folder, DIR/NAME, and continues with that data at the next start. Without --access-file, anyone who can connect to a port can read and write.";
  static override examples = examples({
    "Start three servers on this machine": "vc serve",
    "Start five servers": "vc serve --ports 9920 9950 9990 9980 9999",
    "Start three servers for a test, on any free ports": "vc serve --ports 0 0 0 --memory --json",
    "Start the second server of three, on its own machine":
      "vc serve --hosts a.example b.example c.example --ports 9990 --only s2 --data /var/lib/vclock",
    "Start servers with encryption and users":
      "vc serve --tls-cert 'certs/{name}.crt' --tls-key 'certs/{name}.key' --tls-ca certs/ca.crt --access-file access.json",
    "Start one of eight workers of a site on NATS, which vc site init has created":
      "vc serve --nats nats://localhost:4222 --site eu --worker 2/8",
    "Try out partitions and failures on the servers' page, without keeping data":
      "vc serve --memory --playground",
  });
  static override exits = [
    {
      code: 1,
      when: "no server could start, all stopped unexpectedly, or one did not stop in time; if others still ran until you stopped them, the code is 0",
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
    ports: Flags.string({
      multiple: true,
      helpGroup: "CLUSTER",
      helpValue: "PORT",
      description:
        "the servers' ports, s1 first; 0: any free port [default: 9990 9980 9999 on localhost]",
    }),
    nats: Flags.string({ ...NATS, dependsOn: ["site"], exclusive: ["only", "playground"] }),
    site: Flags.string({ ...SITE, dependsOn: ["nats"] }),
    ...natsFlags,
    worker: Flags.string({
      helpGroup: "SITE",
      helpValue: "N/COUNT",
      ...WITH_NATS,
      exclusive: ["serve-parts"],
      description:
        "serve one of several equal shares of the keys, such as 2/8 for the second of eight [default: all keys]",
    }),
    "skip-lost-entries": Flags.boolean({
      helpGroup: "SITE",
      ...WITH_NATS,
      description: "continue without updates that neither a log nor a snapshot has",
    }),
    "serve-parts": Flags.string({
      helpGroup: "SITE",
      helpValue: "FIRST-LAST",
      ...WITH_NATS,
      description: "serve these parts of the keys, such as 0-15",
    }),
    ...tlsFlags,
    ...protectionFlags,
    "allow-unprotected": Flags.boolean({
      helpGroup: "SECURITY",
      description:
        "also accept connections without TLS, and servers without a secret or certificate: only while you protect a running cluster",
    }),
    "allow-host": Flags.string({
      multiple: true,
      helpGroup: "SECURITY",
      helpValue: "HOST",
      description:
        "also accept HTTP requests for this host name, such as that of a load balancer [default: IP addresses, localhost, the servers' hosts and the names in the certificate]",
    }),
    "allow-origin": Flags.string({
      multiple: true,
      helpGroup: "SECURITY",
      helpValue: "ORIGIN",
      description:
        "let web pages from this origin use the HTTP API, such as https://app.example [default: only the servers' own page]",
    }),
    ...jsonFlag,
    only: Flags.string({
      multiple: true,
      helpValue: "N|NAME",
      description: "start only these servers: their numbers, from 1, or names",
    }),
    data: Flags.string({
      helpValue: "DIR",
      description: "folder for the data, with one folder per server [default: .vclock]",
    }),
    memory: Flags.boolean({
      description: "keep data in memory only: a server that stops loses it",
    }),
    playground: Flags.boolean({
      description: "let users of the page disconnect, pause and restart servers",
    }),
    bind: Flags.string({
      helpValue: "ADDRESS",
      description: "address to listen on [default: the server's host]",
    }),
    "admin-ports": Flags.string({
      multiple: true,
      helpValue: "PORT|none",
      description:
        "ports for the page, the HTTP API, /healthz and /metrics; 0: any free port [default: 1000 below each port]",
    }),
    "admin-bind": Flags.string({
      helpValue: "ADDRESS",
      description: "address for the admin ports, such as 127.0.0.1 [default: as for the servers]",
    }),
    merge: Flags.string({
      multiple: true,
      helpValue: "PREFIX=RULE",
      description:
        "merge conflicting values of keys with this prefix when they are read. Rules: largest, smallest, union (of lists), fields (of objects), latest",
    }),
    "trace-events": Flags.integer({
      helpValue: "N",
      min: 0,
      max: 1_000_000,
      description: "how many events each server keeps for vc trace; 0: none [default: 8192]",
    }),
    "log-level": Flags.string({
      options: ["trace", "debug", "info", "warn", "error", "fatal", "silent"],
      default: "info",
      helpGroup: "OUTPUT",
      description: "the lowest level that the servers log",
    }),
    "log-format": Flags.string({
      options: ["pretty", "json"],
      default: "pretty",
      helpGroup: "OUTPUT",
      description: "format of the servers' logs, which go to standard error",
    }),
  };

  async run(): Promise<void> {
    this.argv = await withFreePorts(this.argv);
    const { flags } = await this.parse(Serve);
    const { ui } = this;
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

  /** The words of this call for another terminal, which may be in a folder without this config file. */
  private wordsAnywhere(flags: ClusterFlags): string[] {
    const isNamed = namedConfigFile(flags, process.env) !== undefined;
    return inAnyFolder(this.argv, isNamed ? undefined : findConfigFile(process.cwd()));
  }
}
