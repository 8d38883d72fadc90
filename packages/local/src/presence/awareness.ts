/**
 * Shares the awareness of a Yjs document through presence, so that editors show other users'
 * cursors.
 *
 * The wire format of `y-protocols` lets a sender name any client. So only the local state is sent,
 * and the receiver gives each peer a client id.
 */
import { MEMBERS, profileKey, spaceKeyOf } from "@vclock/protocol/internal";
import { InvalidKeyError, InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import { type Failure, failureOf, foundationOf, profileIn } from "../foundation/index.js";
import { type SyncedDoc, SyncedEvent } from "../synced-event.js";
import type { Peer } from "./api.js";
import { type AwarenessState, checkedState } from "./awareness-state.js";
import { TopicPresence } from "./presence.js";

/** The part of an `Awareness` of `y-protocols` that a provider uses. */
export interface YjsAwareness {
  readonly doc: { readonly share: ReadonlyMap<string, unknown> };
  readonly states: Map<number, object>;
  readonly meta: Map<number, { clock: number; lastUpdated: number }>;
  getLocalState(): object | null;
  on(event: string, listener: () => void): void;
  off(event: string, listener: () => void): void;
  emit(event: string, args: unknown[]): void;
}

export interface AwarenessOptions {
  /**
   * The label of a member's cursor. By default the name in their profile, or else one such as
   * `app:bob`.
   */
  readonly nameOf?: ((user: string) => string) | undefined;
}

/** Connects an awareness to a space. It is the `origin` of the changes that it applies. */
export interface AwarenessProvider<Awareness extends YjsAwareness = YjsAwareness> {
  readonly awareness: Awareness;
  /** Why cursors cannot be seen or sent, as for a `Presence`. */
  readonly error: Failure | undefined;
  /** As for the provider of `syncDoc`, which the document must have too. */
  on(event: "synced", listener: () => void): void;
  off(event: "synced", listener: () => void): void;
  /** Leaves, and removes the other users' states. `doc.destroy()` does so too. */
  close(): Promise<void>;
}

/** The ids of Yjs have 32 bits, so these never equal that of a document. */
let lastClientId = 2 ** 32;

/**
 * Sends the local state of an awareness to the members who have the same document open, and adds
 * theirs. In each, `user.id` is the member's name at the servers, and `user.name` is from `nameOf`.
 *
 * @param prefix that of the document, in a space
 * @throws {InvalidKeyError | InvalidOptionError | ClosedError}
 * @example
 * const provider = syncAwareness(local, `${space.prefix}note/`, new Awareness(doc));
 * new Editor({ extensions: [CollaborationCaret.configure({ provider }), ...others] });
 */
export function syncAwareness<Awareness extends YjsAwareness>(
  local: Local,
  prefix: string,
  awareness: Awareness,
  options: AwarenessOptions = {},
): AwarenessProvider<Awareness> {
  checkOptions(options, "nameOf");
  const { space, path } = (typeof prefix === "string" && spaceKeyOf(prefix)) || {};
  if (space === undefined || path === undefined || !prefix.endsWith("/"))
    throw new InvalidKeyError("Cursors need the prefix of a document in a space");
  if (typeof awareness?.getLocalState !== "function")
    throw new InvalidOptionError('Pass new Awareness(doc), from "y-protocols/awareness"');
  const foundation = foundationOf(local);
  const ofProfile = (user: string): string =>
    profileIn(foundation.peek(profileKey(space, user)))?.name ?? user;
  const { nameOf = ofProfile } = options;
  if (typeof nameOf !== "function") throw new InvalidOptionError("nameOf must be a function");
  return new Provider(local, { space, path }, awareness, nameOf);
}

/** A peer that is in the awareness. */
interface Client {
  readonly id: number;
  /** Its state as JSON, after the checks. */
  readonly json: string;
}

class Provider<Awareness extends YjsAwareness> implements AwarenessProvider<Awareness> {
  readonly awareness: Awareness;
  readonly #presence: TopicPresence<unknown>;
  readonly #nameOf: (user: string) => string;
  readonly #synced: SyncedEvent;
  readonly #stops: (() => void)[];
  /** By the id of the peer. */
  #clients = new Map<string, Client>();
  #sendError: Failure | undefined;

  constructor(
    local: Local,
    { space, path }: { readonly space: string; readonly path: string },
    awareness: Awareness,
    nameOf: (user: string) => string,
  ) {
    this.awareness = awareness;
    this.#nameOf = nameOf;
    this.#synced = new SyncedEvent(awareness.doc as Awareness["doc"] & SyncedDoc);
    this.#presence = new TopicPresence(local, space, `yjs:${path}`);
    const send = (): void => this.#send();
    const close = (): void => void this.close();
    const receive = (): void => this.#receive(this.#presence.others);
    awareness.on("update", send);
    awareness.on("destroy", close);
    this.#stops = [
      () => awareness.off("update", send),
      () => awareness.off("destroy", close),
      () => this.#synced.clear(),
      this.#presence.subscribe(receive),
      foundationOf(local).watch(space + MEMBERS, () => queueMicrotask(receive)),
    ];
    send();
    receive();
  }

  get error(): Failure | undefined {
    return this.#sendError ?? this.#presence.error;
  }

  on(event: "synced", listener: () => void): void {
    this.#synced.on(event, listener);
  }

  off(event: "synced", listener: () => void): void {
    this.#synced.off(event, listener);
  }

  close(): Promise<void> {
    for (const stop of this.#stops) stop();
    const closing = this.#presence.close();
    this.#receive([]);
    return closing;
  }

  /** It runs inside the editor's update, so a state that cannot be sent must not throw. */
  #send(): void {
    if (this.#presence.isClosed) return;
    try {
      this.#presence.set(this.awareness.getLocalState() ?? undefined);
      this.#sendError = undefined;
    } catch (error) {
      this.#sendError = failureOf(error);
    }
  }

  #receive(peers: readonly Peer[]): void {
    const before = this.#clients;
    const changes = { added: [] as number[], updated: [] as number[], removed: [] as number[] };
    this.#clients = new Map();
    for (const peer of peers) {
      const user = { id: peer.user, name: this.#nameOf(peer.user) };
      const state = checkedState(peer.state, user, this.awareness.doc.share);
      const known = before.get(peer.id);
      const client = { id: known?.id ?? ++lastClientId, json: JSON.stringify(state) };
      this.#clients.set(peer.id, client);
      if (client.json === known?.json) continue;
      this.#put(client.id, state);
      changes[known ? "updated" : "added"].push(client.id);
    }
    for (const [peerId, { id }] of before) {
      if (this.#clients.has(peerId)) continue;
      this.awareness.states.delete(id);
      changes.removed.push(id);
    }
    if (Object.values(changes).every(({ length }) => length === 0)) return;
    this.awareness.emit("change", [changes, this]);
    this.awareness.emit("update", [changes, this]);
    for (const id of changes.removed) this.awareness.meta.delete(id);
  }

  #put(id: number, state: AwarenessState): void {
    const { states, meta } = this.awareness;
    const clock = (meta.get(id)?.clock ?? 0) + 1;
    states.set(id, state);
    // Presence decides when a peer is gone. The awareness would do so by the device's clock.
    meta.set(id, { clock, lastUpdated: Infinity });
  }
}
