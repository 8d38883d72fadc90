/** One presence: its own state, and the peers that have the same topic. */
import { spaceKeyOf } from "@vclock/protocol/internal";
import { ClosedError, InvalidKeyError, InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { compareKeys, type Failure, foundationOf } from "../foundation/index.js";
import type { Peer, Presence } from "./api.js";
import { type Guest, type Room, roomOf } from "./room.js";
import type { Online } from "./roster.js";

/**
 * Shows who is online in a space. It does not wait for a server, and stores nothing on the device.
 *
 * @param space the `prefix` of a space
 * @throws {InvalidKeyError | ClosedError}
 * @example
 * const presence = openPresence(local, space.prefix);
 * presence.subscribe(() => console.log(presence.others.map(({ user }) => user)));
 * presence.set({ page: "board" });
 */
export function openPresence<State = unknown>(local: Local, space: string): Presence<State> {
  if (typeof space !== "string" || spaceKeyOf(space)?.space !== space)
    throw new InvalidKeyError("Presence needs the prefix of a space: pass space.prefix");
  return new TopicPresence(local, space, "");
}

export class TopicPresence<State> implements Presence<State>, Guest {
  others: readonly Peer<State>[] = [];
  error: Failure | undefined;
  readonly #room: Room;
  readonly #topic: string;
  readonly #listeners = new Set<() => void>();
  /** The peers by their ids, with the text of their states. `undefined` if that is not JSON. */
  #peers = new Map<string, { readonly json: string; readonly peer: Peer<State> | undefined }>();
  #closing: Promise<void> | undefined;

  constructor(local: Local, space: string, topic: string) {
    if (foundationOf(local).closed.aborted) throw new ClosedError("The local copy is closed");
    this.#topic = topic;
    this.#room = roomOf(local, space);
    this.#room.enter(this);
  }

  get [Symbol.toStringTag](): string {
    return "Presence";
  }

  get isClosed(): boolean {
    return this.#closing !== undefined;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  set(state: State | undefined): void {
    if (this.isClosed) throw new ClosedError("This presence is closed");
    this.#room.set(this, this.#topic, jsonOf(state));
  }

  close(): Promise<void> {
    this.#closing ??= this.#room.leave(this);
    this.show([], undefined);
    return this.#closing;
  }

  show(online: readonly Online[], error: Failure | undefined): void {
    const others = this.#peersOf(online);
    const hasSamePeers =
      others.length === this.others.length && others.every((peer, at) => peer === this.others[at]);
    const hasSameError = error?.message === this.error?.message;
    if (hasSamePeers && hasSameError) return;
    if (!hasSamePeers) this.others = others;
    if (!hasSameError) this.error = error;
    for (const listener of this.#listeners)
      queueMicrotask(() => this.#listeners.has(listener) && listener());
  }

  #peersOf(online: readonly Online[]): Peer<State>[] {
    const before = this.#peers;
    this.#peers = new Map();
    for (const { user, tab, states } of online)
      for (const [number, topic, json] of states) {
        if (topic !== this.#topic) continue;
        const id = `${user}/${tab}/${number}`;
        const known = before.get(id);
        this.#peers.set(id, known?.json === json ? known : { json, peer: peerOf(id, user, json) });
      }
    const peers = [...this.#peers.values()].flatMap(({ peer }) => peer ?? []);
    return peers.sort((a, b) => compareKeys(a.user, b.user) || compareKeys(a.id, b.id));
  }
}

function peerOf<State>(id: string, user: string, json: string): Peer<State> | undefined {
  try {
    return { id, user, state: JSON.parse(json) as State };
  } catch {
    return undefined;
  }
}

/** @throws {InvalidOptionError} */
export function jsonOf(state: unknown): string | undefined {
  const message = 'The state of a presence must be JSON, such as { page: "board" }';
  let json: string | undefined;
  try {
    json = JSON.stringify(state);
  } catch (cause) {
    throw new InvalidOptionError(message, { cause });
  }
  if (json === undefined && state !== undefined) throw new InvalidOptionError(message);
  return json;
}
