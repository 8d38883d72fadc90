/**
 * Decides what an import does in each space. A file does not know who was removed since, or which
 * links were withdrawn. So only a space that does not exist gets its membership from the file.
 *
 * That membership is written before all else in the space. An import that is run again then finds
 * either no space, or one that has its members.
 *
 * @see SPEC.md A-11
 */
import { DELETED, isMembership, spaceKeyOf } from "@vclock/protocol/internal";
import type { Access } from "@vclock/sdk";

import { isSdkError } from "../base/failure.js";
import { repeated } from "../keys/bulk-writes.js";
import type { FileRecord } from "./formats/record.js";
import { HeldRecords } from "./held-records.js";

/** Beyond this many, a space is looked up each time that the file returns to it. */
const SPACES_MAX = 1_000_000;

/** Why a key must not be written. `unlisted`: membership of a space that may exist. */
export type Reason = "membership" | "unlisted" | "deleted" | "presence";

export interface Checked extends FileRecord {
  readonly leftOut?: Reason | undefined;
  /** Whether its space is deleted, so that no member can read it. */
  readonly isLocked?: boolean;
}

type State = "new" | "live" | "deleted" | "unlisted";

interface Current {
  readonly space: string;
  readonly state: State;
  readonly held: HeldRecords | undefined;
}

export class Spaces {
  readonly #client: Access;
  readonly #writesMembers: boolean;
  readonly #states = new Map<string, State>();

  /** @param writesMembers whether to treat membership like any other key */
  constructor(client: Access, writesMembers: boolean) {
    this.#client = client;
    this.#writesMembers = writesMembers;
  }

  /** The same records, with the membership of each new space before its other keys. */
  async *check(
    records: AsyncIterable<FileRecord>,
    signal: AbortSignal,
  ): AsyncGenerator<Checked, void> {
    let current: Current | undefined;
    try {
      for await (const record of records) {
        if (signal.aborted) return;
        const found = spaceKeyOf(record.key);
        if (found?.part === "presence") {
          yield { ...record, leftOut: "presence" };
          continue;
        }
        if (found?.space !== current?.space) {
          yield* current?.held?.release() ?? [];
          current = found && (await this.#enter(found.space));
        }
        if (current === undefined) yield record;
        else if (current.held === undefined) yield this.#checked(record, current.state);
        else current.held.add(record, isMembership(record.key));
      }
      yield* current?.held?.release() ?? [];
    } finally {
      current?.held?.close();
    }
  }

  #checked(record: FileRecord, state: State): Checked {
    if (this.#writesMembers) return { ...record, isLocked: state === "deleted" };
    if (state === "deleted") return { ...record, leftOut: "deleted" };
    if (state === "new" || !isMembership(record.key)) return record;
    return { ...record, leftOut: state === "live" ? "membership" : "unlisted" };
  }

  async #enter(space: string): Promise<Current> {
    const known = this.#states.get(space);
    if (known !== undefined) return { space, state: known, held: undefined };
    const state = await repeated(() => lookUpSpace(this.#client, space));
    if (this.#states.size < SPACES_MAX) this.#states.set(space, state);
    return { space, state, held: state === "new" ? new HeldRecords() : undefined };
  }
}

export async function lookUpSpace(client: Access, space: string): Promise<State> {
  try {
    // This read also makes the server catch up, before it lists.
    if ((await client.read(space + DELETED)).type !== "absent") return "deleted";
    // Without the last slash, the prefix includes the files of the space.
    const { done } = await client.keys(space.slice(0, -1), { pageSize: 1 }).next();
    return done === true ? "new" : "live";
  } catch (error) {
    if (isSdkError(error) && error.code === "VC_NOT_ALLOWED") return "unlisted";
    throw error;
  }
}
