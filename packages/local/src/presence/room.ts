/**
 * Runs the presence machine of one space. All presences of a tab in that space share it, and so one
 * slot and one request for changes.
 */
import {
  findStanding,
  isMemberName,
  MEMBERS,
  PRESENCE_BYTES_MAX,
  type SpaceKey,
  spaceKeyOf,
} from "@vclock/protocol/internal";
import { TooLargeError } from "@vclock/sdk";
import { onAbort } from "@vclock/sdk/internal";
import type { Local } from "../api.js";
import {
  encodeValue,
  type Failure,
  type Foundation,
  foundationOf,
  getChannel,
  idFrom,
} from "../foundation/index.js";
import type { SharedState } from "./announcement.js";
import { type Effects, type Input, PresenceMachine } from "./machine.js";
import { Requests } from "./requests.js";
import type { Online } from "./roster.js";

/** How long `close` waits for a server to confirm that the tab has left. */
const LEAVE_MS = 1_000;

/** A page that is still there this long after `beforeunload` has stayed, as after a download. */
const UNLOAD_MS = 2_000;

const NO_NAME: Failure = {
  code: "VC_NOT_ALLOWED",
  detail: "not-signed-in",
  message: "Only a user who has signed in through an issuer can be present",
};

/** A presence, as its room sees it. */
export interface Guest {
  /** Called after each step. It must not throw. */
  show(online: readonly Online[], error: Failure | undefined): void;
  close(): Promise<void>;
}

const rooms = new WeakMap<Foundation, Map<string, Room>>();

/** The room ends when its last guest has left. */
export function roomOf(local: Local, space: string): Room {
  const foundation = foundationOf(local);
  const ofCopy = rooms.get(foundation) ?? new Map<string, Room>();
  const room = ofCopy.get(space) ?? new Room(local, space, () => ofCopy.delete(space));
  rooms.set(foundation, ofCopy.set(space, room));
  return room;
}

export class Room {
  readonly #local: Local;
  readonly #foundation: Foundation;
  readonly #space: string;
  readonly #tab: string;
  readonly #machine: PresenceMachine;
  readonly #requests: Requests;
  readonly #stops: (() => void)[];
  readonly #guests = new Set<Guest>();
  #states = new Map<Guest, SharedState>();
  #lastNumber = 0;
  #user: string | undefined;
  #isPageHidden = false;
  #hasEnded = false;
  #cancelReturn: (() => void) | undefined;
  #cancelWake: (() => void) | undefined;
  /** Set while the room has no guests, and waits for the servers to confirm that. */
  #leaving: { readonly done: Promise<void>; readonly finish: () => void } | undefined;

