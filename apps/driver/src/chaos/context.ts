/** What faults act on, and what they have in common. */
import type { Network } from "../cluster/network.js";
import type { Position } from "../scenario/types.js";
import type { SmallDisks, WallClocks } from "./machine.js";
import type { Fault, FaultKind } from "./schedule.js";
import type { ScheduleClock } from "./schedule-clock.js";
import type { Servers } from "./servers.js";

export interface ChaosContext {
  readonly servers: Servers;
  readonly network: Network;
  /** `undefined` where the machine cannot have them. */
  readonly disks: SmallDisks | undefined;
  readonly clocks: WallClocks | undefined;
  readonly clock: ScheduleClock;
  /** The folder for old copies of data directories. */
  readonly copiesDir: string;
  /** Fires when everything has to end at once. */
  readonly signal: AbortSignal;
  /** Fires when no fault may begin. Faults that have begun are still undone. */
  readonly ending: AbortSignal;
  /** Fires `ending`. */
  readonly end: () => void;
  /** Waits for a time, or until `ending` fires. */
  readonly sleep: (ms: number) => Promise<void>;
  /** Waits until a time of the schedule, or until `ending` fires. */
  readonly until: (atMs: number) => Promise<void>;
  readonly note: (event: string, fields?: Readonly<Record<string, unknown>>) => void;
  /** Call it when a disk is emptied or restored, because the checker has to know. */
  readonly diskLost: () => void;
}

/** Injects a fault and undoes it. @returns why it was skipped, or `undefined` */
export type FaultHandler<Kind extends FaultKind> = (
  fault: Fault<Kind>,
  context: ChaosContext,
) => Promise<string | undefined>;

/**
 * Runs `act` while no other fault can touch these servers.
 * @returns why it did not run, or `undefined`
 */
export async function alone(
  positions: readonly Position[],
  { servers, ending }: ChaosContext,
  act: () => Promise<string | undefined | void>,
): Promise<string | undefined> {
  let skipped: string | undefined | void;
  const isDone = await servers.hold(positions, ending, async () => (skipped = await act()));
  return isDone ? (skipped ?? undefined) : "another fault had the server";
}
