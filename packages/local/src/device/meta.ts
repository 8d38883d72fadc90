/** What a device stores beside its rows. The rules store more fields in the same object. */
import { type Dot, type NodeId, VersionVector } from "@vclock/clock";
import type { Receipt } from "@vclock/protocol";

export interface Meta {
  /** The node of local dots. It never reaches a server. */
  readonly node: NodeId;
  /** The last serial. */
  readonly serial: number;
  readonly owner: Owner;
  readonly time?: Time | undefined;
  /** Oldest first. Earlier releases keep the field as it is. */
  readonly marks?: readonly Mark[] | undefined;
  /** The nodes of the latest copies that were destroyed in this storage. */
  readonly destroyed: readonly NodeId[];
  /** For the node of each evicted copy, the last serial that this copy has taken over. */
  readonly adopted: VersionVector;

  /** The prefixes passed to `follow`, and those that tabs have opened lately, the newest first. */
  readonly followed: readonly string[];
  readonly opened: readonly Lease[];
  readonly refused: readonly Refused[];
  /** The prefixes that the cut has. Rows of other prefixes may be out of date. */
  readonly copied: readonly string[];
  /** The list of `paused.ts`. Earlier releases keep the field as it is. */
  readonly paused?: readonly Paused[] | undefined;

  /** The clock of the cut. */
  readonly clock: VersionVector;
  /** The join of all cuts since the last reset. */
  readonly seen: VersionVector;
  /** Counts the changes of the cut. A pull is installed only over the cut that it started from. */
  readonly cuts: number;
  /** By the device's own clock. */
  readonly syncedAtMs?: number | undefined;
  /** The boot ids of the latest servers that the cut was compared with. */
  readonly runs: readonly string[];
  /** Whether some versions were stored without checksums, and not compared with a server since. */
  readonly isUnchecked?: boolean | undefined;
  readonly forks: readonly Fork[];
  /** How often the servers have lost what the device had, and how many versions the last time. */
  readonly resets: number;
  readonly lostCount: number;
  /**
   * The last time that the servers refused to take back a lost version, and how often they have.
   */
  readonly notTakenBack?: NotTakenBack | undefined;

  readonly writer: string;
  /** The number of the last push, and whether it still lacks a reply. */
  readonly push: number;
  readonly flight?: "first" | "repeat" | undefined;
  /** How many groups the next push may have. It shrinks to find the one that the server rejects. */
  readonly groupsMax?: number | undefined;
  /** The first receipt of each recent push that was sent more than once (D-4). */
  readonly repeats: readonly Omit<Receipt, "dots">[];
  /** Covers the first receipt of each push. */
  readonly confirmed: VersionVector;
  /** The confirmed receipts that the cut lacks: the last one for each part of a site. */
  readonly ahead: readonly { readonly part: number; readonly dot: Dot }[];
  readonly witness?: Witness | undefined;
  /** The changes that the app wants to discard if this push is refused. */
  readonly unwanted?: PushedChanges | undefined;
  /** Likewise, those that a layer has withdrawn. */
  readonly withdrawn?: PushedChanges | undefined;
  /** The latest changes that the app has discarded. Earlier releases keep the field as it is. */
  readonly discarded?: readonly Discarded[] | undefined;

  /** The queue of `files/jobs.ts`. Earlier releases keep these two fields as they find them. */
  readonly files: readonly FileJob[];
  /** The tab that works on the queue, and its last heartbeat by the device's own clock. */
  readonly fileTurn?: { readonly tab: string; readonly atMs: number } | undefined;
  /** The deletes that `files/sweeps.ts` will repeat. Earlier releases ignore them. */
  readonly fileSweeps?: readonly FileSweep[] | undefined;
  /** The list of `files/uploaded.ts`, oldest first. Earlier releases ignore it. */
  readonly filesUploaded?: readonly UploadedFile[] | undefined;
  /** The prefixes of `files/kept.ts`. Earlier releases ignore it. */
  readonly filesKept?: readonly string[] | undefined;
}

export interface UploadedFile extends Pick<FileJob, "file" | "owner"> {
  /** How often a check was asked for since the last one ended. */
  readonly checks?: number | undefined;
  /** The count of cuts when the upload ended. Earlier releases do not set it. */
  readonly cuts?: number | undefined;
  /** Whether the user must agree to another upload. Earlier releases upload it at once. */
  readonly needsConsent?: boolean | undefined;
}

export interface FileSweep extends Pick<FileJob, "file" | "owner" | "resets"> {
  /** How often the file was deleted, and when last by the device's own clock. */
  readonly round: number;
  readonly atMs: number;
  /** When it was first deleted, in the servers' time. */
  readonly deletedAtMs?: number | undefined;
}

export interface NotTakenBack {
  readonly count: number;
  readonly key: string;
  readonly error: { code: string; detail?: string | undefined; message: string };
}

export interface PushedChanges {
  readonly push: number;
  readonly serials: readonly number[];
}

