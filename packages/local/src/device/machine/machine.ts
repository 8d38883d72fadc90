/**
 * Syncs a device. Like a replica, it takes inputs and the time, and returns what to do: all
 * decisions about connections, timeouts, retries and errors are made here.
 *
 * Each part has an `advance`, which runs after every input, and starts whatever is due.
 *
 * @see SPEC.md D-15, P-14
 */
import type { Source } from "../state.js";
import { Access } from "./access.js";
import { Core } from "../network/core.js";
import type { Effects, Input, SyncStatus, MachineConfig, Now } from "../network/io.js";
import { Connector, SIGNED_OUT } from "../network/connector.js";
import { OwnerGuard } from "../network/owner-guard.js";
import { Puller } from "./puller.js";
import { Pusher } from "./pusher.js";
import { Reach } from "./reach.js";
import { Waits } from "./waits.js";

export class Machine {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #access: Access;
  readonly #reach: Reach;
  readonly #puller: Puller;
  readonly #pusher: Pusher;
  readonly #waits: Waits;

  constructor(config: MachineConfig, source: Source) {
    const core = new Core(config, source);
    const connector = new Connector(core, { guard: new OwnerGuard(core) });
    this.#core = core;
    this.#connector = connector;
    this.#access = new Access(core, connector);
    this.#reach = new Reach(core, connector, () => {
      for (const part of [this.#puller, this.#pusher, this.#waits]) part.retry();
    });
    this.#puller = new Puller(core, connector, this.#access, this.#reach);
    this.#pusher = new Pusher(core, connector, this.#puller);
    this.#waits = new Waits(core, connector, this.#access, this.#reach, this.#puller);
  }

  step(now: Now, input: Input): Effects {
    const core = this.#core;
    core.beginStep(now);
    this.#take(input);
    this.#connector.advance();
    this.#access.advance();
    this.#waits.advance(this.#pusher.error === SIGNED_OUT && !this.#connector.isSignedIn);
    this.#puller.advance();
    // The puller may just have taken an error of its watch.
    this.#reach.advance();
    if (this.#waits.allowsPush && !this.#access.blocksPushes)
      this.#pusher.advance(input.type === "editing");
    // Runs again to schedule the timeouts of the requests that were just sent.
    this.#connector.advance();
    return { effects: core.effects, wakeAtMs: core.wakeAtMs, syncStatus: this.#syncStatus() };
  }

  #take(input: Input): void {
    switch (input.type) {
      case "tick":
      case "editing":
        return;
      case "token":
        return this.#connector.tookToken(input);
      case "opened":
        return this.#connector.opened(input.hello);
      case "received":
        return this.#connector.received(input.bodies);
      case "closed":
        return this.#connector.closed(input.failure);
      case "stored":
        return this.#core.stored(input.id, input.outcome);
      case "retry":
        return this.#retry();
      case "prefer":
        return this.#puller.prefer(input.prefixes);
      case "wait":
        this.#waits.add(input.id, input.prefixes);
        return this.#retry();
      case "cancel":
        return this.#waits.cancel(input.id);
      case "rewound":
        this.#core.inherited = this.#core.meta.serial;
        this.#puller.discard();
        return this.#waits.checkOutbox();
    }
  }

  #retry(): void {
    for (const part of [this.#connector, this.#access, this.#puller, this.#pusher, this.#waits])
      part.retry();
    this.#reach.retry();
  }

  #syncStatus(): SyncStatus {
    const { isOnline: online, progress } = this.#puller;
    const parts = [this.#connector, this.#puller, this.#pusher, this.#waits, this.#access];
    const error = this.#core.storeError ?? parts.find((part) => part.error)?.error;
    const { hasOlderServer, parts: partitioning } = this.#connector;
    const { unreachable } = this.#reach;
    return {
      online,
      error,
      progress,
      ...(unreachable.length > 0 && { unreachable: [...unreachable].sort() }),
      ...(partitioning && { parts: partitioning }),
      ...(hasOlderServer && { hasOlderServer }),
    };
  }
}
