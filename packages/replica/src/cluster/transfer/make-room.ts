/**
 * Makes room for a transfer that the disk refuses, by dropping superseded versions before their
 * successors are here.
 *
 * The containers are not a consistent cut after that, so the cut on disk names an awaited clock,
 * and this server answers nothing until it has reached it. That is safe because a majority of other
 * disks has everything up to that clock.
 *
 * @see SPEC.md R-4
 */
import { type Dot, dotsEqual, formatDot, VersionVector } from "@vclock/clock";
import type { CarriedContainer, CarriedVersion } from "@vclock/protocol";
import { fromUtf8 } from "../../bytes/utf8.js";
import type { Members } from "../../members/members.js";
import { reportConflict } from "../../state/conflicts.js";
import type { Core } from "../../state/core.js";
import { indexEntries } from "../../state/layout/index-entries.js";
import { dotKey, Table } from "../../state/layout/keyspace.js";
import { mayBootstrap } from "./bootstrap.js";
import type { Compared } from "./comparison.js";
import type { StagingArea } from "./staging-area.js";

/** One refusal may be bad luck: the store's reserve is not open before it. */
const REFUSALS_BEFORE_SURVEY = 2;
/**
 * Sizes are estimates, and a server that drops versions in vain is out of service. So only this
 * share of the room counts.
 */
const ROOM_SHARE = 0.75;
/** The estimated size of an entry of the store without its key and value. */
const ENTRY_BYTES = 24;
/**
 * How many added versions, and how many superseded ones, a survey remembers. If the transfer needs
 * more room, the next survey finds further superseded ones.
 */
const VERSIONS_MAX = 100_000;
/**
 * A survey puts load on its source. So after an unsuccessful one, the pause is this many times as
 * long as the survey, within a limit.
 */
const PAUSE_FACTOR = 4;
const PAUSE_PULL_TIMEOUTS_MAX = 15;

const NO_ROOM = "no room to catch up: free or add disk space, or delete keys";
const NO_MAJORITY =
  "cannot make room to catch up until a majority of the servers is ahead of this one: start the others, or free or add disk space";

/** What a pull would add and remove. */
export class Survey {
  readonly beganAtMs: number;
  endedAtMs = 0;
  /** The source's clock at the end. */
  clock: VersionVector = VersionVector.empty;
  addedBytes = 0;
  freedBytes = 0;
  /** Versions that are here, and superseded at `clock`. */
  readonly superseded: Map<string, Dot> = new Map();
  /** The dots that are counted already, because a pull can bring a key several times. */
  readonly #added = new Set<string>();

  constructor(nowMs: number) {
    this.beganAtMs = nowMs;
  }

