/** Why the rules write an earlier value again. The reason decides what a refusal does. */
import type { Edit } from "../device/state.js";

/**
 * These names are stored in the outbox, as `writeBack.by`.
 *
 * | reason        | the change                                      | if the servers refuse it    |
 * | ------------- | ----------------------------------------------- | --------------------------- |
 * | `resend`      | sends a version that the servers have lost      | it is a lost version again  |
 * | `copy`        | adds the other fields of a record to a resend   | it is dropped               |
 * | `rescue`      | keeps a record whole after an edit met a delete | it is dropped               |
 * | `bystander`   | is a rescue by a user who only reads the record | it is dropped               |
 * | `restriction` | lowers access to a space again, after a restore | it stays a lost version     |
 */
export type WriteBackReason = "resend" | "copy" | "rescue" | "bystander" | "restriction";

export function isWrittenBackBy({ writeBack }: Edit, reason: WriteBackReason): boolean {
  return writeBack?.by === reason;
}
