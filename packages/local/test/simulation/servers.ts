/** Real replicas with faults, as devices see them: a cluster, or sites. */
import type { ClientReply, ClientRequest, ServerHello } from "@vclock/protocol";
import type { Random, Setup } from "@vclock/simulation";
import { drawSwarm } from "@vclock/simulation/internal";

export type Identity = Pick<ServerHello, "name" | "node" | "run" | "parts" | "patterns">;

/** `restore` is `vc restore`, after which servers take new ids. After `rollback`, they do not. */
export type Disaster = "restore" | "rollback";

export abstract class Servers {
  /** Whether a server has been out of reach, or has lost its disk. */
  hasFailed = false;
  /** The server that stays down when the others heal. */
  dead: string | undefined;
  protected readonly random: Random;
  readonly #waiting = new Map<number, Take>();
  #handles = 0;

  /** @param storageBytes the quota of each user, which a run may change */
  constructor(
    random: Random,
    public storageBytes?: number,
  ) {
    this.random = random;
  }

  abstract readonly names: readonly string[];
  /** Whether all servers are one quorum. */
  abstract readonly isOne: boolean;
  /** Into how many parts they divide the keys. */
  abstract readonly parts: number;
  abstract get nowMs(): number;
  /** `undefined` while the server is down. */
  abstract identity(name: string): Identity | undefined;
  abstract pass(ms: number): void;
  /** Lets some messages arrive, and some batches become durable. */
  abstract work(): void;
  /** Lets all of them. */
  abstract settle(): void;
  /** Cuts a server off, or crashes it. */
  abstract fail(): void;
  /** Ends the faults, but leaves the dead server down. */
  abstract repair(): void;
  abstract restart(name: string): void;
  abstract isolate(name: string): void;
  abstract kill(name: string): void;
  abstract backUp(): void;
  /** Returns all servers to the backup. @returns whether there is one */
  abstract goBack(how: Disaster): boolean;
  protected abstract put(name: string, input: Input): void;

  /** A server that is down never replies. @returns cancels the request */
  ask(
    name: string,
    request: ClientRequest,
    user: string,
    take: Take,
    mayStand = false,
  ): () => void {
    const client = ++this.#handles;
    this.#waiting.set(client, take);
    const { storageBytes } = this;
    this.put(name, { type: "request", client, request, user, storageBytes, mayStand });
    return () => {
      if (this.#waiting.delete(client)) this.put(name, { type: "clientGone", client });
    };
  }

  /** Takes the replies out of the effects of a step. */
  protected intercept<E extends { replies: readonly Reply[] }>(effects: E): E {
    for (const { client, reply, isStanding = false } of effects.replies) {
      const take = this.#waiting.get(client);
      if (!isStanding) this.#waiting.delete(client);
      take?.(reply, isStanding);
    }
    return { ...effects, replies: [] };
  }
}

interface Reply {
  readonly client: number;
  readonly reply: ClientReply;
  readonly isStanding?: boolean;
}

/** @param isStanding whether the request goes on waiting */
export type Take = (reply: ClientReply, isStanding: boolean) => void;

export type Input =
  | {
      readonly type: "request";
      client: number;
      request: ClientRequest;
      user: string;
      storageBytes: number | undefined;
      mayStand: boolean;
    }
  | { readonly type: "clientGone"; client: number };

/** The simulator's tight limits, apart from those that devices would only wait for. */
export function drawSetup(random: Random): Setup {
  const { setup } = drawSwarm(random);
  // Counters are exact only while servers remember the ids of increments, and each tab has a
  // request waiting.
  const { newAdditionsMax: _, waitingRequestsMax: __, ...tuning } = setup.tuning;
  const { pullEntriesMax: ___, pullBytesMax: ____, ...withLongPages } = tuning;
  return { ...setup, tuning: random.chance(0.3) ? tuning : withLongPages };
}
