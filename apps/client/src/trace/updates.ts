/** Finds updates of clients among the events, by their dots. */
import { type Execution, type TraceEvent, updateDot } from "@vclock/trace";

import { serverOfNode } from "../cli/report.js";

/** Finds an update by its dot: `s1~k3q9x7:84`, or `s1:84` as the page shows it. The latest, if a server had several ids. */
export function updateOf(execution: Execution, name: string): TraceEvent | undefined {
  return [...execution.all()].findLast((event) => {
    const dot = updateDot(event);
    return dot !== undefined && (dot === name || shortDot(dot) === name);
  });
}

function shortDot(dot: string): string {
  return `${serverOfNode(dot)}${dot.slice(dot.lastIndexOf(":"))}`;
}
