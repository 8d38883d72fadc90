/**
 * Lets connections that arrive in a row begin together. Node accepts one in each turn of its event
 * loop, so each would otherwise have its own turns for its handshake, and its own steps of the
 * replica. A connection that arrives alone waits for one turn.
 */

/** A group begins when it has this many connections, or when its first has waited this long. */
const GROUP_MAX = 128;
const WAIT_MS_MAX = 50;

export class Arrivals {
  #group: (() => void)[] = [];

  /** Calls back after the first turn in which no other connection has arrived. */
  add(begin: () => void): void {
    this.#group.push(begin);
    if (this.#group.length === 1) this.#wait(0, performance.now() + WAIT_MS_MAX);
  }

  /** @param seen the size of the group a turn ago */
  #wait(seen: number, untilMs: number): void {
    setImmediate(() => {
      const group = this.#group;
      const mayGrow = group.length < GROUP_MAX && performance.now() < untilMs;
      if (mayGrow && group.length > seen) return this.#wait(group.length, untilMs);
      this.#group = [];
      for (const begin of group) begin();
    });
  }
}
