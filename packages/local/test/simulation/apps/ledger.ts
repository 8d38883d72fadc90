/** What each user saw and did with the records. The oracle knows nothing else. */
import type { Actor } from "./actor.js";
import type { Kind, Mark } from "./marks.js";

/** A value whose save has resolved. */
export interface Save {
  readonly mark: Mark;
  readonly user: Actor;
  /** The tab or process that has made it. */
  readonly program: object;
  /** The programs that have saved it again, as a part of a list or an object. */
  readonly repeatedBy: Set<object>;
  readonly atMs: number;
  /** When its call began. Others can see a backend's save before its call resolves. */
  readonly beganAtMs: number;
  /** When a user last saved a value that has it, such as an object with another nested field. */
  lastAtMs: number;
  /** Whether a user who saw it has saved something else in its place. */
  isReplaced: boolean;
}

export interface Delete {
  readonly user: Actor;
  readonly atMs: number;
  readonly seen: readonly Mark[];
  /** Other users' values that its program has saved again. It may count them as seen. */
  readonly repeated?: readonly Mark[];
  /** The users who certainly have it: its author, and those who have synced after the author. */
  readonly knownTo: Set<Actor>;
  isSynced: boolean;
  /** Whether nothing can have removed the content that it keeps for an undo. */
  isIntact: boolean;
  /** Whether an admin has made it in another author's record. */
  readonly isForeign?: boolean;
  /** Whether the record was a fragment by then. */
  readonly wasIncomplete?: boolean;
  undoneBy?: Actor;
  /** Whether the servers' backup may have it. */
  mayBeBackedUp?: boolean;
  /** Whether a restore has certainly lost it. */
  isLost?: boolean;
}

/** The history of one record. */
export class Account {
  readonly saves: Map<Mark, Save> = new Map();
  /** A user can replace a value of the backend before its save has resolved. */
  readonly replaced: Set<Mark> = new Set();
  readonly deletes: Delete[] = [];
  /** The values of its insert. */
  inserted: readonly Mark[] = [];
  /** The kinds of which a user has removed a value, without a new one. */
  readonly removed: Set<Kind> = new Set();
  /** Whether a user has undone a delete, or has inserted the record again. */
  isRevived = false;
  /** Whether the app of c9607f31 has written it. */
  hasReleasedWrite = false;

  constructor(readonly id: string) {}

  /** A user has made a new record of a deleted one, which need not have all of its fields. */
  dropOptional(): void {
    for (const kind of ["note", "label", "sprint"] as const) this.removed.add(kind);
  }

  /** From now on, an undo may no longer find the content of the deletes so far. */
  spoilDeletes(): void {
    for (const each of this.deletes) each.isIntact = false;
  }
}

export class Ledger {
  readonly accounts: Map<string, Account> = new Map();
  /** Whether the servers have gone back to a backup. */
  isRestored = false;

  get deletes(): Delete[] {
    return [...this.accounts.values()].flatMap(({ deletes }) => deletes);
  }

  of(id: string): Account {
    const account = this.accounts.get(id) ?? new Account(id);
    this.accounts.set(id, account);
    return account;
  }

  spoilDeletes(): void {
    for (const account of this.accounts.values()) account.spoilDeletes();
  }

  /** Call it before `synced`. @returns call it when that has resolved */
  syncing(user: Actor): () => void {
    const earlier = this.deletes.filter((each) => each.isSynced || each.user === user);
    return () => {
      for (const each of earlier) {
        each.isSynced = true;
        each.knownTo.add(user);
      }
    };
  }
}
