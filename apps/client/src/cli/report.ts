/**
 * What a command has to say, before anything is printed: the document for `--json`, the text for
 * standard output, the rest for standard error, and the exit code.
 */
import type { Dot } from "@vclock/clock";
import type { Participation, ReadResult, WriteBase } from "@vclock/sdk";
import { duration, list } from "@vclock/toolkit/text";

import { ExitCode } from "./errors.js";
import type { Style } from "./style.js";

export interface Report {
  /** The one JSON document of `--json`. */
  readonly document: unknown;
  /**
   * The result, for standard output. Ends with one line break, added if it has none. Empty: nothing
   * is printed.
   */
  readonly text: string;
  /** Printed instead of the text, byte for byte. */
  readonly bytes?: Uint8Array | undefined;
  /** For standard error: what the user must know, such as a conflict. */
  readonly notes?: readonly string[];
  /** For standard error if that is a terminal: details, such as the server that answered. */
  readonly remarks?: readonly string[];
  /** By default, success. */
  readonly exitCode?: ExitCode;
}

/** What a report needs besides the answer of the cluster. */
export interface AnswerOptions {
  readonly elapsedMs: number;
  /** `--fail-on-conflict` */
  readonly failOnConflict?: boolean;
  /** In the shell, which remembers contexts for the user. */
  readonly withoutContext?: boolean;
}

/** The server that created a node id: the text before the last `~`, or the whole id. */
export function serverOfNode(node: string): string {
  const at = node.lastIndexOf("~");
  return at > 0 ? node.slice(0, at) : node;
}

/** A dot as `s1~k3q9x7…:12`. */
export function dotText({ node, counter }: Dot): string {
  return `${node}:${counter}`;
}

/** `answered by s1 and s2; no answer from s3 · 6 ms` */
export function origin(
  { server, answered, unreachable }: Participation,
  { elapsedMs }: AnswerOptions,
  style: Style,
): string {
  const others = answered.filter((name) => name !== server);
  const missing = unreachable.length === 0 ? "" : `; no answer from ${list(unreachable)}`;
  const by = style.dim(`answered by ${list([server, ...others])}`);
  return `${by}${style.yellow(missing)}${style.dim(` · ${duration(elapsedMs)}`)}`;
}

/** The exit code of an answer that may show a conflict. */
export function conflictExit(conflict: boolean, failOnConflict = false): ExitCode {
  return conflict && failOnConflict ? ExitCode.conflict : ExitCode.done;
}

/** The remarks on an answer: its origin and, unless the shell remembers it, its context. */
export function answerRemarks(
  answer: ReadResult | WriteBase,
  options: AnswerOptions,
  style: Style,
): string[] {
  const context = options.withoutContext ? [] : [style.dim(`context ${answer.context.toToken()}`)];
  return [origin(answer, options, style), ...context];
}
