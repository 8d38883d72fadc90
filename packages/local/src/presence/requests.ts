/** Sends the requests of the presence machine through the channel, and returns its next inputs. */
import { isMemberName, MEMBERS, presencePrefix } from "@vclock/protocol/internal";
import {
  encodeValue,
  type Failure,
  failureOf,
  type Foundation,
  getChannel,
} from "../foundation/index.js";
import type { Write } from "./announcer.js";
import type { Read } from "./follower.js";
import type { Input } from "./machine.js";
import { getSharedReads, isFailureOfSpace } from "./shared-reads.js";

const OUTDATED: Failure = {
  code: "VC_OUTDATED_SERVER",
  message: "The server runs an earlier release, without presence. Upgrade all servers",
};

export class Requests {
  readonly #foundation: Foundation;
  readonly #space: string;
  readonly #inFlight = new Map<"read" | "write", AbortController>();
  #readsAlone = false;

  constructor(foundation: Foundation, space: string) {
    this.#foundation = foundation;
    this.#space = space;
  }

  cancel(kinds: readonly ("read" | "write")[]): void {
    for (const kind of kinds) this.#inFlight.get(kind)?.abort();
  }

  async read(read: Read): Promise<Input> {
    const signal = this.#begin("read");
    const terms = { prefix: presencePrefix(this.#space), signal, isAlone: this.#readsAlone };
    try {
      const reply = await getSharedReads(this.#foundation).read({ ...read, ...terms });
      this.#readsAlone = false;
      return { type: "read", reply };
    } catch (error) {
      this.#readsAlone ||= isFailureOfSpace(failureOf(error));
      const failure = await this.#explain(failureOf(error), signal);
      return signal.aborted ? { type: "readCancelled" } : { type: "readFailed", failure };
    }
  }

  /** Cancels the write in flight, whose result the machine then no longer expects. */
  async write(write: Write): Promise<Input> {
    this.cancel(["write"]);
    const signal = this.#begin("write");
    const result = await this.#send(write, signal);
    return this.#inFlight.get("write")?.signal === signal ? result : { type: "tick" };
  }

  /**
   * At level `one`, since the next write soon replaces it. Its session has the removals that this
   * device has made or seen, so a removed member cannot read it.
   */
  async #send({ user, slot, announcement }: Write, signal: AbortSignal): Promise<Input> {
    const foundation = this.#foundation;
    const key = `${presencePrefix(this.#space)}${user}/${slot}`;
    const isLeaving = announcement.states.length === 0;
    if (!isLeaving && (await foundation.awaitsRemoval(this.#space))) return { type: "held" };
    const request = {
      type: "update",
      key,
      value: encodeValue(announcement),
      context: undefined,
      consistency: "one",
      session: foundation.session,
      returnVersions: false,
    } as const;
    try {
      await getChannel(foundation).request(request, {
        owner: { user },
        signal,
        isUrgent: isLeaving,
      });
      return { type: "written" };
    } catch (error) {
      const failure = await this.#explain(failureOf(error), signal);
      return signal.aborted ? { type: "held" } : { type: "writeFailed", failure };
    }
  }

  #begin(kind: "read" | "write"): AbortSignal {
    const controller = new AbortController();
    this.#inFlight.set(kind, controller);
    return controller.signal;
  }

  /** A server that denies presence to a user who may read the space is of an earlier release. */
  async #explain(failure: Failure, signal: AbortSignal): Promise<Failure> {
    const { user, session } = this.#foundation;
    if (failure.detail !== "no-permission" || !isMemberName(user ?? "")) return failure;
    const key = this.#space + MEMBERS + user;
    const request = { type: "read", key, consistency: "one", session } as const;
    return getChannel(this.#foundation)
      .request(request, { owner: { user }, signal })
      .then(
        () => OUTDATED,
        () => failure,
      );
  }
}
