/**
 * What the users of devices did and saw, and the checks of every view and of the end against it.
 */
import { type Dot, dotsEqual, formatDot } from "@vclock/clock";
import {
  type ClientReply,
  type ClientRequest,
  packValue,
  type Value,
  ValueTag,
  type Version,
} from "@vclock/protocol";
import { incrementIn, isWrite, RESERVED_MESSAGE } from "@vclock/protocol/internal";
import { Violation } from "@vclock/simulation";
import { readInteger } from "../../src/device/view.js";

export const KEYS: readonly string[] = ["a/1", "a/2", "a/3", "b/1", "b/2"];
/** No user may write it. */
export const FORBIDDEN = "a/forbidden";
export const COUNTER = "a/counter";
/** The checks use their sum. */
export const COUNTERS: readonly string[] = [COUNTER, "a/counter2", "a/counter3"];
/** Increment number n adds 4^n, so a total tells how often it has each. */
export const INCREMENTS_MAX = 24;
export const TTL_MS = { short: 20_000, long: 3_600_000, week: 604_800_000 } as const;

/** An update or a delete. The value of an update starts with its position in the history. */
export interface Made extends Fate {
  readonly name: string;
  readonly user: string;
  readonly key: string;
  readonly isDelete: boolean;
  readonly ttl: "short" | "long" | "week" | undefined;
  /** When a device made it, by the clock of the run. */
  readonly atMs?: number;
  readonly sight: Sight;
  /** Its group, and all that its device had made or shown before. */
  past: readonly Made[];
  /** Whether it is in a push. Otherwise a later change may have replaced it unsent. */
  isSent?: boolean;
  /** Whether it was rejected in a group with a key that its user may not write. */
  wasDenied?: boolean;
  /** How often it has reached a server, and in which push one has first acknowledged it. */
  arrivals: number;
  acknowledgedIn?: { readonly id: string; readonly number: number };
}

export interface Fate {
  isRejected?: boolean;
  /** Whether its device has lost it, by a restore of its storage or with its prefix. */
  isForfeit?: boolean;
}

/** What a user had seen of a key when an edit began. */
export interface Sight {
  /** The edit must replace these. */
  readonly shown: readonly Shown[];
  /** It may replace these: the device had shown them at some time. */
  readonly known: ReadonlySet<Made>;
}

export interface Shown {
  readonly made: Made;
  readonly dot: Dot;
}

export interface View {
  readonly shown: readonly Shown[];
  readonly total: number;
}

type Stamped = Pick<Version, "dot" | "value"> & { readonly user?: string | undefined };

export class History {
  readonly edits: Made[] = [];
  readonly increments: Fate[] = [];
  /** How often rare things happened. Those that begin with `limit` are the limits in SPEC.md. */
  readonly counts: Map<string, number> = new Map();
  /** Whether servers may have lost what they had acknowledged or shown. */
  hasLoss = false;
  /** Whether a storage went back. */
  hasRewind = false;
  /** Whether a server refused a push of which another attempt may have been applied. */
  hasDoubt = false;
  /** Whether a device cannot know what a copy of its storage has sent. */
  hidesReceipts = false;
  /** How many values of more than a few bytes servers have sent to devices. */
  valuesSent = 0;
  /** How many have reached a server. */
  pushes = 0;
  /** For each push: how often it has reached a server, and the receipts in the replies. */
  readonly #attempts = new Map<string, { arrived: number; receipts: string[] }>();

  readonly #refused = new Set<string>();

  /** Whether each change applies once, and replaces exactly what its author saw. */
  get isExact(): boolean {
    return !(this.hasLoss || this.hasRewind || this.hasDoubt);
  }