/** An upload or a delete of a file. */
export interface FileJob {
  readonly type: "upload" | "delete";
  readonly file: { key: string; size: number; type: string; hash: string };
  readonly owner: Owner;
  /**
   * The last serial before this job, and the serials of the unconfirmed changes to its space's
   * members.
   */
  readonly serial: number;
  readonly after: readonly number[];
  /** Whether a change in `after` was rejected, and then discarded. */
  readonly isBarred?: boolean | undefined;
  /**
   * How many bytes the servers have confirmed since reset number `resets`; `undefined` until it
   * starts.
   */
  readonly sent?: number | undefined;
  readonly resets: number;
  readonly error?: { code: string; detail?: string | undefined; message: string } | undefined;
  readonly isFailed?: boolean | undefined;
  /** Whether the chunks of an upload must be deleted before its next attempt. */
  readonly needsRelease?: boolean | undefined;
  /** The newest boot id that the device knew when it last deleted the chunks. */
  readonly releasedIn?: string | undefined;
  /** When the device found that the servers had lost the file, in their time. */
  readonly resentAtMs?: number | undefined;
}

/** A range of serials. */
export type Span = readonly [first: number, last: number];

/** The trace of a discarded change. */
export interface Discarded {
  /** Counts the discarded changes. */
  readonly number: number;
  /** The oldest trace may stand for changes of any key. */
  readonly key?: string | undefined;
  readonly spans: readonly Span[];
  /** Set if it had been rejected. */
  readonly error?: { code: string; detail?: string | undefined; message: string } | undefined;
}

/** Whose changes the outbox has. */
export interface Owner {
  /** What the token says about its user. The device knows it even when it is offline. */
  readonly subject?: string | undefined;
  /** The name that a server has given that user. */
  readonly user?: string | undefined;
}

/** What the clocks of a tab have shown. Earlier releases store no monotonic clock. */
export interface Moment {
  readonly wallMs: number;
  /** The id of a monotonic clock, and its time. */
  readonly clock?: string | undefined;
  readonly nowMs?: number | undefined;
}

/** A moment at which the device was offline. It helps to date the changes around it (D-13). */
export interface Mark extends Moment {
  /** The last serial, and the time of the last contact or 0. */
  readonly serial: number;
  readonly contactMs: number;
}

/** The last contact with a server's clock. */
export interface Time extends Omit<Moment, "wallMs"> {
  /** Added to the device's clock, it gives the servers' time, which all other times are in. */
  readonly offsetMs: number;
  readonly atMs: number;
  /** The times of changes after this serial are not corrected yet. */
  readonly serial: number;
}

export interface Lease {
  readonly prefix: string;
  /** By the device's own clock. */
  readonly atMs: number;
}

/** A prefix that is set aside. */
export interface Refused {
  readonly prefix: string;
  readonly state: "denied" | "too-large";
  readonly atMs: number;
  /** Whether its data was removed. */
  readonly isRevoked?: boolean | undefined;
}

/** A prefix that the copy has whole, but at the clock of an earlier cut. */
export interface Paused {
  readonly prefix: string;
  readonly clock: Readonly<Record<string, number>>;
}

/** A move to servers that lack some dots of the cut, and may issue them again. */
export interface Fork {
  /** Contexts that were taken before the fork have a lower serial. */
  readonly serial: number;
  /** The dots that mean the same before and after the fork. */
  readonly safe: VersionVector;
}

/** The last acknowledged push. Servers that have its dot, but not its receipt, were rolled back. */
export interface Witness {
  readonly number: number;
  readonly dot: Dot;
  readonly key: string;
  readonly user?: string | undefined;
  readonly atMs: number;
}

/**
 * @param id random, and different for each device
 * @param ofRules the `firstMeta` of the rules
 */
export function firstMeta(id: string, ofRules: object = {}): Meta {
  const { empty } = VersionVector;
  return {
    node: `local~${id}` as NodeId,
    // Starts at 1, so that every context has an entry for the local node. That entry shows the
    // context's age.
    serial: 1,
    owner: {},
    marks: [],
    destroyed: [],
    adopted: empty,
    followed: [],
    opened: [],
    refused: [],
    copied: [],
    clock: empty,
    seen: empty,
    cuts: 0,
    runs: [],
    forks: [],
    resets: 0,
    lostCount: 0,
    ...ofRules,
    writer: id,
    push: 0,
    repeats: [],
    confirmed: empty,
    ahead: [],
    discarded: [],
    files: [],
    fileSweeps: [],
    filesUploaded: [],
  };
}

export function localDot({ node }: Meta, { serial }: { readonly serial: number }): Dot {
  return { node, counter: serial };
}

/** The servers' time, as far as the device knows it. */
export function timeOf({ time }: Meta, wallMs: number): number {
  return wallMs + (time?.offsetMs ?? 0);
}

/** What a server must have before it answers this device. */
export function sessionOf({ clock, confirmed }: Meta): VersionVector {
  return clock.merge(confirmed);
}

/** The prefixes of all tabs. */
export function listWantedPrefixes({ opened, followed }: Meta): string[] {
  return union(
    opened.map(({ prefix }) => prefix),
    followed,
  );
}

/** The prefixes to pull. */
export function listActivePrefixes(meta: Meta): string[] {
  const refused = new Set(meta.refused.map(({ prefix }) => prefix));
  return listWantedPrefixes(meta).filter((prefix) => !refused.has(prefix));
}

/** The prefixes of all tabs, except those whose data a denial has removed. */
export function listUnrevokedPrefixes(meta: Meta): string[] {
  const revoked = new Set(meta.refused.filter((each) => each.isRevoked).map((each) => each.prefix));
  return listWantedPrefixes(meta).filter((prefix) => !revoked.has(prefix));
}

/** The texts of both, each once. */
export function union(some: Iterable<string>, others: Iterable<string>): string[] {
  return [...new Set([...some, ...others])];
}
