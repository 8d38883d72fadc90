/** What the actions and checks of a run share. */
import { Random } from "@vclock/simulation";
import { Cluster } from "../cluster.js";
import { Edge } from "../edge.js";
import { fail } from "../history.js";
import { World } from "../world.js";
import type { Actor } from "./actor.js";
import { Backend } from "./backend.js";
import { appOf, type Version } from "./cards.js";
import { Ledger } from "./ledger.js";
import { type Kind, type Mark, markOf } from "./marks.js";
import { breaksRule } from "./rules.js";
import { drawSwarm, type Swarm } from "./swarm.js";
import { ONE_TAB, User } from "./user.js";

/** With room for no long note, for one, and for two. */
const QUOTAS_BYTES = [1_500, 3_000, 5_000];
/** No call of an app may take longer, unless it waits for a network that is down. */
const CALL_MS_MAX = 120_000;

export class Stage {
  readonly swarm: Swarm;
  readonly world: World;
  readonly edge: Edge;
  /** The first one has the newer schema, and so sees all fields. */
  readonly users: readonly [User, User, User];
  readonly backend: Backend | undefined;
  readonly ledger: Ledger = new Ledger();
  /** For the choices of users. Each step has its own, so that a run can leave out other steps. */
  random: Random;
  /** How many writes the servers have accepted. */
  writes = 0;
  #marks = 0;
  #interruption: (() => Promise<void>) | undefined;

  /** @param story gets a line for each thing that happens */
  constructor(
    seed: number,
    readonly story: string[],
  ) {
    const random = new Random(BigInt(seed));
    const swarm = drawSwarm(random, seed);
    const quotaBytes = swarm.quota ? random.pick(QUOTAS_BYTES) : undefined;
    const servers = new Cluster(random, false, quotaBytes, ({ tuning, ...setup }) => {
      // Records rely on the real limit of siblings.
      const { siblingsMax: _, ...others } = tuning;
      // A client also relies on the real size of a page, into which a whole record fits (C-1).
      const { keysPageMax: __, pullBytesMax: ___, ...forClients } = others;
      return {
        ...setup,
        tuning: swarm.backend ? forClients : others,
        servers: swarm.threeServers ? 3 : 1,
      };
    });
    this.swarm = swarm;
    this.random = random.fork();
    this.world = new World(random, servers, {});
    // This replaces the checks of plain keys.
    this.world.history.arrived = () => (reply) => {
      if (reply.type === "writeReply") this.writes++;
    };
    this.edge = new Edge(this.world);
    if (swarm.authors) this.edge.breaksRule = breaksRule;
    this.backend = swarm.backend ? new Backend(this, appOf("newer", swarm)) : undefined;
    this.users = [
      this.#user("ann", "newer"),
      this.#user("bob", swarm.olderSchema ? "older" : "newer"),
      this.#user("cy", swarm.oldRelease ? "released" : "newer"),
    ];
    this.world.look = () => this.users.forEach(({ link }) => link.check());
  }

  newMark(kind: Kind): Mark {
    return markOf(kind, ++this.#marks);
  }

  /** Adds a line to the story, and counts its verb. */
  tell(subject: Actor | "servers" | "time", verb: string, ...details: unknown[]): void {
    const name = typeof subject === "string" ? subject : subject.name;
    const rest = details.map((each) =>
      typeof each === "string" ? each : JSON.stringify(each, brief),
    );
    this.story.push([`${this.world.nowMs} ms:`, name, verb, ...rest].join(" "));
    this.world.history.count(verb);
  }

  /** Lets the world run until a call has ended, which mostly takes no time. */
  async finish<T>(what: string, call: Promise<T>): Promise<T> {
    if (!(await this.waitFor(call, CALL_MS_MAX))) fail("stuck", what);
    return call;
  }

  /** @returns whether the call has ended in time */
  async waitFor(call: Promise<unknown>, ms: number): Promise<boolean> {
    let hasEnded = false;
    const end = (): boolean => (hasEnded = true);
    call.then(end, end);
    while (await this.world.run(ms, () => hasEnded || this.#interruption !== undefined)) {
      const interruption = this.#interruption;
      if (interruption === undefined) return true;
      this.#interruption = undefined;
      await interruption();
    }
    return false;
  }

  /**
   * Runs other actions in the middle of the call that the stage is waiting for. They cannot run
   * beside that wait, because only one loop at a time may drive the world.
   */
  interrupt(actions: () => Promise<unknown>): Promise<void> {
    return new Promise((resume) => {
      this.#interruption = async () => {
        await actions();
        resume();
      };
    });
  }

  #user(name: string, version: Version): User {
    const { world, edge, swarm } = this;
    const { random } = world;
    const resends = random.pick(["at once", "later", "later", "never"] as const);
    const tabs = swarm.tabs && {
      apps: random.pick([1, 2, 2]),
      bare: random.pick(["first", "first", "last", "none"] as const),
      messageMs: random.pick([0, 5, 200]),
      hasLocks: random.chance(0.75),
    };
    // A rule applies only to the users of an issuer.
    return new User(world, edge, swarm.authors ? `app:${name}` : name, appOf(version, swarm), {
      // Today's `resend` is not that of the release.
      resends: version === "released" ? "never" : resends,
      tabs: tabs || ONE_TAB,
    });
  }
}

function brief(_: string, value: unknown): unknown {
  if (value === undefined) return null;
  return typeof value === "string" ? value.replace(/\.{4,}/, "...") : value;
}
