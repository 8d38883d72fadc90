/** What the user has written and what the servers have accepted, with the checks of both. */
import { type ClientRequest, packValue, type Value, ValueTag } from "@vclock/protocol";
import { isWrite } from "@vclock/protocol/internal";
import type { Outcome } from "../../../src/device/outbox/tracking.js";
import { fail } from "../history.js";

/** An update or a delete. The value of an update starts with its id. */
export interface Written {
  readonly id: number;
  readonly key: string;
  readonly value: Value | undefined;
  readonly isExpendable: boolean;
  readonly group: readonly Written[];
  /** The earlier writes of its key that its context covers. */
  readonly covers: Set<Written>;
  serial?: number;
  isDiscarded?: boolean;
  isAccepted?: boolean;
}

export function valueOf(id: number, bytes: number): Value {
  return { tag: ValueTag.msgpack, bytes: packValue(`<${id}>`.padEnd(bytes, ".")) };
}

export function idOf({ bytes }: Value): number {
  return Number(/<(\d+)>/.exec(String.fromCharCode(...bytes.subarray(0, 12)))?.[1]);
}

export class Ledger {
  readonly writes: Written[] = [];

  accepted(request: ClientRequest): void {
    if (!isWrite(request)) return;
    const updates: Written[] = [];
    for (const change of [request, ...(request.others ?? [])]) {
      const value = "value" in change ? change.value : undefined;
      const update = value && this.writes[idOf(value)];
      if (update) updates.push(update);
      // A request does not say which deletes of its key are merged into it.
      for (const each of this.writes.filter(({ key }) => key === change.key))
        each.isAccepted ||= each === update || !each.value || each.isExpendable;
    }
    for (const { id, group, isDiscarded } of updates) {
      if (isDiscarded) fail("discard", `write ${id} is applied after its discard`);
      if (!group.every((each) => this.#hasEffect(each)))
        fail("atomic", `write ${id} is applied without its group`);
    }
  }

  discarded({ id, group }: Written): void {
    for (const each of group) each.isDiscarded = true;
    if (group.some(({ value, isExpendable, isAccepted }) => value && !isExpendable && isAccepted))
      fail("discard", `write ${id} is discarded although it was applied`);
  }

  /** @param isEnd whether the outbox is empty */
  checkOutcome(group: readonly Written[], { type }: Outcome, isEnd: boolean): void {
    const isApplied = group.some((each) => each.value && !each.isExpendable && each.isAccepted);
    const mayBeApplied = group.every((each) => !each.isDiscarded && this.#hasEffect(each));
    const isRight = {
      stored: !isEnd,
      confirmed: mayBeApplied,
      rejected: !isApplied,
      lost: !isApplied,
    };
    if (!isRight[type]) fail("outcome", `write ${group[0]?.id} is reported as ${type}`);
  }

  /** Whether it was accepted, or a write was that replaces it. */
  #hasEffect(write: Written): boolean {
    const heirs = new Set([write]);
    for (const later of this.writes)
      if ([...later.covers].some((each) => heirs.has(each))) heirs.add(later);
    return [...heirs].some(({ isAccepted }) => isAccepted);
  }
}
