/**
 * The questions of `vc ask`: what to do, with which key, and what to do about a conflict. After each answer, it names the command
 * that does the same.
 */
import type { Access, Client, Data, ReadResult } from "@vclock/sdk";
import { count } from "@vclock/toolkit/text";

import { formatAddress } from "../settings/address.js";
import type { Settings } from "../settings/settings.js";
import type { CliError } from "../cli/errors.js";
import { toCliError } from "../cli/failure.js";
import { askForChoice, type Terminal } from "../keys/ask-which.js";
import { listKeys } from "../keys/list-keys.js";
import { isForJson, resolveKey, typedValue } from "../keys/resolve.js";
import { ttlLeft } from "../keys/ttl.js";
import { commandLine, withFlag } from "../cli/suggestions.js";
import { readReport } from "../keys/reports/read-report.js";
import type { Report } from "../cli/report.js";
import type { View } from "../cli/style.js";
import type { Ui } from "../cli/ui.js";
import { deleteReport, resolvedReport, writeReport } from "../keys/reports/write-report.js";

const ANY = "any";

type Action = "read" | "update" | "delete" | "keys" | "leave";

/** The user pressed Escape or Ctrl-C: back to the question what to do, or the end. */
class Cancelled extends Error {}

export class Conversation {
  readonly #client: Client;
  readonly #settings: Settings;
  readonly #ui: Ui;
  readonly #terminal: Terminal;
  #access: Access;
  #view: View;

  constructor(client: Client, settings: Settings, ui: Ui, terminal: Terminal) {
    this.#client = client;
    this.#settings = settings;
    this.#ui = ui;
    this.#terminal = terminal;
    this.#access = client;
    this.#view = ui.view;
  }

  /** Asks until the user leaves. */
  async run(): Promise<void> {
    try {
      if (this.#settings.server === undefined) await this.#chooseServer();
      for (;;) {
        const action = await this.#askForAction();
        if (action === "leave") return;
        try {
          await this.#do(action);
        } catch (error) {
          if (!(error instanceof Cancelled))
            this.#report(
              toCliError(error, { isWrite: action === "update" || action === "delete" }),
            );
        }
      }
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
    }
  }

