/**
 * How a transfer goes on: from each state, on each event, the states that may follow. None: the
 * event cannot happen there.
 *
 * SPEC.md has the same table, with a word on each state and event; a test compares the two.
 */
export type TransferState =
  | "idle"
  | "pulling"
  | "staging"
  | "bootstrapping"
  | "comparing"
  | "dropping"
  | "installing"
  | "cleaning";

export type TransferEvent =
  | "begin"
  | "part"
  | "whole"
  | "abandon"
  | "storeFull"
  | "installed"
  | "cleaned";

type Next = readonly TransferState[];

export const TRANSITIONS: Record<TransferState, Record<TransferEvent, Next>> = {
  idle: {
    begin: ["pulling", "comparing"],
    part: [],
    whole: [],
    abandon: [],
    storeFull: ["cleaning"],
    installed: [],
    cleaned: [],
  },
  pulling: {
    begin: [],
    part: ["staging", "bootstrapping"],
    whole: ["idle", "installing"],
    abandon: ["idle"],
    storeFull: ["cleaning"],
    installed: [],
    cleaned: [],
  },
  staging: {
    begin: [],
    part: ["staging"],
    whole: ["installing"],
    abandon: ["cleaning"],
    storeFull: ["cleaning"],
    installed: [],
    cleaned: [],
  },
  bootstrapping: {
    begin: [],
    part: ["bootstrapping"],
    whole: ["idle"],
    abandon: ["cleaning"],
    storeFull: ["cleaning"],
    installed: [],
    cleaned: [],
  },
  comparing: {
    begin: [],
    part: ["comparing"],
    whole: ["dropping", "installing"],
    abandon: ["cleaning"],
    storeFull: ["comparing", "cleaning"],
    installed: [],
    cleaned: [],
  },
  dropping: {
    begin: [],
    part: [],
    whole: [],
    abandon: ["idle"],
    storeFull: ["dropping", "cleaning"],
    installed: [],
    cleaned: ["idle"],
  },
  installing: {
    begin: [],
    part: [],
    whole: [],
    abandon: ["cleaning"],
    storeFull: ["installing", "cleaning"],
    installed: ["idle"],
    cleaned: [],
  },
  cleaning: {
    begin: [],
    part: [],
    whole: [],
    abandon: [],
    storeFull: ["cleaning", "installing"],
    installed: [],
    cleaned: ["idle"],
  },
};

export function mayFollow(
  state: TransferState,
  event: TransferEvent,
  next: TransferState,
): boolean {
  const allowed: Next = TRANSITIONS[state][event];
  return allowed.includes(next);
}
