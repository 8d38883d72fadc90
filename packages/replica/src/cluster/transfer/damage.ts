/**
 * Damaged values. Their dots are known, so their keys can be updated, deleted and merged, but not
 * read. A pull from a server that has the values restores them.
 *
 * @see SPEC.md R-12
 */
import type { Dot, VersionVector } from "@vclock/clock";
import { MISSING } from "../../state/container.js";
import type { Core } from "../../state/core.js";
import type { Member } from "../../members/member.js";
import type { Members } from "../../members/members.js";

export class Damage {
  readonly #core: Core;
  readonly #members: Members;
  /** The keys that were logged. */
  readonly #reported = new Set<string>();

  constructor(core: Core, members: Members) {
    this.#core = core;
    this.#members = members;
  }

  /**
   * A server that has a missing value, and a clock to pull with that does not cover the value's
   * dot.
   */
  source(): readonly [source: Member, clock: VersionVector] | undefined {
    const { state, nowMs } = this.#core;
    if (state.damaged.size === 0) return undefined;
    for (const [, { node, counter }] of this.#missing()) {
      const source = this.#members
        .serving()
        .find(
          (member) =>
            nowMs >= member.pullNotBeforeMs && this.#members.has(member).get(node) >= counter,
        );
      if (source === undefined) continue;
      const clock = state.durable.clock.without(node);
      return [source, counter === 1 ? clock : clock.with(node, counter - 1)];
    }
    return undefined;
  }

  /** Logs which keys are damaged, and which are repaired. */
  report(): void {
    const { state, outbox } = this.#core;
    if (state.damaged.size === 0 && this.#reported.size === 0) return;
    for (const key of state.damaged) {
      if (this.#reported.has(key)) continue;
      this.#reported.add(key);
      outbox.note("warn", "damaged value: reads of its key fail until another server has sent it", {
        key,
      });
    }
    for (const key of this.#reported) {
      if (state.damaged.has(key)) continue;
      this.#reported.delete(key);
      outbox.note("info", "damaged value replaced", { key });
    }
  }

  /**
   * Gives up the values that no other server has. Until then, this server refuses the pulls that
   * need them.
   */
  giveUpLost(): void {
    const { state, outbox } = this.#core;
    const others = this.#members.others;
    if (state.damaged.size === 0 || this.#members.serving().length < others.length) return;
    for (const [key, dot] of this.#missing()) {
      const { node, counter } = dot;
      const isLost = others.every((member) => this.#members.has(member).get(node) < counter);
      if (others.length === 0 || !isLost) continue;
      const before = state.container(key);
      state.setContainer(
        key,
        before,
        before.filter((version) => version.dot.node !== node || version.dot.counter !== counter),
      );
      outbox.note("warn", "a damaged value is lost: no other server has it", { key, dot });
    }
  }

  #missing(): (readonly [key: string, dot: Dot])[] {
    const { state } = this.#core;
    return [...state.damaged].flatMap((key) =>
      state
        .container(key)
        .filter(({ value }) => value === MISSING)
        .map(({ dot }) => [key, dot] as const),
    );
  }
}