  async #chooseServer(): Promise<void> {
    const { servers } = this.#settings;
    if (servers.length < 2) return;
    const { select } = await import("@clack/prompts");
    const name = await answered(
      select<string>({
        ...this.#terminal,
        message: "Which server do you want to use?",
        options: [
          { value: ANY, label: "Any", hint: "the first that answers" },
          ...servers.map((server) => ({
            value: server.name,
            label: server.name,
            hint: formatAddress(server),
          })),
        ],
      }),
    );
    if (name === ANY) return;
    this.#access = this.#client.at(name);
    this.#view = { ...this.#view, call: withFlag(this.#view.call, "server", name) };
  }

  async #askForAction(): Promise<Action> {
    const { select } = await import("@clack/prompts");
    return answered(
      select<Action>({
        ...this.#terminal,
        message: "What do you want to do?",
        options: [
          { value: "read", label: "Read a key" },
          { value: "update", label: "Update a key" },
          { value: "delete", label: "Delete a key" },
          { value: "keys", label: "List the keys" },
          { value: "leave", label: "Leave" },
        ],
      }),
    );
  }

  async #do(action: Exclude<Action, "leave">): Promise<void> {
    if (action === "keys") {
      const { keys, conflicts } = await listKeys(this.#access.keys(), this.#ui, () => undefined);
      this.#ui.note(`${count(keys, "key")}, ${count(conflicts, "conflict")}`);
      this.#sayCommand("keys", []);
      return;
    }
    const key = await this.#askForText("Which key?", checkKey);
    const startedAt = performance.now();
    const read = await this.#access.read(key);
    const answer = { elapsedMs: performance.now() - startedAt, withoutContext: true };
    if (action === "delete") {
      const written = await this.#access.delete(key, {
        context: read.context,
        returnVersions: true,
      });
      this.#ui.report(deleteReport(written, answer, this.#view));
      this.#sayCommand("delete", [key]);
      return;
    }
    const report = readReport(read, answer, this.#view);
    if (action === "update") await this.#update(read, report);
    else {
      const isConflict = read.versions.length > 1;
      this.#ui.report(isConflict ? withoutCommand(report) : report);
      this.#sayCommand("read", [key]);
      if (isConflict) await this.#offerToResolve(key);
    }
  }

  /** Shows the present value, and replaces exactly that. Keeps its TTL. */
  async #update(read: ReadResult, present: Report): Promise<void> {
    const { key, versions, context } = read;
    const readMs = performance.now();
    if (versions.length > 0) this.#ui.report({ ...present, notes: [], remarks: [] });
    const isJson = versions.length > 0 && isForJson(versions);
    const parse = (text: string): Data => (isJson ? typedValue(text, versions) : text);
    const typed = await this.#askForText(isJson ? "New value, as JSON:" : "New value:", parse);
    const startedAt = performance.now();
    const ttlMs = ttlLeft(versions, readMs);
    const written = await this.#access.update(key, parse(typed), {
      context,
      ttlMs,
      returnVersions: true,
    });
    const answer = { elapsedMs: performance.now() - startedAt, withoutContext: true };
    const report = writeReport("updated", written, answer, this.#view);
    this.#ui.report(written.conflict ? withoutCommand(report) : report);
    const flags = [...(isJson ? ["--parse"] : []), ...(ttlMs === undefined ? [] : ["--keep-ttl"])];
    this.#sayCommand("update", [key, typed], flags);
    if (written.conflict) await this.#offerToResolve(key);
  }

  async #offerToResolve(key: string): Promise<void> {
    const { confirm } = await import("@clack/prompts");
    const message = "Do you want to resolve the conflict?";
    if (!(await answered(confirm({ ...this.#terminal, message })))) return;
    let startedAt = performance.now();
    const resolution = await resolveKey(
      this.#access,
      key,
      async (conflict) => {
        const choice = await askForChoice(conflict, this.#terminal);
        // The user's time does not count.
        startedAt = performance.now();
        return choice;
      },
      { signal: new AbortController().signal },
    );
    if (resolution.type === "unchanged") return;
    const answer = { elapsedMs: performance.now() - startedAt, withoutContext: true };
    this.#ui.report(resolvedReport(resolution, answer, this.#view));
    this.#sayCommand("resolve", [key]);
  }

  /** @param check throws if the text cannot be used */
  async #askForText(message: string, check: (text: string) => unknown): Promise<string> {
    const { text } = await import("@clack/prompts");
    const validate = (typed = ""): string | undefined => {
      try {
        check(typed);
        return undefined;
      } catch (error) {
        return (error as Error).message;
      }
    };
    return (await answered(text({ ...this.#terminal, message, validate }))) ?? "";
  }

  #sayCommand(command: string, words: readonly string[], flags: readonly string[] = []): void {
    const { call, err } = this.#view;
    this.#ui.note(
      `The same as a command:  ${err.bold(commandLine(call, command, words, flags))}\n`,
    );
  }

  #report({ code, message, hint }: CliError): void {
    this.#ui.error({ code, message, hint }, this.#view.call);
    this.#ui.note("");
  }
}

function checkKey(key: string): void {
  if (key === "") throw new Error("Type a key.");
}

/** Of the notes about a conflict, the reason. A question takes the place of the command that resolves it. */
function withoutCommand(report: Report): Report {
  return { ...report, notes: report.notes?.slice(0, 1) ?? [] };
}

/** @throws Cancelled after Escape and Ctrl-C */
async function answered<T>(question: Promise<T>): Promise<Exclude<T, symbol>> {
  const answer = await question;
  if (typeof answer === "symbol") throw new Cancelled();
  return answer as Exclude<T, symbol>;
}
