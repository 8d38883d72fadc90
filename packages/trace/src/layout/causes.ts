import type { TraceEvent } from "../event.js";
import type { Execution } from "../execution.js";
import { remoteParents } from "../execution/parents.js";

/** A cause of an event on another host. */
export interface Cause {
  readonly event: TraceEvent;
  /** False when the path between them leads through hosts that are not drawn. */
  readonly isDirect: boolean;
}

/**
 * Returns a function that finds the causes of an event as if the execution had only these hosts. It
 * takes O(hosts) for each cause.
 */
export function causeFinder(
  execution: Execution,
  hosts: readonly string[],
): (event: TraceEvent) => Cause[] {
  const { index } = execution;
  const names = index.table.hosts;
  const drawn = new Set(hosts.map((host) => names.find(host)));
  const isWhole = hosts.length === execution.hosts.length;
  return (event) => {
    const id = index.find(names.find(event.host), event.index);
    const causes = remoteParents(index, id, drawn);
    const direct = isWhole || causes.length === 0 ? causes : remoteParents(index, id);
    return causes.flatMap((cause) => {
      const found = execution.event(names.name(index.host(cause)), index.counter(cause));
      return found === undefined ? [] : [{ event: found, isDirect: direct.includes(cause) }];
    });
  };
}
