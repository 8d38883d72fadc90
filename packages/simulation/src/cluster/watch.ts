/** Observes a running cluster: gets every event that a check needs. */
import type { ClientReply, PeerMessage } from "@vclock/protocol";
import type { End, ReplicaEvent } from "@vclock/replica";
import type { Asked } from "./requests.js";
import type { Notification } from "./followers.js";
import type { Instance } from "./instance.js";

export interface Watch {
  /** Before a server gets a request. */
  asked(asked: Asked): void;
  /** After a server got a request and finished the step. */
  requested(instance: Instance, asked: Asked): void;
  /** After a process learnt that its batch is durable and finished the step. */
  committed(instance: Instance): void;
  /** After time passed and every server that had a timer was woken. */
  passed(): void;
  happened(instance: Instance, event: ReplicaEvent): void;
  sends(instance: Instance, message: PeerMessage): void;
  /** A reply to a client that waits for it. */
  replies(instance: Instance, asked: Asked, reply: ClientReply): void;
  /**
   * An answer to a client that follows the changes.
   * @returns whether the client can continue from there
   */
  notifies(instance: Instance, notification: Notification): boolean;
  /** A reply that no client waits for. */
  repliesUnasked(instance: Instance, handle: number): void;
  /** A batch is on disk, and the process does not know it yet. */
  durable(instance: Instance): void;
  /** What is not on disk is undone: the disk refused the batch, or the process stopped. */
  undone(instance: Instance): void;
  /** A stopped server has another disk: empty, or a backup. */
  diskReplaced(instance: Instance): void;
  ended(instance: Instance, end: End): void;
}
