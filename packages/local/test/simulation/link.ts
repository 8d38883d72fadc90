/** The network of one device: it has a bandwidth and a delay, and it breaks. */
import { FRAME_HEADER_BYTES } from "@vclock/protocol";
import { ConnectFailedError, ConnectionLostError } from "@vclock/sdk";
import type { Platform } from "../../src/sync/runner.js";
import type { Edge } from "./edge.js";
import type { World } from "./world.js";

const CONNECT_TIMEOUT_MS = 3_000;

export class Link {
  /** `silent`: nothing arrives, and nothing says so. */
  state: "up" | "down" | "silent" = "up";
  /** The server of the last connection. */
  server = "";
  /** A server that cannot be dialled. */
  unreachable: string | undefined;
  readonly traffic = { dials: 0, requests: 0, bytes: 0 };
  readonly #world: World;
  readonly #edge: Pick<Edge, "accept">;
  readonly #bytesPerMs: number;
  readonly #delayMs: number;
  /** Breaks a connection, if it has lost bytes or its server, or in any case. */
  readonly #open = new Set<(always: boolean) => void>();
  /** When each direction is free again. */
  readonly #freeAtMs = { up: 0, down: 0 };

  /** @param isSlow it carries 4 KB per second, and breaks every 5 seconds, even after healing */
  constructor(
    world: World,
    edge: Pick<Edge, "accept">,
    readonly isSlow: boolean,
    bytesPerMs: number = isSlow ? 4 : Infinity,
  ) {
    this.#world = world;
    this.#edge = edge;
    this.#bytesPerMs = bytesPerMs;
    this.#delayMs = world.random.pick([1, 10, 60]);
    const cutAgain = (): void => {
      this.disconnect();
      world.after(5_000, cutAgain);
    };
    if (isSlow) cutAgain();
  }

  disconnect(): void {
    for (const check of this.#open) check(true);
    Object.assign(this.#freeAtMs, { up: 0, down: 0 });
  }

  /** Ends the connections whose server process has ended. */
  check(): void {
    for (const check of this.#open) check(false);
  }

  readonly connect: Platform["connect"] = (server, token, events, signal) =>
    new Promise((_, reject) => {
      const world = this.#world;
      const name = world.servers.names[server] as string;
      let [isOpen, hasLost] = [true, false];
      const carry = (way: "up" | "down", bytes: number, arrive: () => void): void => {
        const doneMs = Math.max(world.nowMs, this.#freeAtMs[way]) + bytes / this.#bytesPerMs;
        if (isOpen)
          [this.#freeAtMs[way], this.traffic.bytes] = [doneMs, this.traffic.bytes + bytes];
        world.after(doneMs - world.nowMs + this.#delayMs, () => {
          hasLost ||= this.state !== "up";
          if (isOpen && !hasLost) arrive();
          // A request can arrive long after its connection has ended.
          else if (way === "up" && world.isRough && world.random.chance(0.3))
            world.after(world.random.below(5_000), arrive);
        });
      };
      const body = (frame: Uint8Array): Uint8Array => frame.subarray(FRAME_HEADER_BYTES);
      const toDevice = (frame: Uint8Array): void =>
        carry("down", frame.length, () => events.received([body(frame)]));
      const isReached = this.state === "up" && name !== this.unreachable;
      const accepted = isReached ? this.#edge.accept(name, token, toDevice) : undefined;
      const run = world.servers.identity(name)?.run;
      const end = (error: Error): void => {
        if (!isOpen) return;
        isOpen = false;
        this.#open.delete(check);
        world.after(0, () => accepted?.close());
        reject(error);
      };
      const check = (always: boolean): void => {
        if (always || (this.state === "up" && world.servers.identity(name)?.run !== run))
          end(new ConnectionLostError("cut"));
      };
      this.traffic.dials++;
      signal.addEventListener("abort", () => check(true));
      const failMs = accepted || this.state === "silent" ? CONNECT_TIMEOUT_MS : this.#delayMs;
      const cancelFailure = world.after(failMs, () => end(new ConnectFailedError("no answer")));
      if (accepted === undefined) return;
      this.#open.add(check);
      this.server = name;
      carry("down", 200, () => {
        cancelFailure();
        events.opened(accepted.hello, (frame) => {
          this.traffic.requests++;
          carry("up", frame.length, () => accepted.receive(body(frame)));
        });
      });
    });
}
