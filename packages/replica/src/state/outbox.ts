import type { ClientReply, PeerMessage } from "@vclock/protocol";
import type { ClientHandle, Effects, End, Envelope, Note, ReplicaEvent, Reply } from "../io.js";

/**
 * Collects what one step returns to the caller. Nothing in it may depend on a batch that is not
 * durable.
 */
export class Outbox {
  #messages: Envelope[] = [];
  #replies: Reply[] = [];
  #notes: Note[] = [];
  #events: ReplicaEvent[] = [];
  readonly #collectsEvents: boolean;
  end: End | undefined;

  constructor(collectsEvents: boolean) {
    this.#collectsEvents = collectsEvents;
  }

  send(to: string, message: PeerMessage): void {
    this.#messages.push({ to, message });
  }

  reply(client: ClientHandle, reply: ClientReply): void {
    this.#replies.push({ client, reply });
  }

  /** A reply whose request goes on waiting. */
  standingReply(client: ClientHandle, reply: ClientReply): void {
    this.#replies.push({ client, reply, isStanding: true });
  }

  note(level: Note["level"], event: string, fields: Note["fields"] = {}): void {
    this.#notes.push({ level, event, fields });
  }

  event(event: ReplicaEvent): void {
    if (this.#collectsEvents) this.#events.push(event);
  }

  take(batch: Effects["batch"], wakeAtMs: number): Effects {
    const taken = {
      batch,
      wakeAtMs,
      messages: this.#messages,
      replies: this.#replies,
      notes: this.#notes,
      events: this.#events,
      end: this.end,
    };
    this.#messages = [];
    this.#replies = [];
    this.#notes = [];
    this.#events = [];
    return taken;
  }
}
