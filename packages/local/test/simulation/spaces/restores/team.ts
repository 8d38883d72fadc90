/** The members of one space, and what their devices have seen of its membership. */
import { weakestRole } from "@vclock/protocol/internal";
import { timeOf } from "../../../../src/device/meta.js";
import { edit } from "../../../../src/device/outbox/edit.js";
import { lease, unfollow } from "../../../../src/device/prefixes.js";
import type { StoredVersion } from "../../../../src/device/state.js";
import type { World } from "../../world.js";
import { ANN, BOB, CARL, SECRET, SPACE, type SpaceEdge } from "../edge.js";
import { Client, encodeText, OTHER_SPACE, Person } from "../people.js";

export const WENDY = "app:wendy";
export const RITA = "app:rita";
export const JON = "app:jon";
export const LEA = "app:lea";
export const DORA = "app:dora";
export const SECOND_LINK = `invitations/${"1".repeat(64)}`;

/** What can happen after the backup: a path of the space, and the text that it then has. */
export const EVENTS = {
  removal: [`members/${BOB}`, "none"],
  demotion: [`members/${DORA}`, "reader"],
  leaving: [`members/${LEA}`, "none"],
  withdrawal: [SECOND_LINK, undefined],
  joining: [`members/${JON}`, "writer"],
  promotion: [`members/${RITA}`, "writer"],
} as const;

export type Event = keyof typeof EVENTS;

/** The event that lets a user write in the space. */
export const NEEDS: Record<string, Event | undefined> = { [JON]: "joining", [RITA]: "promotion" };

export function shows(event: Event, versions: readonly Pick<StoredVersion, "value">[]): boolean {
  return weakestRole(versions) === EVENTS[event][1];
}

export class Member extends Person {
  /** The events that its cut has shown at some time. */
  readonly seen: Set<Event> = new Set();
  /** Whether the device is lost, or has dropped the space. */
  isGone = false;
  readonly #world: World;

  constructor(world: World, edge: SpaceEdge, user: string) {
    super(world, edge, user);
    this.#world = world;
  }

  get #wallMs(): number {
    return this.engine.platform.now().wallMs;
  }

  async open(): Promise<void> {
    const { engine } = this;
    const more = { followed: [OTHER_SPACE], mayEvict: false };
    await engine.open();
    await engine.run((delta) => lease(delta, engine.own, this.#wallMs, more), "sync");
  }

  look(): void {
    const { state } = this.engine;
    this.link.check();
    if (!state.meta.copied.includes(SPACE)) return;
    for (const event of Object.keys(EVENTS) as Event[])
      if (shows(event, state.row(SPACE + EVENTS[event][0]).versions)) this.seen.add(event);
  }

  /** Deletes the key if no text is given. */
  set(key: string, text: string | undefined): Promise<void> {
    const value = text === undefined ? undefined : encodeText(text);
    return this.engine.run((delta) => {
      edit(delta, [{ key, value, atMs: timeOf(delta.meta, this.#wallMs) }]);
    }, "edit");
  }

  /** Writes in the other space, or in this one if the device has seen that it may. */
  async work(): Promise<void> {
    const needs = NEEDS[this.user];
    const mayWrite = needs === undefined || this.seen.has(needs);
    const space = mayWrite && this.#world.random.chance(0.7) ? SPACE : OTHER_SPACE;
    const text = this.seen.has("removal") ? SECRET : "open";
    const key = `${space}${text} ${this.written.length} of ${this.user}`;
    if (this.isGone) return;
    this.written.push(key);
    await this.set(key, text);
  }

  async dropSpace(): Promise<void> {
    this.isGone = true;
    this.engine.own = [];
    await this.engine.run((delta) => unfollow(delta, SPACE), "free");
  }
}

export class Team {
  readonly ann: Member;
  readonly carl: Member;
  readonly wendy: Member;
  readonly rita: Member;
  readonly jon: Member;
  /** The key of the step-down, once the servers have confirmed it. */
  readonly states: string[] = [];

  constructor(
    readonly world: World,
    readonly edge: SpaceEdge,
  ) {
    this.ann = new Member(world, edge, ANN);
    this.carl = new Member(world, edge, CARL);
    this.wendy = new Member(world, edge, WENDY);
    this.rita = new Member(world, edge, RITA);
    this.jon = new Member(world, edge, JON);
  }

  get all(): readonly Member[] {
    return [this.ann, this.carl, this.wendy, this.rita, this.jon];
  }

  get admins(): readonly Member[] {
    return [this.ann, this.carl].filter(({ isGone }) => !isGone);
  }

  get others(): readonly Member[] {
    return [this.wendy, this.rita, this.jon];
  }

  /** It has no session, so it works after a restore. */
  clientOf(user: string): Client {
    return new Client(this.world, this.edge, user);
  }

  /** Repeats an update until the servers have confirmed it. */
  async update(user: string, key: string, text: string): Promise<void> {
    const replies: string[] = [];
    const request = { type: "update", key, value: encodeText(text), consistency: "quorum" };
    while (!replies.includes("writeReply")) {
      this.clientOf(user).ask(request, ({ type }) => replies.push(type));
      await this.world.run(3_000, () => replies.includes("writeReply"));
    }
  }
}