  count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }

  valueOf(position: number, bytes: number): Value {
    return { tag: ValueTag.msgpack, bytes: packValue(`<${position}>`.padEnd(bytes, ".")) };
  }

  madeOf({ bytes }: Value): Made | undefined {
    const [, position] = /<(\d+)>/.exec(String.fromCharCode(...bytes.subarray(0, 12))) ?? [];
    return this.edits[Number(position)];
  }

  viewOf(keys: Iterable<readonly [string, readonly Stamped[]]>): View {
    const shown: Shown[] = [];
    let total = 0;
    for (const [key, versions] of keys) {
      for (const { dot, value, user } of versions) {
        const made = this.madeOf(value);
        if (COUNTERS.includes(key)) total += readInteger(value) ?? 0;
        else if (made?.key !== key) fail("thin air", `${key} has a value that no user wrote`);
        else if ((user ?? made.user) !== made.user)
          fail("author", `${made.name} is stored as ${user}'s`);
        else shown.push({ made, dot });
      }
    }
    return { shown, total };
  }

  /** Checks that nothing is applied again once it is acknowledged. @returns takes the reply */
  arrived(request: ClientRequest, user: string): (reply: ClientReply) => void {
    if (request.type === "read" && request.slice?.print) this.count("slice");
    if (!isWrite(request) || request.writer === undefined) return (reply) => this.#sent(reply);
    this.pushes++;
    const { id, number, isRepeat } = request.writer;
    const name = `${user} ${id} ${number}`;
    const attempts = this.#attempts.get(name) ?? { arrived: 0, receipts: [] };
    this.#attempts.set(name, attempts);
    const isSettled = attempts.arrived > 0 && attempts.arrived === attempts.receipts.length;
    const arrived = ++attempts.arrived;
    // Two tabs that both sync can repeat a push that another server has refused.
    this.hasDoubt ||= this.#refused.has(name);
    const values = [request, ...(request.others ?? [])].flatMap(
      (each) => ("value" in each && each.value) || [],
    );
    if (values.some(incrementIn)) this.count("batch");
    const all = values.flatMap((value) => this.madeOf(value) ?? []);
    for (const made of all) made.arrivals++;
    const isSure = !(this.hasLoss || this.hasDoubt || this.hidesReceipts);
    // The original can also arrive after its copy, which is a limit in SPEC.md.
    const again = all.find(
      ({ acknowledgedIn: first }) => first && first.id !== id && first.number < number,
    );
    if (again && isSure) fail("applied twice", `a copy of the storage sends ${again.name} again`);
    return (reply) => {
      if (
        reply.type === "errorReply" &&
        ["bad-request", "too-many-siblings"].includes(reply.code)
      ) {
        const isHopeless =
          reply.message === RESERVED_MESSAGE ||
          user === "anonymous" ||
          [request, ...(request.others ?? [])].some(({ key }) => key === FORBIDDEN);
        this.hasDoubt ||= isRepeat && !isHopeless && reply.detail !== "id-reused";
        if (!isHopeless && reply.code === "too-many-siblings") this.#refused.add(name);
        this.hasDoubt ||= this.#refused.has(name) && attempts.arrived > 1;
        this.count(reply.message === RESERVED_MESSAGE ? "batch at an older server" : "refusal");
      }
      if (reply.type !== "writeReply" || reply.receipt === undefined) return;
      const receipt = formatDot(reply.receipt.dot);
      // A first attempt that arrives late makes no round, and can leave a duplicate (D-4).
      const isAlone = isRepeat && attempts.arrived === arrived && isSettled;
      if (isAlone && isSure && !this.hasLoss && !attempts.receipts.includes(receipt))
        fail("applied twice", `push ${name}`);
      attempts.receipts.push(receipt);
      for (const made of all) made.acknowledgedIn ??= { id, number };
    };
  }

  /**
   * @param gone what the tab has shown, and then not shown
   * @param isExcused whether the tab has a reason not to show an edit
   */
  checkStep(
    user: string,
    before: View,
    view: View,
    gone: Set<Made>,
    isExcused: (made: Made) => boolean,
  ): void {
    const now = new Set(view.shown.map(({ made }) => made));
    for (const { made } of before.shown) {
      if (now.has(made) || isExcused(made)) continue;
      gone.add(made);
      if (!this.#mayBeGone(made, user)) fail("vanished", `${made.name} at ${user}`);
    }
    for (const made of this.isExact ? now : []) {
      if (!gone.delete(made) || made.ttl) continue;
      if (this.edits.some((each) => each.isRejected && each.key === made.key)) continue;
      if (made.arrivals < 2) fail("returned", `${made.name} at ${user}`);
      this.count("limit: a duplicate shows for a while");
    }
    for (const [at, { isRejected }] of this.isExact ? this.increments.entries() : []) {
      const [had, has] = [timesIn(before.total, at), timesIn(view.total, at)];
      if (isRejected || had === has) continue;
      if (has === 0) fail("vanished", `increment ${at} at ${user}`);
      if (has > 1) fail("counter", `increment ${at} counts ${has} times at ${user}`);
    }
  }

  /**
   * With an edit, a view has its group and its past.
   * @param has whether the device's cut has a key
   */
  checkOrder(user: string, view: View, has: (key: string) => boolean): void {
    const now = new Set(view.shown.map(({ made }) => made));
    const others = [...now].filter((made) => made.user !== user && has(made.key));
    for (const earlier of new Set(this.isExact ? others.flatMap(({ past }) => past) : [])) {
      if (!has(earlier.key)) continue;
      if (!earlier.isDelete && !earlier.ttl && !now.has(earlier) && !this.#mayBeGone(earlier, user))
        fail("order", `${user} lacks ${earlier.name}, but shows what came with or after it`);
      // An edit that was replaced before it was sent is in no order.
      if (!earlier.isSent || earlier.isRejected) continue;
      // One server can hide an expired version from the editor, while another still shows it.
      const stale = earlier.sight.shown.find(
        ({ made }) => now.has(made) && made.arrivals < 2 && !made.ttl,
      );
      if (stale) fail("order", `${user} shows ${stale.made.name} after ${earlier.name}`);
    }
  }

  /** @param view what the servers have when all is quiet */
  checkEnd({ shown, total }: View): void {
    for (const made of this.edits) {
      const [first, second] = shown.filter((each) => each.made === made);
      if (first === undefined) {
        if (!made.isDelete && !made.isForfeit && !this.#mayBeGone(made))
          fail("lost edit", made.name);
        continue;
      }
      if (made.ttl === "short" && this.isExact && !this.hidesReceipts)
        fail("TTL", `${made.name} never expires`);
      const seen = this.edits
        .filter((each) => this.#counts(each))
        .flatMap(({ sight }) => sight.shown.filter((each) => each.made === made));
      if (second === undefined && seen.length === 0) continue;
      const isOther = ({ dot }: Shown): boolean => made.arrivals > 1 && !dotsEqual(dot, first.dot);
      if (!this.isExact) this.count("limit: a sibling after a loss");
      else if (!second && seen.every((each) => isOther(each) && !isLocal(each.dot)))
        this.count("limit: only a duplicate replaced");
      else fail("false conflict", `${made.name} stays${second ? " as a duplicate" : ""}`);
    }
    for (const [at, { isRejected, isForfeit }] of this.hasLoss ? [] : this.increments.entries()) {
      const times = timesIn(total, at);
      const isOpen = isForfeit || (isRejected && !this.isExact);
      if (isOpen ? times > 1 : times !== (isRejected ? 0 : 1))
        fail("counter", `increment ${at} counts ${times} times`);
    }
  }

  #sent(reply: ClientReply): void {
    if (reply.type !== "changesReply") return;
    if (reply.digest !== undefined) this.count("digest");
    const versions = reply.changes.flatMap((change) => change.versions);
    this.valuesSent += versions.filter(({ value }) => value.bytes.length > 50).length;
  }

  /** @param viewer a device that may have a tab which does not know of a rejection yet */
  #mayBeGone(made: Made, viewer?: string): boolean {
    if (made.ttl === "short" || made.isRejected) return true;
    // A rejected edit has replaced only the unsent ones of its device.
    const replaces = (each: Made): boolean =>
      !each.isRejected ||
      !this.isExact ||
      each.user === viewer ||
      (each.user === made.user && !made.isSent);
    return this.edits.some((each) => each.sight.known.has(made) && replaces(each));
  }

  /** Whether an edit reached the servers, or one did that took it over. */
  #counts(made: Made): boolean {
    if (made.isRejected || made.isSent) return !made.isRejected;
    const heirs = this.edits.filter(
      ({ user, sight }) => user === made.user && sight.known.has(made),
    );
    return !heirs.some(({ isRejected }) => isRejected);
  }
}

export function fail(check: string, message: string): never {
  throw new Violation(check, message);
}

function isLocal({ node }: Dot): boolean {
  return node.startsWith("local~");
}

export function timesIn(total: number, increment: number): number {
  return Math.floor(total / 4 ** increment) % 4;
}
