/**
 * The guided tour: five steps from a value to a conflict and out of it. A step is done when the
 * cluster shows it, and all steps before it are done.
 */
import type { Cluster, PlaygroundState, Reading } from "../api/types.js";
import { allVersions, classifyVersion, type Held, isSplit } from "../keys/model.js";

/** The key that the tour writes. */
export const TOUR_KEY = "color";

/** What decides whether a step is done. */
export interface Scene {
  readonly cluster: Cluster;
  readonly playground: PlaygroundState;
  readonly held: readonly Held[];
  /** The live versions of all servers as the step began, as one text. */
  readonly before: string;
}

export interface Step {
  readonly title: string;
  /** What to do, and what to look at. */
  readonly text: (roles: Roles) => string;
  /** If this stops being true, the tour goes back to the step before. */
  readonly needs?: (scene: Scene, roles: Roles) => boolean;
  readonly isDone: (scene: Scene, roles: Roles) => boolean;
  /** What the step has shown. It stays on the page, so it must be true whatever happens later. */
  readonly seen: string;
}

/** The server that is cut off, and one of those that stay together. */
export interface Roles {
  readonly home: string;
  readonly away: string;
}

/** The server of this page stays; the last of the others that have a page is cut off. */
export function rolesOf({ self, members }: Cluster): Roles | undefined {
  const others = members.filter(({ name, isConnected }) => name !== self && isConnected !== true);
  const away = others.at(-1)?.name;
  return away === undefined ? undefined : { home: self, away };
}

/** The live versions of all servers, as one string. */
export function signatureOf(held: readonly Held[]): string {
  return allVersions(held)
    .map(({ dot }) => dot)
    .sort()
    .join(" ");
}

export const STEPS: readonly Step[] = [
  {
    title: "Write a value",
    text: ({ home }) =>
      `Write a color at ${home}, such as “blue”. It reaches every server. The clock below each value counts the updates of each server that have arrived there.`,
    isDone: ({ held, before }) => {
      const [version, ...others] = allVersions(held);
      const isNew = version !== undefined && !before.split(" ").includes(version.dot);
      return isNew && others.length === 0 && isEverywhere(held);
    },
    seen: "The value reached every server. When all updates have arrived, all clocks are equal.",
  },
  {
    title: "Cut off a server",
    text: ({ away }) =>
      `Cut all connections of ${away}. All servers keep running, but ${away} and the others no longer exchange updates.`,
    isDone: ({ playground, cluster }, { away }) => isIsolated(playground, cluster, away),
    seen: "This is a partition: both sides still accept updates.",
  },
  {
    title: "Write on both sides",
    text: ({ home, away }) =>
      `Write “green” at ${home} and “red” at ${away}. Neither writer can see the other's update. Which one came first?`,
    needs: ({ playground, cluster }, { away }) => isIsolated(playground, cluster, away),
    isDone: ({ held }, { home, away }) => areConcurrent(held, home, away),
    seen: "Neither update came first: they are concurrent. Until the servers reconnect, each side's clock lacks the other's update (in amber).",
  },
  {
    title: "Reconnect the servers",
    text: () =>
      "Restore all connections. The servers exchange the updates that they missed, and compare their clocks: neither writer had seen the other's update.",
    isDone: ({ held, playground }) =>
      playground.cuts.length === 0 && allVersions(held).length > 1 && isEverywhere(held),
    seen: "Every server received both values: a conflict. No update was lost.",
  },
  {
    title: "Resolve the conflict",
    text: () =>
      "Keep one of the values below, or merge them. Your update replaces exactly the values that you see here.",
    isDone: ({ held }) => allVersions(held).length === 1 && isEverywhere(held),
    seen: "Your update replaced both values at every server. It came after both, and every clock says so.",
  },
];

/** The step to go to from this one: itself until it is done. */
export function nextStep(at: number, scene: Scene, roles: Roles): number {
  const step = STEPS[at];
  if (step?.isDone(scene, roles) === true) return at + 1;
  return step?.needs?.(scene, roles) === false ? at - 1 : at;
}

/**
 * Whether a server holds several values. Different values at different servers may only be on their
 * way.
 */
export function isInConflict(held: readonly Held[]): boolean {
  return held.some(({ reading }) => reading !== undefined && reading.versions.length > 1);
}

/** Whether all servers answered, and hold the same. */
function isEverywhere(held: readonly Held[]): boolean {
  return held.every(({ reading }) => reading !== undefined) && !isSplit(held);
}

function isIsolated({ cuts }: PlaygroundState, { members }: Cluster, away: string): boolean {
  return members.every(
    ({ name }) => name === away || cuts.some((ends) => ends.includes(name) && ends.includes(away)),
  );
}

/** Whether each of two servers holds something that has not arrived at the other. */
function areConcurrent(held: readonly Held[], home: string, away: string): boolean {
  const [a, b] = [home, away].map((name) => held.find(({ server }) => server === name)?.reading);
  const lacks = (one?: Reading, other?: Reading) =>
    one?.versions.some((version) => classifyVersion(version, other) === "missing") === true;
  return lacks(a, b) && lacks(b, a);
}
