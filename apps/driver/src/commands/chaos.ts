import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { Flags, type Interfaces } from "@oclif/core";
import { statAny } from "@vclock/toolkit/stat";
import { columns, shellWord } from "@vclock/toolkit/text";
import { drawSchedule } from "../chaos/draw.js";
import { FAULT_KINDS, isFaultKind, KIND_NAMES } from "../chaos/kinds.js";
import { missingHere, whyNot } from "../chaos/machine.js";
import { type ChaosOutcome, FILES } from "../chaos/outcome.js";
import { chaosJunit, chaosReport, ChaosStatus } from "../chaos/report.js";
import { runChaos } from "../chaos/run.js";
import type { ChaosSchedule, FaultKind } from "../chaos/schedule.js";
import { parseChaosSchedule, seedOf } from "../chaos/schedule-text.js";
import { InterruptedError, orUsageError, UsageError } from "../errors.js";
import { readText } from "../files.js";
import { driver } from "../report/call.js";
import { DriverCommand, examples, reportFlags } from "./base.js";
import { durationFlag } from "./duration.js";
import { interruptible } from "./interrupt.js";

const SERVERS_MAX = 16;
const DURATION_MS = 30_000;
const HOURS_MAX = 24;

export class Chaos extends DriverCommand {
  static override summary =
    "Inject faults into real servers under load, and check what clients saw.";
  static override description = `Starts servers and clients. While the clients read, update and delete, it kills, stops and partitions the servers, and fills and empties \
their disks. Then it heals everything, waits until all servers agree, reads every key at every server, and checks \
the recorded history: no acknowledged update is lost, no deleted value returns, no conflict is false, and sessions and causality are respected.

A seed decides all faults before the servers start. The run's folder has them in schedule.json, and --replay injects them again at the \
same times. Processes, disks and networks are not deterministic, so the result can differ: replay a failure a few \
times. For failures that always repeat, use the simulate command.

Faults that do not work on this machine are skipped and listed: a full disk needs root and a tmpfs on Linux, jumps of the wall clock need \
libfaketime (installed as a package, or named by VC_LIBFAKETIME).

Ctrl-C ends all servers without a check. Exit codes: 0 passed, 1 failed, 2 wrong usage, 130 interrupted.`;
  static override usage = "chaos [FLAGS]";
  static override examples = examples({
    "Inject all kinds of faults for half a minute": "chaos",
    "Kill servers two hundred times under load":
      "chaos --kills 200 --faults kill,kill-all,lose-disk",
    "Repeat the faults of an earlier run, at the same times":
      "chaos --replay /tmp/vc-driver-chaos-aB3dE9",
  });
  static override flags = {
    servers: Flags.integer({
      summary: "Number of servers. [default: 3]",
      min: 1,
      max: SERVERS_MAX,
    }),
    clients: Flags.integer({ summary: "Number of clients. [default: 6]", min: 1, max: 1_000 }),
    keys: Flags.integer({
      summary: "Number of keys. Fewer keys give more conflicts. [default: 6]",
      min: 1,
      max: 100_000,
    }),
    rate: Flags.integer({
      summary: "Maximum number of operations per second, of all clients together. [default: 100]",
      min: 1,
      max: 100_000,
    }),
    duration: Flags.string({
      summary: "How long to inject faults: 90s, 10m, 2h. [default: 30s; with --kills as needed]",
      helpValue: "TIME",
      exclusive: ["minutes"],
    }),
    minutes: Flags.string({
      summary: "As --duration, but a bare number means minutes.",
      helpValue: "TIME",
    }),
    seed: Flags.string({
      summary: "The seed of faults and load. [default: a random one, which is printed]",
      helpValue: "N",
    }),
    faults: Flags.string({
      summary: "Inject only these kinds of faults, separated by commas. See --list-faults.",
      helpValue: "KINDS",
    }),
    "list-faults": Flags.boolean({
      summary: "List all kinds of faults, and which of them do not work on this machine.",
    }),
    kills: Flags.integer({ summary: "End after this many SIGKILLs.", min: 1, max: 100_000 }),
    replay: Flags.string({
      summary: "Inject the faults of an earlier run: its folder, or a schedule file.",
      helpValue: "FOLDER-OR-FILE",
      exclusive: [
        "servers",
        "clients",
        "keys",
        "rate",
        "duration",
        "minutes",
        "seed",
        "faults",
        "kills",
      ],
    }),
    out: Flags.string({
      summary: "Keep everything in this folder, which must be new or empty.",
      helpValue: "DIR",
    }),
    keep: Flags.boolean({ summary: "Keep data, logs and history even if the run passes." }),
    ...reportFlags,
  };

