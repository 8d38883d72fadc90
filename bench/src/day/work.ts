/** What the users do all day. They keep their pace, however slow the servers are. */
import type { TaskChange } from "../company/company.js";
import { Cursor, HEARTBEAT_MS } from "../crowd/cursor.js";
import type { Device } from "../crowd/device.js";
import type { Edit } from "../crowd/outbox.js";
import type { Space } from "../storage/tasks.js";
import type { Office } from "./office.js";
import { keystrokesIn } from "./typing.js";

/** Of ten changes that a user makes. */
const MIX = [...Array<"edit">(7).fill("edit"), "insert", "delete", "setting"] as const;
/** The users of a meeting show their presence in one space. In some meetings, one of them types. */
const MEETINGS = { usersForEach: 50, size: 5, perTypist: 4 };
const KEYSTROKE_MS = 333;

export interface Pace {
  /** Between two changes of one user. */
  readonly changeMs: number;
  /** Between two turns of the real devices. In a turn, one edits, types, and adds a photo. */
  readonly turnMs: number;
}

export class Work {
  /**
   * Called for each edit on a device of the crowd that is online, with the time until it is back.
   */
  onEdit: (tookMs: Promise<number>) => void = () => {};
  readonly #office: Office;
  readonly #pace: Pace;
  readonly #timers: NodeJS.Timeout[] = [];
  readonly #cursors: Cursor[] = [];
  #unfinished = 0;

  constructor(office: Office, pace: Pace) {
    this.#office = office;
    this.#pace = pace;
  }

  start(): void {
    const { company, desks } = this.#office;
    const meetings = Math.ceil(company.users.length / MEETINGS.usersForEach);
    for (const space of company.spaces.slice(0, meetings)) this.#meet(space);
    const cursors = this.#cursors;
    this.#repeat(HEARTBEAT_MS / cursors.length, (at) => inTurn(cursors, at).announce());
    this.#repeat(this.#pace.changeMs / desks.length, (at) => this.#change(at));
    this.#repeat(this.#pace.turnMs, (at) => this.#takeTurn(at));
  }

  stop(): void {
    for (const timer of this.#timers) clearInterval(timer);
    for (const cursor of this.#cursors) cursor.close();
  }

  /** Stops, and waits for all edits and photos. */
  finish(): Promise<void> {
    this.stop();
    const isDone = async (): Promise<boolean> => this.#unfinished === 0;
    return this.#office.run.workspace.until("the last edits and photos", isDone);
  }

  #meet(space: Space): void {
    const { desks, servers, run } = this.#office;
    const present = desks.filter(({ user }) => user.spaces.includes(space)).slice(-MEETINGS.size);
    for (const [at, { user, device }] of present.entries()) {
      const cursor = new Cursor(servers.signInOf(user), space.prefix);
      this.#cursors.push(cursor);
      cursor.follow().catch(run.workspace.fail);
      if (at > 0 || space.number % MEETINGS.perTypist > 0) continue;
      const keystrokes = keystrokesIn(space.prefix);
      this.#repeat(KEYSTROKE_MS, () =>
        Promise.all([cursor.announce(), this.#edit(device, keystrokes.next().value)]),
      );
    }
  }

  #change(at: number): Promise<unknown> {
    const { company, desks, importer } = this.#office;
    const { user, device } = company.random.pick(desks);
    const type = inTurn(MIX, at);
    if (type === "setting")
      return this.#edit(device, { prefix: user.home, updates: [[`${user.home}view`, at]] });
    return this.#edit(device, importer.editOf(this.#plan(type, company.random.pick(user.spaces))));
  }

  async #takeTurn(at: number): Promise<void> {
    const { realDevices } = this.#office;
    const device = inTurn(realDevices, at);
    device.type();
    await device.change(this.#plan(inTurn(["edit", "insert", "delete"], at), device.space));
    await inTurn(realDevices, at + 1).showPhoto(await device.addPhoto());
  }

  #plan(type: TaskChange["type"], space: Space): TaskChange {
    const change = this.#office.company[type](space);
    this.#office.backend.expect(change);
    return change;
  }

  #edit(device: Device, edit: Edit): Promise<number> {
    const startMs = performance.now();
    const tookMs = device.edit(edit).then(() => performance.now() - startMs);
    if (device.isOnline) this.onEdit(tookMs);
    return tookMs;
  }

  /** Makes up for the turns that a late timer has missed. */
  #repeat(everyMs: number, act: (at: number) => Promise<unknown>): void {
    const { fail } = this.#office.run.workspace;
    const startMs = performance.now();
    let count = 0;
    const catchUp = (): void => {
      while (count < Math.round((performance.now() - startMs) / everyMs)) {
        this.#unfinished++;
        act(count++).then(() => this.#unfinished--, fail);
      }
    };
    this.#timers.push(setInterval(catchUp, everyMs));
  }
}

function inTurn<const T>(items: readonly T[], at: number): T {
  return items[at % items.length] as T;
}
