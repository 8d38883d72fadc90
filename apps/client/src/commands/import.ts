import { createReadStream } from "node:fs";

import * as Flags from "@oclif/core/flags";
import { untilStopped } from "@vclock/toolkit/parallel";
import { statAny } from "@vclock/toolkit/stat";
import { count } from "@vclock/toolkit/text";

import { examples, EXIT, REQUEST_EXITS } from "../cli/about.js";
import { VcCommand, type RequestScope } from "../base/command.js";
import { ExitCode, FileError, interrupted, RequestFailedError } from "../cli/errors.js";
import { sentence, toCliError } from "../base/failure.js";
import { clientFlags, option, requiredArg, toggle } from "../base/flags.js";
import { linesOf } from "../cli/hint.js";
import { standardInput } from "../keys/input.js";
import { checkEncoding, inUtf8 } from "../import/formats/encoding.js";
import { importReport } from "../import/report.js";
import type { Existing, Importer, ImporterOptions } from "../import/importer.js";
import { tableFlags, type TableOptions, tableOptionsOf } from "../import/tables/options.js";
import type { TableImporter } from "../import/tables/table-importer.js";

const CHUNK_BYTES = 1 << 18;
const AGAIN = "To continue, run the same command again: it writes only what is missing.";
/** The hint for input from a pipe, which cannot be read twice. */
const AGAIN_FROM_PIPE =
  "To continue, import all of the input again, from its beginning: only what is missing is written.";

/** `vc import FILE` */
export default class Import extends VcCommand {
  static override summary = "Write the keys or records of a file.";
  static override description =
    "Reads a file of vc export, keys and values in CSV or JSON, or a dump of Redis, CouchDB, PouchDB, etcd, Consul or Workers KV. With --records, it reads a table in CSV or JSON. No update that is made meanwhile is lost. If the import stops, run the same command again: it writes only what is missing.";
  static override examples = examples({
    "Set the keys back to what an export has": "vc import keys.jsonl --existing replace",
    "Import a table": "vc import cards.csv --records cards/ --type votes:number",
    "Import all keys of etcd": 'etcdctl get "" --from-key --write-out=json | vc import -',
  });
  static override exits = [
    EXIT.fileFailed,
    ...REQUEST_EXITS,
    {
      code: 6,
      when: "some keys could not be imported, for example because the file has them twice with different values; the others were",
    },
  ];
  static override documents = {
    "--json":
      '{"written", "unchanged", "kept", "rejected", "expiring", "expired", "leftOut", "conflicts", "errors": [{"line", "key", "message"}], "notes"}, all but errors and notes are numbers of keys',
    "--records":
      '{"written", "unchanged", "kept", "rejected", "collections": [prefixes], "errors": [{"line", "key", "message"}], "notes"}; the numbers count records',
  };
  static override related = ["export", "update", "records"];
  static override args = {
    file: requiredArg("the file to import; - reads standard input"),
  };
  static override flags = {
    ...clientFlags,
    existing: Flags.string({
      options: ["keep", "replace", "add"],
      default: "keep",
      helpGroup: "REQUEST",
      description:
        "for a key or record with other values: keep them, replace them, or add a conflict",
    }),
    authors: toggle("keep authors and times, or fail [default: if allowed]", {
      allowNo: true,
      exclusive: ["records"],
    }),
    members: toggle("also import the members and links of spaces that exist", {
      exclusive: ["records"],
    }),
    encoding: option("NAME", "such as windows-1252 [default: UTF-8 or UTF-16]"),
    ...tableFlags,
  };

  protected override isWrite = true;

  async run(): Promise<void> {
    const { args, flags } = await this.parse(Import);
    const existing = flags.existing as Existing;
    const table = tableOptionsOf(flags);
    const source = { ...openSource(args.file), encoding: checkEncoding(flags.encoding) };
    const startedAt = performance.now();
    if (table !== undefined) {
      const { tableReport } = await import("../import/tables/report.js");
      const importer = await this.request(this.settings(flags), "checking", (scope) =>
        this.loadTable(source, table, existing, scope),
      );
      const elapsedMs = performance.now() - startedAt;
      this.print(tableReport(importer, { file: args.file, elapsedMs, table }, this.ui.view));
      return;
    }
    const importer = await this.request(this.settings(flags), "importing", (scope) =>
      this.load(source, existing, flags, scope),
    );
    const elapsedMs = performance.now() - startedAt;
    this.print(importReport(importer, { file: args.file, elapsedMs }, this.ui.view));
  }