  /** @param clock the source had at least this clock when it read the containers */
  add(compared: readonly Compared[], clock: VersionVector): void {
    for (const { key, versions, local } of compared) {
      for (const version of versions) {
        if (version.value === undefined || this.#added.has(formatDot(version.dot))) continue;
        this.addedBytes += bytesOf(key, version);
        if (this.#added.size < VERSIONS_MAX) this.#added.add(formatDot(version.dot));
      }
      for (const version of local) {
        const { dot } = version;
        if (!clock.covers(dot) || versions.some((other) => dotsEqual(other.dot, dot))) continue;
        if (this.superseded.has(formatDot(dot))) continue;
        this.freedBytes += bytesOf(key, version);
        if (this.superseded.size < VERSIONS_MAX) this.superseded.set(formatDot(dot), dot);
      }
    }
  }
}

export class MakeRoom {
  readonly #core: Core;
  readonly #members: Members;
  /** Transfers that the disk has refused in a row. */
  #refusals = 0;
  /** What the last transfer got into the staging area: the disk has at least that much room. */
  #stagedBytes = 0;
  #surveyNotBeforeMs = 0;
  #logged: string | undefined;

  constructor(core: Core, members: Members) {
    this.#core = core;
    this.#members = members;
  }

  /** A pull begins. @returns a survey if it is to be one */
  begin(): Survey | undefined {
    const core = this.#core;
    const isDue = this.#refusals >= REFUSALS_BEFORE_SURVEY && core.nowMs >= this.#surveyNotBeforeMs;
    if (isDue && !mayBootstrap(core)) return new Survey(core.nowMs);
    this.#stagedBytes = 0;
    return undefined;
  }

  /**
   * Counts the bytes that were staged in the open batch. A container that replaces a staged one
   * does not count, because it proves no free space.
   */
  staged(staging: StagingArea, containers: readonly CarriedContainer[]): void {
    if (this.#refusals === 0) return;
    let bytes = 0;
    for (const { key, versions } of containers.filter((each) => !staging.has(each.key)))
      for (const { value } of versions)
        bytes += key.length + ENTRY_BYTES + (value?.bytes.length ?? 0);
    this.#core.state.batch.onDurable(() => (this.#stagedBytes += bytes));
  }

  readonly refused = (): void => {
    this.#refusals++;
  };

  readonly caughtUp = (): void => {
    this.#refusals = 0;
    this.#logged = undefined;
  };

  /** The next pull is a transfer again, whatever comes of the survey. */
  surveyed(survey: Survey, clock: VersionVector): void {
    survey.clock = clock;
    survey.endedAtMs = this.#core.nowMs;
    this.#refusals = REFUSALS_BEFORE_SURVEY - 1;
  }

  /** Whether the cut allows dropping what the survey found. */
  hasBegun({ clock }: Survey): boolean {
    return this.#core.state.open.awaited?.dominates(clock) === true;
  }

  /**
   * Drops the next superseded versions, or waits until that is allowed. Called while no batch is in
   * flight.
   */
  drop(survey: Survey, keysMax: number): "continues" | "done" | "declined" {
    const core = this.#core;
    const { state, store } = core;
    const { superseded, addedBytes, freedBytes, beganAtMs, endedAtMs } = survey;
    const sizes = { neededBytes: addedBytes, roomBytes: freedBytes + this.#stagedBytes };
    const fits = sizes.neededBytes <= ROOM_SHARE * sizes.roomBytes;
    if (!this.hasBegun(survey) && state.open.clock.dominates(survey.clock)) return "declined";
    if (!fits) this.#warn(NO_ROOM, sizes);
    if (!this.hasBegun(survey)) {
      // If this server already awaits a clock, it is out of service, so dropping more versions
      // costs nothing. It cannot replicate its own updates then, so they are not added to that
      // clock.
      const { clock, awaited } = state.open;
      const isUseful = fits || awaited !== undefined;
      if (!isUseful || !this.#await(survey.clock.merge(awaited ?? clock))) {
        // The clocks of the others arrive with their heartbeats.
        if (isUseful && core.nowMs < endedAtMs + core.tuning.pullTimeoutMs) return "continues";
        if (fits) this.#warn(NO_MAJORITY, sizes);
        const pauseMsMax = PAUSE_PULL_TIMEOUTS_MAX * core.tuning.pullTimeoutMs;
        const pauseMs = Math.min(PAUSE_FACTOR * (endedAtMs - beganAtMs), pauseMsMax);
        this.#surveyNotBeforeMs = core.nowMs + pauseMs;
        return "declined";
      }
    }
    if (superseded.size === 0 && !state.isChanged) return "done";
    const names: string[] = [];
    for (const [name, dot] of superseded) {
      const key = store.get(dotKey(Table.versions, dot));
      if (key !== undefined) dropVersion(core, fromUtf8(key), dot);
      if (names.push(name) === keysMax) break;
    }
    const forget = (): void => names.forEach((name) => superseded.delete(name));
    if (state.isChanged) state.batch.onDurable(forget);
    else forget();
    return "continues";
  }

  /**
   * The disk has no room for the rest of an install.
   * @returns whether the open batch may remove its mark
   */
  giveUpInstall(source: VersionVector): boolean {
    this.#refusals = REFUSALS_BEFORE_SURVEY;
    this.#warn(NO_ROOM, {});
    return this.#await(source.merge(this.#core.state.open.awaited ?? source));
  }

  /** Awaits a clock, if a majority has it. */
  #await(awaited: VersionVector): boolean {
    const { state, outbox } = this.#core;
    const members = this.#members;
    const { clock, awaited: before } = state.open;
    const holders = members.others.filter((member) => members.has(member).dominates(awaited));
    if (clock.dominates(awaited) || holders.length < members.needed("quorum")) return false;
    state.updateCut({ awaited });
    if (before === undefined)
      state.batch.onDurable(() =>
        outbox.note("warn", "making room to catch up: other servers answer meanwhile"),
      );
    return true;
  }

  /** Logs an obstacle once, not at every attempt. */
  #warn(event: string, sizes: Readonly<Record<string, number>>): void {
    if (this.#logged !== event) this.#core.outbox.note("warn", event, sizes);
    this.#logged = event;
  }
}

/**
 * Removes a part of what an install left beyond the clock. Called while no batch is in flight.
 * @returns whether there is nothing.
 */
export function clearGivenUpInstall(core: Core, keysMax: number): boolean {
  const { state } = core;
  const { clock, awaited = [] } = state.open;
  for (const [node, counter] of awaited) {
    if (counter <= clock.get(node)) continue;
    const entries = indexEntries(core, node, clock.get(node), counter).slice(0, keysMax);
    for (const { dot, key, isDelete } of entries) {
      if (isDelete) {
        state.batch.deletes.set(dot, undefined);
        state.batch.skipsDeletes = true;
        state.updateCut({ deletes: state.open.deletes - 1 });
      } else dropVersion(core, key, dot);
    }
    if (entries.length > 0) return false;
  }
  return true;
}

function dropVersion(core: Core, key: string, dot: Dot): void {
  const before = core.state.container(key);
  const after = before.filter((version) => !dotsEqual(version.dot, dot));
  core.state.setContainer(key, before, after);
  reportConflict(core, key, before, after);
}

/** A version takes an entry in its container and one in the index. */
function bytesOf(key: string, { value }: CarriedVersion): number {
  return 2 * (key.length + ENTRY_BYTES) + (value?.bytes.length ?? 0);
}
