import { join } from "node:path";

import * as Flags from "@oclif/core/flags";

import type { PlaygroundRequest } from "@vclock/server";
import { list } from "@vclock/toolkit/text";

import { findConfigFile } from "../settings/config-file.js";
import type { ClusterFlags, Settings } from "../settings/settings.js";
import { examples } from "../cli/about.js";
import { VcCommand } from "../cli/command.js";
import { ConfigError, ServeError } from "../cli/errors.js";
import { clusterFlags, jsonFlag, protectionFlags, tlsFlags } from "../cli/flags.js";
import { NATS, NATS_CREDS, SITE, WITH_NATS } from "../site/flags.js";
import { checkNotRunning } from "../serve/already-running.js";
import { callOf, inAnyFolder, variablesElsewhere } from "../cli/suggestions.js";
import { askForData, formerDataNote } from "../serve/ask-for-data.js";
import {
  dataElsewhere,
  formerData,
  hasData,
  rememberData,
} from "../settings/local-servers/former-data.js";
import { withFreePorts } from "../serve/free-ports.js";
import { formerFlags, rememberFlags, wordsOf } from "../settings/local-servers/former-flags.js";
import { checkNames, rememberNames } from "../serve/former-names.js";
import {
  checkNoWorkers,
  rememberWorkers,
  type ServeCall,
} from "../settings/local-servers/former-workers.js";
import { warningLine } from "../serve/log-line.js";
import { checkPlayground, Playground } from "../serve/playground.js";
import { planServers, type ServerPlan } from "../serve/plan.js";
import { checkProtection } from "../serve/protection.js";
import { checkPorts } from "../serve/ports.js";
import { ServePresenter, type LogFormat } from "../serve/present.js";
import { untilServing } from "../serve/ready.js";
import {
  firstCommands,
  forClients,
  howToSeeMore,
  restartCommand,
  serveAgain,
} from "../serve/suggest.js";
import { stopSignals } from "../serve/stop-signals.js";
import { Supervisor } from "../serve/supervise.js";
import { signInCommand } from "../serve/users.js";
import { checkSite, planWorker, withPort, type WorkerFlags } from "../serve/worker.js";

