/** Which changes may be sent, and which are held by the rules. @see SPEC.md A-11 */
import { type Change, type Failure, groupsOf, type State, StateChanges } from "../state.js";

/** The unsent groups that may be sent, oldest first. Lazy. */
export function* listFreeGroups(delta: StateChanges): Generator<readonly [Change, ...Change[]]> {
  const holds = delta.rules.findHolds(delta);
  if (holds === undefined) return yield* groupsOf(delta.unsent());
  for (const [group, hold] of holds.listGroups()) if (hold === undefined) yield group;
}

/** The serials of the held changes, each with its error if it has one. */
export function findHeldChanges(delta: StateChanges): Map<number, Failure | undefined> {
  const held = new Map<number, Failure | undefined>();
  for (const [group, hold] of delta.rules.findHolds(delta)?.listGroups() ?? [])
    for (const { serial } of group) if (hold !== undefined) held.set(serial, hold.error);
  return held;
}

export function isHeld(state: State, key: string): boolean {
  return state.rules.findHolds(new StateChanges(state))?.findError(key) !== undefined;
}

/** Whether the outbox has a change that may be sent. */
export function hasFreeChanges(state: State): boolean {
  if (state.editedAccessKeys.size === 0) return state.unsent.size > 0;
  return listFreeGroups(new StateChanges(state)).next().done !== true;
}

/** Why the oldest held change or upload waits. */
export function findFirstHold(state: State): Failure | undefined {
  const { editedAccessKeys, unsent, meta } = state;
  if (editedAccessKeys.size === 0 || unsent.size + meta.files.length === 0) return undefined;
  const holds = state.rules.findHolds(new StateChanges(state));
  if (holds === undefined) return undefined;
  for (const [, hold] of holds.listGroups()) if (hold?.error) return hold.error;
  const uploads = meta.files.filter(({ type }) => type === "upload");
  return uploads.map(({ file }) => holds.findError(file.key)).find(Boolean);
}
