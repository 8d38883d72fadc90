import type { TaskChange, User } from "../company/company.js";

/** One server with the accounts of a company, and a device for each user. */
export interface Host {
  readonly pids: () => readonly number[];
  /** Gives each of these users a new device, and syncs them at once. */
  readonly syncNew: (users: readonly User[]) => Promise<void>;
  /** Syncs their latest devices again, at once. */
  readonly syncAgain: (users: readonly User[]) => Promise<void>;
  readonly write: (changes: Iterable<TaskChange>) => Promise<void>;
}
