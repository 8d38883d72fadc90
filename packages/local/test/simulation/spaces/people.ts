/** The users of one space: on devices, and with clients that go to any server. */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  type ClientReply,
  type ClientRequest,
  packValue,
  type ReadReply,
  type Value,
  VALUE_BYTES_MAX,
  ValueTag,
} from "@vclock/protocol";
import { type Role, weakestRole } from "@vclock/protocol/internal";
import { timeOf } from "../../../src/device/meta.js";
import { edit } from "../../../src/device/outbox/edit.js";
import { versionsOf } from "../../../src/device/view.js";
import { memoryStorage } from "../../../src/storage/storage.js";
import { Engine } from "../../../src/sync/engine.js";
import { tokenOf } from "../edge.js";
import { Link } from "../link.js";
import type { World } from "../world.js";
import { ANN, BOB, BOBS_KEY, SECRET, SPACE, type SpaceEdge } from "./edge.js";

/** Bob is never removed from this one. */
export const OTHER_SPACE = `spaces/{${ANN}/b}/`;

export function encodeText(text: string): Value {
  return { tag: ValueTag.msgpack, bytes: packValue(text) };
}

/** A client of the SDK. Its session takes it from server to server. */
export class Client {
  session: VersionVector | undefined;
  /** Whether it has made Bob's removal, or has read it. */
  knowsRemoval = false;

  constructor(
    readonly world: World,
    readonly edge: SpaceEdge,
    readonly user: string,
  ) {}

  ask(request: object, take?: (reply: ClientReply) => void, server?: string): void {
    const { random, servers } = this.world;
    const terms = { id: 1, consistency: "one", session: this.session, timeoutMs: 2_000 };
    const whole = { ...terms, context: undefined, returnVersions: true, ...request };
    this.edge.ask(
      server ?? random.pick(servers.names),
      this.user,
      whole as ClientRequest,
      (reply) => {
        // Bob gains nothing by a session.
        if ("clock" in reply && this.user !== BOB)
          this.session = reply.clock.merge(this.session ?? VersionVector.empty);
        take?.(reply);
      },
    );
  }

  /** Reads Bob's role, and changes it unless he was removed. */
  setRole(role: Role | undefined): void {
    this.ask({ type: "read", key: BOBS_KEY }, (reply) => {
      if (reply.type !== "readReply") return;
      this.knowsRemoval ||= weakestRole(reply.versions) === "none";
      if (this.knowsRemoval || role === undefined) return;
      const consistency = this.world.random.pick(["one", "quorum"]);
      const update = { type: "update", key: BOBS_KEY, value: encodeText(role), consistency };
      this.ask({ ...update, context: CausalContext.of(reply.clock) }, ({ type }) => {
        this.knowsRemoval ||= role === "none" && type === "writeReply";
      });
    });
  }

  write(): void {
    const { random, history } = this.world;
    const consistency = random.pick(["one", "quorum", "all"]);
    const isAfter = consistency !== "one" && this.edge.hasConfirmedRemoval;
    if (isAfter && !this.knowsRemoval) history.count("a secret by real time");
    const text = this.knowsRemoval || isAfter ? SECRET : "open";
    const change = { key: SPACE + random.pick(["k", text]), value: encodeText(text) };
    this.ask({ type: "update", ...change, context: CausalContext.empty, consistency });
  }

  /** Reads at each server that answers, while all is healed. */
  async read(key: string): Promise<ReadReply> {
    let found: ClientReply | undefined;
    while (found?.type !== "readReply") {
      found = undefined;
      this.ask({ type: "read", key, consistency: "quorum" }, (reply) => (found = reply));
      await this.world.run(5_000, () => found !== undefined);
    }
    return found;
  }
}

/** The real engine and state machine. */
export class Person {
  readonly link: Link;
  readonly engine: Engine;
  /** The keys that it has written, each once. */
  readonly written: string[] = [];
  hasRemoved = false;
  readonly #world: World;
  readonly #edge: SpaceEdge;

  constructor(
    world: World,
    edge: SpaceEdge,
    readonly user: string,
  ) {
    const { random, servers } = world;
    const first = random.below(servers.names.length);
    this.#world = world;
    this.#edge = edge;
    this.link = new Link(world, edge, false);
    const limits = { timeoutMs: 2_000, valueBytesMax: VALUE_BYTES_MAX, pullBytesMax: 1 << 27 };
    const prefixes = user === BOB ? [SPACE, OTHER_SPACE] : [SPACE];
    const own = { storage: memoryStorage(), prefixes, canSignIn: true, resends: true };
    this.engine = new Engine(
      { ...own, ...limits, servers: servers.names.length, random: () => random.fraction() },
      {
        now: () => ({
          clock: "world",
          nowMs: world.nowMs,
          wallMs: 1_700_000_000_000 + world.nowMs,
        }),
        after: (ms, call) => world.after(ms, call),
        token: async () => ({ token: tokenOf(user) }),
        connect: (server, ...rest) =>
          this.link.connect((first + server) % servers.names.length, ...rest),
      },
    );
  }

  /** As the app shows it, with pending changes. */
  get bobsRole(): Role | undefined {
    const { state } = this.engine;
    return weakestRole(versionsOf(state.meta, state.row(BOBS_KEY), 0));
  }

  async setRole(role: Role): Promise<void> {
    this.hasRemoved ||= role === "none";
    await this.#change(() => this.bobsRole !== "none" && [BOBS_KEY, role]);
  }

  async write(): Promise<void> {
    await this.#change(() => {
      const text = this.bobsRole === "none" || this.#edge.hasConfirmedRemoval ? SECRET : "open";
      this.written.push(`${SPACE}${text} ${this.written.length} of ${this.user}`);
      return [this.written.at(-1) as string, text];
    });
  }

  /** Deletes may pass a change that waits for room. */
  async delete(): Promise<void> {
    await this.#change(() => [`${SPACE}k`]);
  }

  #change(choose: () => false | [key: string, text?: string]): Promise<void> {
    return this.engine.run((delta) => {
      const [key, text] = choose() || [];
      const atMs = timeOf(delta.meta, 1_700_000_000_000 + this.#world.nowMs);
      if (key) edit(delta, [{ key, value: text === undefined ? text : encodeText(text), atMs }]);
    }, "edit");
  }
}