  async run(): Promise<void> {
    const { flags } = await this.parse(Chaos);
    if (flags["list-faults"] || flags.faults === "list") return this.#list();
    const schedule = flags.replay === undefined ? drawn(flags) : readSchedule(flags.replay);
    const dir = folderOf(flags.out);
    const isKept = flags.keep || flags.out !== undefined;
    const status = this.status(flags);
    const progress = new ChaosStatus(status, schedule.servers);
    const run = (signal: AbortSignal): Promise<ChaosOutcome> => {
      status.line(`seed ${schedule.seed}; all files are in ${dir}`);
      return runChaos(schedule, { dir, signal, progress: (seen) => progress.show(seen) });
    };
    const ended = await interruptible(run)
      .catch((error: unknown) => {
        if (!isKept && error instanceof InterruptedError)
          rmSync(dir, { recursive: true, force: true });
        throw error;
      })
      .finally(() => status.clear());
    const outcome = finished(ended, dir, isKept);
    this.report(flags, {
      hasFailed: outcome.outcome === "failed",
      json: () => JSON.stringify(outcome, undefined, 2),
      junit: () => chaosJunit(outcome),
      text: (paint) => chaosReport(outcome, paint),
    });
  }

  #list(): void {
    const missing = missingHere();
    const kinds = KIND_NAMES.map((kind) => ({
      kind,
      does: FAULT_KINDS[kind].does,
      unavailable: whyNot(kind, SERVERS_MAX, missing),
    }));
    const rows = kinds.map(({ kind, does, unavailable }) => [
      { text: kind },
      { text: unavailable === undefined ? does : `${does} (not on this machine: ${unavailable})` },
    ]);
    this.log(this.wantsJson ? JSON.stringify({ faults: kinds }, undefined, 2) : columns(rows));
  }
}

/**
 * Keeps or removes the folder.
 * @returns the outcome with the folder, and the command that replays it
 */
function finished(outcome: ChaosOutcome, dir: string, isKept: boolean): ChaosOutcome {
  if (outcome.outcome === "passed" && !isKept) {
    rmSync(dir, { recursive: true, force: true });
    return outcome;
  }
  const again = `${driver()} chaos --replay ${shellWord(dir)}`;
  const kept = { ...outcome, kept: dir, again };
  writeFileSync(join(dir, FILES.outcome), `${JSON.stringify(kept, undefined, 2)}\n`);
  return kept;
}

type ChaosFlags = Interfaces.InferredFlags<typeof Chaos.flags>;

function drawn(flags: ChaosFlags): ChaosSchedule {
  const { servers = 3, clients = 6, keys = 6, rate = 100, kills, seed } = flags;
  return drawSchedule({
    seed: seed === undefined ? randomBytes(8).readBigUInt64BE() : seedOf(seed, "--seed"),
    servers,
    load: { clients, keys, rate },
    durationMs: durationOf(flags) ?? (kills === undefined ? DURATION_MS : undefined),
    killsMax: kills,
    kinds: kindsOf(flags.faults, servers),
  });
}

function readSchedule(given: string): ChaosSchedule {
  const file =
    existsSync(given) && statAny(given).isDirectory() ? join(given, FILES.schedule) : given;
  return parseChaosSchedule(readText(file, `--replay: cannot read ${given}`), file);
}

function durationOf({ duration, minutes }: ChaosFlags): number | undefined {
  if (minutes !== undefined) return durationFlag("--minutes", minutes, HOURS_MAX);
  return duration === undefined ? undefined : durationFlag("--duration", duration, HOURS_MAX);
}

function kindsOf(text: string | undefined, servers: number): readonly FaultKind[] {
  if (text === undefined) {
    return KIND_NAMES.filter((kind) => whyNot(kind, servers) === undefined);
  }
  if (text === "none") return [];
  return text.split(",").map((word) => {
    const kind = word.trim();
    if (!isFaultKind(kind)) {
      throw new UsageError(`--faults: unknown fault ${kind}. Use ${KIND_NAMES.join(", ")}.`);
    }
    const why = whyNot(kind, servers);
    if (why !== undefined) throw new UsageError(`--faults: ${kind} ${why}.`);
    return kind;
  });
}

function folderOf(out: string | undefined): string {
  if (out === undefined) return mkdtempSync(join(tmpdir(), "vc-driver-chaos-"));
  const dir = resolve(out);
  const files = orUsageError(`--out: cannot use ${out}`, () => {
    mkdirSync(dir, { recursive: true });
    return readdirSync(dir);
  });
  if (files.length > 0) throw new UsageError(`--out: ${out} is not empty.`);
  return dir;
}
