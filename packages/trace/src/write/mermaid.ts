import { showControls } from "../characters/escape.js";
import { shorten } from "../characters/width.js";
import type { TraceEvent } from "../event.js";
import type { Execution } from "../execution.js";
import { type LayoutEdge, type LayoutItem, type LayoutOptions, layOut } from "../layout/layout.js";

export interface MermaidOptions extends Omit<LayoutOptions, "keep"> {
  /** The maximum width of a label, in terminal cells. Default: 80. */
  readonly textWidthMax?: number;
  /** Events to mark, such as a causal path. They are not folded. */
  readonly highlight?: Iterable<TraceEvent>;
}

const TEXT_WIDTH_MAX = 80;
/** Characters that may have a meaning in Mermaid, Markdown or HTML. */
const SPECIAL =
  /[^\p{L}\p{M}\p{N}\p{Extended_Pictographic}\p{Join_Control}\u2400-\u2426 .,/=()'?!+_…–·→×-]/gu;

/**
 * Draws an execution as a Mermaid `sequenceDiagram`, for Markdown files and wikis. Events that
 * receive a message label its arrow, all others are notes. Runs of other events are folded unless
 * `fold` is false.
 *
 * Text from the log cannot become syntax: special characters are written as numbered entities. By
 * default Mermaid rejects texts of more than 50,000 characters; draw a part with `from` and `to`.
 *
 * @throws {UnknownHostError} when `hosts` names a host without events.
 * @example
 * const { executions } = readLog('asks\na {"a":1}\nanswers\nb {"a":1,"b":1}');
 * toMermaid(executions[0]).split("\n").at(-2) //=> "  p1->>p2: answers"
 */
export function toMermaid(execution: Execution, options: MermaidOptions = {}): string {
  const { textWidthMax = TEXT_WIDTH_MAX, highlight = [], fold = true, ...rest } = options;
  const marked = [...highlight];
  const layout = layOut(execution, { ...rest, fold, keep: marked });
  const isMarked = new Set(marked.map((event) => layout.itemOf(event)));
  const lines = ["sequenceDiagram"];
  if (execution.label !== "") lines.push(`title ${entities(execution.label, textWidthMax)}`);
  for (const [column, host] of layout.hosts.entries()) {
    lines.push(`participant ${alias(column)} as ${entities(host, textWidthMax)}`);
  }
  const arriving = new Map<LayoutItem, LayoutEdge[]>();
  for (const edge of layout.edges) arriving.set(edge.to, [...(arriving.get(edge.to) ?? []), edge]);
  for (const item of layout.items) {
    const text = formatItem(item, isMarked.has(item), textWidthMax);
    const to = alias(item.column);
    const edges = arriving.get(item) ?? [];
    if (edges.length === 0) lines.push(`Note over ${to}: ${text}`);
    for (const [i, { from, isDirect }] of edges.entries()) {
      const arrow = isDirect ? "->>" : "-->>";
      lines.push(`${alias(from.column)}${arrow}${to}: ${i === 0 ? text : "…"}`);
    }
  }
  return `${lines.join("\n  ")}\n`;
}

function alias(column: number): string {
  return `p${column + 1}`;
}

function formatItem({ event, count }: LayoutItem, isMarked: boolean, widthMax: number): string {
  if (count > 1) return `… ${count} events`;
  return `${isMarked ? "→ " : ""}${entities(event.text, widthMax)}`;
}

function entities(text: string, widthMax: number): string {
  const shown = shorten(showControls(text), widthMax).trim();
  if (shown === "") return "·";
  return (
    shown
      .replaceAll(SPECIAL, (character) => `#${character.codePointAt(0) ?? 0};`)
      // A dash at the beginning of a line is a list in Markdown, and `end` ends a block in Mermaid.
      .replace(/^[-+]/, (character) => `#${character.charCodeAt(0)};`)
      .replaceAll(/\bend\b/gi, (word) => `${word.slice(0, 2)}#${word.charCodeAt(2)};`)
  );
}
