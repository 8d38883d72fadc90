/** Checks the outcomes that a tab reports for its edits. */
import type { Meta } from "../../src/device/meta.js";
import { Tracker } from "../../src/device/outbox/tracking.js";
import type { State } from "../../src/device/state.js";
import { fail, FORBIDDEN, type History, type Made } from "./history.js";

export class Outcomes {
  readonly #tracked = new Map<Tracker, readonly Made[]>();

  /** @param meta after the step that has added the group */
  track(meta: Meta, group: readonly Made[]): void {
    const first = meta.serial - group.length + 1;
    const changes = group.map(({ key }, at) => ({ key, serial: first + at }));
    this.#tracked.set(new Tracker(meta, changes), group);
  }

  check(history: History, state: State): void {
    for (const [tracker, group] of this.#tracked) {
      const { type } = tracker.outcome(state);
      history.count(`outcome: ${type}`);
      const isFalse =
        type === "confirmed"
          ? !group.every((made) => mayBeAccepted(history, made))
          : type === "lost" && history.isExact;
      if (isFalse) fail("outcome", `${group[0]?.name} is reported as ${type}`);
    }
  }
}

/** Whether the edit has reached a server, or a later one that may have taken it over. */
function mayBeAccepted({ edits, isExact }: History, made: Made): boolean {
  if (made.key === FORBIDDEN || (made.isRejected && isExact)) return false;
  const heirs = edits.filter(({ user, sight }) => user === made.user && sight.known.has(made));
  return [made, ...heirs].some(({ isDelete, arrivals }) => isDelete || arrivals > 0);
}
