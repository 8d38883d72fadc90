/**
 * What the users of devices did and saw, and the checks of every view and of the end against it.
 */
import { type Dot, dotsEqual, formatDot } from "@vclock/clock";
import { unpackValue, type Version } from "@vclock/protocol";
import { Violation } from "@vclock/simulation";

export const COUNTER = "a/counter";
/** Increment number n adds 4^n, so a total tells how often it has each. */
export const INCREMENTS_MAX = 24;

/** An update or a delete. The value of an update is `v` and its position in the history. */
export interface Made {
  readonly name: string;
  readonly device: number;
  readonly key: string;
  readonly isDelete: boolean;
  /** Whether it has a TTL that ends during the run. */
  readonly expires: boolean;
  readonly sight: Sight;
  /** Its group, and all that its device had made or shown before. */
  past: readonly Made[];
  /** The dots that it was shown with, apart from local ones. */
  readonly dots: Set<string>;
  /** Whether the device has a receipt for it, and the dot in the first one. */
  isConfirmed?: boolean;
  dot?: Dot | undefined;
  isRejected?: boolean;
  /** Whether a server refused it, while another attempt may have been applied. */
  isInDoubt?: boolean;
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

export interface Increment {
  isRejected?: boolean;
  isInDoubt?: boolean;
}

export class History {
  readonly edits: Made[] = [];
  readonly increments: Increment[] = [];
  /** How often rare things happened. Those that begin with `limit` are the limits in SPEC.md. */
  readonly counts: Map<string, number> = new Map();
  /** Whether a device has found that the servers lost dots. */
  hasLoss = false;

  count(what: string): void {
    this.counts.set(what, (this.counts.get(what) ?? 0) + 1);
  }

  viewOf(keys: Iterable<readonly [string, readonly Pick<Version, "dot" | "value">[]]>): View {
    const shown: Shown[] = [];
    let total = 0;
    for (const [key, versions] of keys) {
      for (const { dot, value } of versions) {
        const content = unpackValue(value.bytes);
        if (key === COUNTER) total += Number(content);
        else shown.push({ made: this.edits[Number(String(content).slice(1))] as Made, dot });
      }
    }
    for (const { made, dot } of shown) if (!isLocal(dot)) made.dots.add(formatDot(dot));
    return { shown, total };
  }

  /** @param gone what the tab has shown, and then not shown */
  checkStep(device: number, before: View, view: View, gone: Set<Made>): void {
    const now = new Set(view.shown.map(({ made }) => made));
    for (const { made } of before.shown) {
      if (now.has(made)) continue;
      gone.add(made);
      if (!this.#mayBeGone(made, device)) fail("flicker", `${made.name} vanishes at d${device}`);
    }
    for (const made of now) {
      if (!gone.delete(made) || made.expires) continue;
      const isUndone = this.edits.some((each) => each.isRejected && each.key === made.key);
      if (isUndone) continue;
      if (!isDuplicated(made)) fail("flicker", `${made.name} returns at d${device}`);
      this.count("limit: a duplicate shows for a while");
    }
    for (const [at, { isRejected, isInDoubt }] of this.increments.entries()) {
      const [had, has] = [timesIn(before.total, at), timesIn(view.total, at)];
      if (isRejected || isInDoubt || had === has) continue;
      if (has === 0) fail("flicker", `increment ${at} vanishes at d${device}`);
      if (has > 1) fail("counter", `increment ${at} counts ${has} times at d${device}`);
    }
  }

  /**
   * With an edit, a view has its group and its past.
   * @param has whether the device follows a key
   */
  checkOrder(device: number, view: View, has: (key: string) => boolean): void {
    const now = new Set(view.shown.map(({ made }) => made));
    const others = [...now].filter((made) => made.device !== device && !made.isInDoubt);
    for (const earlier of new Set(others.flatMap(({ past }) => past))) {
      if (!has(earlier.key) || earlier.isInDoubt) continue;
      if (!earlier.isDelete && !now.has(earlier) && !this.#mayBeGone(earlier, device))
        fail("order", `d${device} lacks ${earlier.name}, but shows what came with or after it`);
      // An edit that was replaced before it was sent is in no order.
      if (!earlier.isConfirmed) continue;
      // One server can hide an expired version from the editor, while another still shows it.
      const stale = earlier.sight.shown.find(
        ({ made }) => now.has(made) && !isDuplicated(made) && !made.expires,
      );
      if (stale) fail("order", `d${device} shows ${stale.made.name} after ${earlier.name}`);
    }
  }

  /** @param view what the servers have when all is quiet */
  checkEnd({ shown, total }: View): void {
    for (const made of this.edits) {
      const [first, second] = shown.filter((each) => each.made === made);
      if (first === undefined) {
        if (!made.isDelete && !this.#mayBeGone(made)) fail("lost edit", made.name);
        continue;
      }
      if (made.expires) fail("TTL", `${made.name} never expires`);
      const isDuplicate = second !== undefined || !made.dot || !dotsEqual(made.dot, first.dot);
      const seen = this.edits
        .filter((each) => this.#counts(each))
        .flatMap(({ sight }) => sight.shown.filter((each) => each.made === made));
      if (!isDuplicate && seen.length === 0) continue;
      const isOther = ({ dot }: Shown): boolean => !isLocal(dot) && !dotsEqual(dot, first.dot);
      if (made.isInDoubt) this.count("limit: applied, though refused");
      else if (!isDuplicate && seen.every(isOther)) this.count("limit: only a duplicate replaced");
      else if (this.hasLoss) this.count("limit: a sibling after a loss");
      else fail("false conflict", `${made.name} stays${isDuplicate ? " as a duplicate" : ""}`);
    }
    for (const [at, { isRejected, isInDoubt }] of this.increments.entries()) {
      const times = timesIn(total, at);
      if (times === (isRejected ? 0 : 1)) continue;
      if (times === 1 && isInDoubt) this.count("limit: applied, though refused");
      else fail("counter", `increment ${at} counts ${times} times`);
    }
  }

  /** @param viewer a device that may have a tab which does not know of a rejection yet */
  #mayBeGone(made: Made, viewer?: number): boolean {
    if (made.expires || made.isRejected) return true;
    // A rejected edit has replaced only the unsent ones of its device.
    const replaces = (each: Made): boolean =>
      !each.isRejected ||
      each.isInDoubt === true ||
      each.device === viewer ||
      (each.device === made.device && !made.dot);
    return this.edits.some((each) => each.sight.known.has(made) && replaces(each));
  }

  /** Whether an edit reached the servers, or one did that took it over. */
  #counts(made: Made): boolean {
    if (made.isConfirmed || made.isRejected) return made.isConfirmed === true;
    const heirs = this.edits.filter(
      ({ device, sight }) => device === made.device && sight.known.has(made),
    );
    return !heirs.some(({ isRejected }) => isRejected);
  }
}

export function fail(check: string, message: string): never {
  throw new Violation(check, message);
}

function isDuplicated({ dots, dot, isInDoubt }: Made): boolean {
  return isInDoubt === true || new Set([...dots, ...(dot ? [formatDot(dot)] : [])]).size > 1;
}

function isLocal({ node }: Dot): boolean {
  return node.startsWith("local~");
}

function timesIn(total: number, increment: number): number {
  return Math.floor(total / 4 ** increment) % 4;
}