  private async load(
    source: Source,
    existing: Existing,
    options: ImporterOptions,
    { client, signal, progress }: RequestScope,
  ): Promise<Importer> {
    const [{ Importer }, { readRecords }] = await Promise.all([
      import("../import/importer.js"),
      import("../import/formats/read-records.js"),
    ]);
    const importer = new Importer(client, existing, options);
    try {
      // Check a file first, so that an invalid one changes nothing. A pipe cannot be read twice.
      if (source.size !== undefined) {
        const checked = readRecords(counted(source, (part) => progress(`checking${part}`)));
        while ((await checked.next()).done !== true) if (signal.aborted) throw interrupted();
      }
      const chunks = counted(source, (part) =>
        progress(`importing: ${count(importer.done, "key")}${part}`),
      );
      await untilStopped(signal, importer.run(readRecords(chunks, importer.notes), signal));
      if (signal.aborted) throw interrupted();
      return importer;
    } catch (error) {
      throw this.failure(error, importer, source);
    } finally {
      source.close?.();
    }
  }

  private async loadTable(
    source: Source,
    table: TableOptions,
    existing: Existing,
    { client, signal, progress }: RequestScope,
  ): Promise<TableImporter> {
    const { TableImporter } = await import("../import/tables/table-importer.js");
    const importer = new TableImporter(client, existing);
    try {
      const chunks = counted(source, (part) => progress(`checking${part}`));
      await untilStopped(signal, importer.run(chunks, table, signal, progress));
      if (signal.aborted) throw interrupted();
      return importer;
    } catch (error) {
      throw this.failure(error, importer, source, "record");
    } finally {
      source.close?.();
    }
  }

  /** Says what a failed import has done, and how to continue. */
  private failure(
    error: unknown,
    importer: Importer | TableImporter,
    { size }: Source,
    noun = "key",
  ): RequestFailedError {
    const { counts, writes } = importer;
    const { applied } = writes;
    const failure = toCliError(error, {
      isWrite: applied === "no",
      ifUnknown: "",
      security: this.asked?.security,
    });
    const { code, message, exitCode } = failure;
    const done = writes.untilThen(counts.written, noun, "imported");
    // If a server did not answer, the message says that nothing was changed.
    const isSaid = applied === "no" && exitCode === ExitCode.unavailable;
    const again = writes.howToFinish(exitCode, size === undefined ? AGAIN_FROM_PIPE : AGAIN);
    const hints = linesOf([failure.hint, applied === "no" && !isSaid ? "" : again]);
    return new RequestFailedError(
      code,
      exitCode,
      isSaid ? message : `${sentence(message)} ${done}`,
      hints.length === 0 ? undefined : hints,
      { cause: error, applied },
    );
  }
}

/**
 * Passes on the bytes of a file, and reports which part of it was read.
 *
 * @throws FileError
 */
function counted(source: Source, report: (part: string) => void): AsyncIterable<Uint8Array> {
  const chunks = chunksOf(source, report);
  return source.encoding === undefined ? chunks : inUtf8(chunks, source.encoding);
}

async function* chunksOf(
  { open, name, size }: Source,
  report: (part: string) => void,
): AsyncGenerator<Uint8Array, void> {
  let bytes = 0;
  try {
    for await (const chunk of open()) {
      bytes += (chunk as Uint8Array).length;
      report(size === undefined ? "" : ` (${Math.floor((100 * bytes) / size)} %)`);
      yield chunk as Uint8Array;
    }
  } catch (error) {
    throw cannotRead(name, error);
  }
}

interface Source {
  readonly name: string;
  readonly open: () => AsyncIterable<unknown>;
  readonly encoding?: string | undefined;
  /** Unknown for a pipe. */
  readonly size: number | undefined;
  /** Closes the input, because an open pipe would keep the process alive. */
  readonly close?: () => void;
}

/** @throws FileError */
function openSource(file: string): Source {
  if (file === "-") {
    const stdin = standardInput();
    const close = (): void => void stdin.destroy();
    return { name: "standard input", open: () => stdin, size: undefined, close };
  }
  try {
    const status = statAny(file);
    if (status.isDirectory()) throw new Error("it is a folder");
    const size = status.isFile() ? Number(status.size) : undefined;
    return { name: file, open: () => createReadStream(file, { highWaterMark: CHUNK_BYTES }), size };
  } catch (error) {
    throw cannotRead(file, error);
  }
}

function cannotRead(name: string, cause: unknown): FileError {
  const { code, message } = cause as NodeJS.ErrnoException;
  const why = code === "ENOENT" ? "it does not exist" : message;
  return new FileError(`Cannot read ${name}: ${why}`, undefined, { cause });
}
