/**
 * Disks and operations, which survive their process. Equal records exist once, so each is examined
 * once.
 */
import { formatDot, type NodeId, VersionVector } from "@vclock/clock";
import { type Inspection, inspect } from "@vclock/replica/inspect";
import type { SimulatedDisk } from "../cluster/disk.js";
import { formatValue } from "../cluster/describe.js";
import type { KnownOperation } from "../model/causal-model.js";
import type { ReplicaEvent } from "@vclock/replica";
import { Interner } from "./interner.js";

/** The content of a disk. Read-only: processes write to a clone. */
export interface DiskRecord {
  readonly id: number;
  readonly disk: SimulatedDisk;
  /** `undefined` if the disk is empty. */
  readonly inspection: Inspection | undefined;
  /** The clock on it. */
  readonly clock: VersionVector;
}

/**
 * The operations that all processes of a server coordinated, in order, without those that a crash
 * undid.
 */
export interface OperationsRecord {
  readonly id: number;
  readonly operations: readonly KnownOperation[];
}

const ALL = { from: Uint8Array.of(0), to: Uint8Array.of(0xff) } as const;

export class Records {
  readonly #disks = new Interner<DiskRecord>();
  readonly #operations = new Interner<OperationsRecord>();
  readonly emptyDisk: DiskRecord;
  readonly noOperations: OperationsRecord = this.operations([]);

  constructor(emptyDisk: SimulatedDisk) {
    this.emptyDisk = this.disk(emptyDisk);
  }

  get disks(): number {
    return this.#disks.size;
  }

  disk(disk: SimulatedDisk): DiskRecord {
    const id = this.#disks.intern(contentOf(disk), () => {
      const inspection = inspect(disk);
      return {
        id: this.#disks.size,
        disk: disk.clone(),
        inspection,
        clock: inspection?.cut.clock ?? VersionVector.empty,
      };
    });
    return this.#disks.get(id);
  }

  operations(operations: readonly KnownOperation[]): OperationsRecord {
    const id = this.#operations.intern(operations.map(keyOf).join("\n"), () => ({
      id: this.#operations.size,
      operations,
    }));
    return this.#operations.get(id);
  }

  /** Adds the operations that a step coordinated. */
  coordinated(before: OperationsRecord, events: readonly ReplicaEvent[]): OperationsRecord {
    const more: KnownOperation[] = [];
    for (const event of events) {
      if (event.type !== "coordinated") continue;
      const { key, dot, value, context, deps } = event;
      more.push({ key, dot, value: value && formatValue(value), context, deps });
    }
    return more.length === 0 ? before : this.operations([...before.operations, ...more]);
  }

  /** Removes the operations of a node that are not on its disk. */
  undone(before: OperationsRecord, node: NodeId, disk: DiskRecord): OperationsRecord {
    const kept = before.operations.filter(({ dot }) => dot.node !== node || disk.clock.covers(dot));
    return kept.length === before.operations.length ? before : this.operations(kept);
  }
}

function contentOf(disk: SimulatedDisk): string {
  let content = "";
  for (const [key, value] of disk.range(ALL)) {
    content += `${String.fromCharCode(key.length, ...key)}${String.fromCharCode(value.length, ...value)}`;
  }
  return content;
}

function keyOf({ key, dot, value, context, deps }: KnownOperation): string {
  return `${formatDot(dot)} ${key} ${value ?? ""} ${context.toString()} ${deps.toString()}`;
}
