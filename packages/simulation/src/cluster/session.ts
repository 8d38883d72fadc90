import { type CausalContext, VersionVector } from "@vclock/clock";
import type { Addition } from "@vclock/protocol";

/** An increment to the counter that a client can send again. */
export interface SentAddition extends Pick<Addition, "amount"> {
  readonly id: string;
  /** The server that got it first. */
  readonly server: string;
  times: number;
  isAnswered: boolean;
}

const CONTEXTS_KEPT = 4;

/** What a client has seen and sent. */
export class Session {
  clock: VersionVector = VersionVector.empty;
  /** What it has seen of each key, the newest last. */
  readonly contexts: Map<string, readonly CausalContext[]> = new Map();
  addition: SentAddition | undefined;

  constructor(
    readonly client: string,
    readonly generation: number,
  ) {}

  get name(): string {
    return this.generation === 1 ? this.client : `${this.client}.${this.generation}`;
  }

  see(key: string, context: CausalContext): void {
    const contexts = [...(this.contexts.get(key) ?? []), context];
    this.contexts.set(key, contexts.slice(-CONTEXTS_KEPT));
  }
}