type FlagsOfServe = ClusterFlags & WorkerFlags & { readonly "log-format": string };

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
    "nats-creds": Flags.string({ ...NATS_CREDS, ...WITH_NATS }),
    worker: Flags.string({
      helpGroup: "SITE",
      helpValue: "N/COUNT",
      ...WITH_NATS,
      exclusive: ["serve-parts"],
      description:
        "serve one of several equal shares of the keys, such as 2/8 for the second of eight [default: all keys]",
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
        "merge conflicting values of keys with this prefix when they are read. Rules: largest, smallest, union (of lists), fields (of objects)",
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

  /** Servers that start empty, perhaps by mistake, although they have data in another folder. That folder stays on record. */
  private startedEmpty: readonly string[] = [];

  async run(): Promise<void> {
    this.argv = await withFreePorts(this.argv);
    const { flags } = await this.parse(Serve);
    const { settings, planned } = await this.plan(flags);
    if (flags.playground) checkPlayground(flags, planned);
    const warnOf = (event: string) => (message: string, hint: string) =>
      this.ui.note(warningLine(event, message, hint, flags["log-format"]));
    const protection = await checkProtection(
      settings.security,
      planned.map(({ name }) => name),
    );
    await checkPorts(planned);
    if (flags.nats === undefined)
      await checkNotRunning(settings, planned, warnOf("already-running"));
    const playground = flags.playground ? await Playground.open(planned) : undefined;
    const { stop, hurry } = stopSignals();
    await checkSite(planned, stop, warnOf("no-nats"));
    if (stop.aborted) return;
    const plans = playground?.plans ?? planned;
    const restart = (names: readonly string[]): string =>
      restartCommand(
        this.ui.view.call,
        this.wordsAnywhere(flags),
        flags.nats === undefined ? names : [],
        flags.memory ? null : settings.data,
      );
    const presenter = new ServePresenter(
      this.ui,
      flags["log-format"] as LogFormat,
      restart,
      flags.playground,
    );
    presenter.protection(protection);
    const supervisor = new Supervisor(plans, presenter, (server, message) => {
      const request = message as PlaygroundRequest | undefined;
      if (request?.type !== "playground") return;
      void playground?.answer(request, supervisor).then((reply) => server.send(reply));
    });
    const asked = new Promise<void>((resolve) => {
      stop.addEventListener("abort", () => resolve(), { once: true });
    });
    const more = howToSeeMore(flags["log-level"], process.env["npm_lifecycle_event"]);
    const gone = new AbortController();
    void supervisor.gone.then(() => gone.abort());
    const over = AbortSignal.any([stop, gone.signal]);
    const argv = this.wordsAnywhere(flags);
    const call = withPort(callOf(argv, process.env), settings, plans);
    void this.announce(supervisor, settings, plans, presenter, { call, argv, more }, over);
    try {
      await Promise.race([asked, supervisor.gone]);
      if (!stop.aborted) await supervisor.checkAsked();
      const killed = await supervisor.stop(hurry);
      presenter.stopped();
      if (killed.length > 0)
        throw new ServeError(`Killed ${list(killed)}, which did not stop in time.`);
    } finally {
      await playground?.close();
    }
  }

  private async plan(flags: FlagsOfServe) {
    if (flags.nats !== undefined) {
      const settings = this.settings(flags);
      const planned = planWorker(settings, flags.nats, flags);
      return { settings, planned };
    }
    const settings = flags.memory ? this.settings(flags) : await this.settingsWithData(flags);
    return { settings, planned: planServers(settings, flags) };
  }

  /**
   * Makes sure that each server starts with its own data. Asks before a server starts empty although it has data in another
   * folder; without a terminal, warns in the log.
   *
   * @throws ConfigError when a server would get the data of another one
   */
  private async settingsWithData(flags: FlagsOfServe): Promise<Settings> {
    const { call } = this.ui.view;
    const settings = this.settings(flags);
    const asked = { call, argv: this.argv };
    checkNoWorkers(settings, flags.data !== undefined, asked, process.env);
    const checked = (chosen: Settings): Settings => {
      const data = chosen === settings ? [] : ["--data", chosen.data];
      const without = ["--hosts", "--ports", ...data.slice(0, 1)];
      checkNames(chosen, flags.only === undefined, (servers) =>
        serveAgain(call, this.argv, without, data, [`VC_SERVERS=${servers}`]),
      );
      return chosen;
    };
    checked(settings);
    const names = planServers(settings, flags).map(({ name }) => name);
    const former = formerData(settings, names, process.env);
    if (former === undefined) return settings;
    const there = { ...settings, data: former.dir };
    const { flags: formerly, isProtected } = formerFlags(there, names, call, process.env);
    const more = wordsOf(formerly);
    const command = serveAgain(call, this.argv, ["--data"], ["--data", former.dir, ...more], []);
    const here = names.filter((name) => hasData(join(settings.data, name)));
    // If those here have newer data elsewhere, too, it is that of another cluster.
    if (here.length > 0 && dataElsewhere(settings, here, process.env) === undefined) {
      const only = ["--data", former.dir, ...more, "--only", ...former.names];
      throw new ConfigError(
        `The data of ${list(former.names)} is in ${former.dir}, but other servers have theirs in ${settings.data}. Started together, they could lose updates.`,
        `To start ${list(former.names)}:  ${serveAgain(call, this.argv, ["--data", "--only"], only, [])}`,
      );
    }
    if (process.stdin.isTTY && process.stderr.isTTY && !this.ui.json) {
      const terminal = { input: process.stdin, output: process.stderr };
      const answer = await askForData(former, settings.data, terminal);
      if (answer === "none") throw new ServeError("Cancelled: no server was started.");
      if (answer === "former") {
        if (!isProtected) return checked(there);
        throw new ServeError(
          "That data was protected, and this start has no protection.",
          `To start it as before:  ${command}`,
        );
      }
    } else {
      this.ui.note(formerDataNote(former, settings.data, command, flags["log-format"]));
      // With --data, the user has chosen the folder.
      if (flags.data === undefined) this.startedEmpty = former.names;
    }
    return settings;
  }

  /** Waits until all servers are ready, and suggests what to do then. */
  private async announce(
    supervisor: Supervisor,
    settings: Settings,
    plans: readonly ServerPlan[],
    presenter: ServePresenter,
    { call, argv, more }: ServeCall & { readonly more: string | undefined },
    signal: AbortSignal,
  ): Promise<void> {
    if (!(await supervisor.listening)) return;
    this.remember(settings, plans, { call, argv });
    const isWorker = plans.some(({ options }) => options.site !== undefined);
    const waiting = (names: readonly string[]): void => presenter.waiting(names, isWorker);
    const serving = await untilServing(supervisor, waiting, signal);
    if (serving.length === 0) return;
    // The access file may have become invalid meanwhile. The servers' logs say so.
    const signIn = await signInCommand(call, settings.security).catch(() => undefined);
    const client = forClients(call);
    const first = [variablesElsewhere(client), signIn].filter((line) => line !== undefined);
    presenter.ready(serving, firstCommands(client), first, more);
  }

  /** Records names, data folders and workers for the next start. */
  private remember(settings: Settings, plans: readonly ServerPlan[], served: ServeCall): void {
    rememberWorkers(settings.data, plans, served, process.env);
    const names = plans.flatMap(({ name, dataDir, options }) =>
      dataDir === null || options.site !== undefined ? [] : [name],
    );
    if (names.length === 0) return;
    rememberNames(settings);
    const known = names.filter((name) => !this.startedEmpty.includes(name));
    rememberData(settings, known, process.env);
    rememberData(settings, this.startedEmpty, process.env, true);
    rememberFlags(settings, names, plans[0]?.options.mergeRules, process.env);
  }

  /** The words of this call for another terminal, which may be in a folder without this config file. */
  private wordsAnywhere({ config }: ClusterFlags): string[] {
    const isNamed = config !== undefined || Boolean(process.env["VC_CONFIG"]?.trim());
    return inAnyFolder(this.argv, isNamed ? undefined : findConfigFile(process.cwd()));
  }
}