  constructor(local: Local, space: string, forget: () => void) {
    const foundation = foundationOf(local);
    const random = (): number => foundation.random();
    this.#local = local;
    this.#foundation = foundation;
    this.#space = space;
    this.#tab = idFrom(random);
    this.#machine = new PresenceMachine(this.#tab, random);
    this.#requests = new Requests(foundation, space);
    this.#stops = [
      forget,
      this.#followStatus(),
      foundation.watch(space + MEMBERS, () => this.#input({ type: "tick" })),
      getChannel(foundation).onDial(() =>
        queueMicrotask(() => this.#input({ type: "reconnected" })),
      ),
      foundation.beforeClose(() => this.#closeGuests()),
      onAbort(foundation.closed, () => void this.#closeGuests()),
      listen(globalThis, "beforeunload", () => this.#expectUnload()),
      () => this.#cancelReturn?.(),
      listen(globalThis, "pagehide", () => this.#hidePage(true)),
      listen(globalThis, "pageshow", () => this.#hidePage(false)),
    ];
  }

  enter(guest: Guest): void {
    this.#guests.add(guest);
    this.#leaving?.finish();
    this.#input({ type: "tick" });
  }

  /** @throws {TooLargeError} */
  set(guest: Guest, topic: string, json: string | undefined): void {
    const [number = ++this.#lastNumber, , before] = this.#states.get(guest) ?? [];
    if (json === before) return;
    const states = new Map(this.#states);
    if (json === undefined) states.delete(guest);
    else states.set(guest, [number, topic, json]);
    this.#checkSize([...states.values()]);
    this.#states = states;
    this.#announce();
  }

  leave(guest: Guest): Promise<void> {
    this.#guests.delete(guest);
    if (this.#guests.size === 0) this.#beginLeaving();
    const done = this.#leaving?.done ?? Promise.resolve();
    if (this.#states.delete(guest)) this.#announce();
    else this.#input({ type: "tick" });
    return done;
  }

  #checkSize(states: readonly SharedState[]): void {
    const { length } = encodeValue({ tab: this.#tab, serial: 2 ** 53, states }).bytes;
    if (length <= PRESENCE_BYTES_MAX) return;
    throw new TooLargeError(
      `The presence of a tab in a space may have ${PRESENCE_BYTES_MAX} bytes, not ${length}`,
    );
  }

  #announce(): void {
    this.#user = this.#foundation.user;
    const user = isMemberName(this.#user ?? "") ? this.#user : undefined;
    const states = this.#isPageHidden ? [] : [...this.#states.values()];
    this.#input({ type: "set", user, states });
  }

  /** Firefox closes a page's WebSockets when a navigation starts, so `pagehide` is too late. */
  #expectUnload(): void {
    this.#hidePage(true);
    this.#cancelReturn = this.#foundation.after(UNLOAD_MS, () => this.#hidePage(false));
  }

  #hidePage(isHidden: boolean): void {
    this.#cancelReturn?.();
    this.#isPageHidden = isHidden;
    this.#announce();
  }

  /** Tries again at once when the copy is back online, or may read the space again. */
  #followStatus(): () => void {
    const local = this.#local;
    const isInSync = (): boolean =>
      local.status.online && local.prefixes.get(this.#space) !== "denied";
    let wasInSync = isInSync();
    return local.onEvent(() => {
      if (this.#user !== this.#foundation.user) this.#announce();
      const isBack = isInSync() && !wasInSync;
      wasInSync = isInSync();
      if (!isBack) return;
      getChannel(this.#foundation).retry();
      this.#input({ type: "retry" });
    });
  }

  #input(input: Input): void {
    if (this.#hasEnded) return;
    const foundation = this.#foundation;
    const now = foundation.now();
    const effects = this.#machine.step(now, input);
    const { cancels, read, write, wakeAtMs, hasLeft } = effects;
    const isOver = hasLeft || foundation.closed.aborted;
    if (this.#guests.size === 0 && isOver) return this.#end();
    this.#cancelWake?.();
    if (wakeAtMs < Infinity)
      this.#cancelWake = foundation.after(wakeAtMs - now.nowMs, () =>
        this.#input({ type: "tick" }),
      );
    this.#requests.cancel(cancels);
    if (read) void this.#requests.read(read).then((result) => this.#input(result));
    if (write) void this.#requests.write(write).then((result) => this.#input(result));
    this.#show(effects);
  }

  /** A member who was removed cannot write that they have left, so they are hidden at once. */
  #show({ online, error }: Effects): void {
    const space = spaceKeyOf(this.#space) as SpaceKey;
    const isRemoved = (user: string): boolean =>
      findStanding(space, user, (key) => this.#foundation.peek(key)).role === "none";
    const members = online.filter(({ user }) => !isRemoved(user));
    const lacksName = this.#local.status.online && !isMemberName(this.#foundation.user ?? "");
    const failure = error ?? (lacksName && this.#states.size > 0 ? NO_NAME : undefined);
    for (const guest of this.#guests) guest.show(members, failure);
  }

  async #closeGuests(): Promise<void> {
    await Promise.all([this.#leaving?.done, ...[...this.#guests].map((guest) => guest.close())]);
  }

  #beginLeaving(): void {
    const cancel = this.#foundation.after(LEAVE_MS, () => this.#end());
    let resolve: () => void;
    const done = new Promise<void>((each) => (resolve = each));
    const finish = (): void => {
      this.#leaving = undefined;
      cancel();
      resolve();
    };
    this.#leaving = { done, finish };
  }

  #end(): void {
    this.#hasEnded = true;
    this.#requests.cancel(["read", "write"]);
    this.#cancelWake?.();
    this.#leaving?.finish();
    for (const stop of this.#stops) stop();
  }
}

/** Outside a browser, the global object has no events. @returns removes the listener */
function listen(target: Partial<EventTarget>, type: string, listener: () => void): () => void {
  target.addEventListener?.(type, listener);
  return () => target.removeEventListener?.(type, listener);
}
