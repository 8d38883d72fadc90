/**
 * Workers of a site that only pretend: each is somewhere in one log of writes, and goes on between
 * two questions.
 */
import { nodeId, VersionVector } from "@vclock/clock";
import {
  type ChangedKey,
  type ClientReply,
  type ClientRequest,
  decodeWorkerRequest,
  encodeWorkerReply,
  type Version,
} from "@vclock/protocol";
import { hasPart } from "@vclock/protocol/internal";
import { partOf } from "@vclock/replica/site";
import { type Post, Workers } from "../../src/site/workers.js";

export const eu = nodeId("eu~k3q9x7");
export const PARTS = 8;

interface FakeWorker {
  first: number;
  last: number;
  position: number;
}

export interface Write {
  readonly key: string;
  readonly isDelete: boolean;
}

export class FakeSite implements Post {
  /** The write at index `n - 1` has the sequence `n`. */
  readonly log: Write[] = [];
  workers: FakeWorker[] = [];
  /** Called before each answer. */
  between: () => void = () => undefined;
  readonly #random: () => number;

  /** @param starts the first part of each worker */
  constructor(starts: readonly number[], random: () => number = () => 0.5) {
    this.#random = random;
    this.start(starts);
  }

  /** Starts new workers in place of the others. */
  start(starts: readonly number[], position = 0): void {
    this.workers = starts.map((first, at) => {
      return { first, last: (starts[at + 1] ?? PARTS) - 1, position };
    });
  }

  /** As a worker that has caught up with nothing sees the others. */
  get asker(): Workers {
    const range = { count: PARTS, first: 0, last: PARTS - 1 };
    const askOwn = () => Promise.reject(new Error("the asker has no parts"));
    return new Workers({ name: "asker", range, askOwn, post: this, isServing: () => false });
  }

  /** What a key has after some writes. */
  stateOf(key: string, position: number): ChangedKey {
    const at = this.log.findLastIndex((write, index) => index < position && write.key === key);
    const isThere = at >= 0 && this.log[at]?.isDelete === false;
    const value = { tag: 0, bytes: Uint8Array.of(at % 256) };
    const version: Version = { dot: { node: eu, counter: at + 1 }, value };
    return { key, versions: isThere ? [version] : [] };
  }

  keysAt(position: number, among: (key: string) => boolean = () => true): string[] {
    const keys = new Set(this.log.slice(0, position).map(({ key }) => key));
    const live = [...keys].filter((key) => this.stateOf(key, position).versions.length > 0);
    return live.filter(among).toSorted((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)));
  }

  ask(part: number, bytes: Uint8Array): Promise<Uint8Array> {
    this.between();
    const worker = this.workers.find((range) => hasPart(range, part));
    if (worker === undefined) {
      return Promise.reject(Object.assign(new Error("nobody serves it"), { applied: "no" }));
    }
    const { request, at } = decodeWorkerRequest(bytes);
    const { session } = request as { session?: VersionVector };
    const least = Math.max(worker.position, session?.get(eu) ?? 0);
    worker.position = least + Math.floor(this.#random() * (this.log.length - least + 1));
    const reply = this.#answer(worker, request, at?.get(eu));
    const { first, last } = worker;
    return Promise.resolve(encodeWorkerReply({ type: "workerReply", reply, first, last }));
  }

  #answer(worker: FakeWorker, request: ClientRequest, at = worker.position): ClientReply {
    const { position } = worker;
    const { id } = request;
    const server = `w${worker.first}`;
    const isOwn = (key: string): boolean => hasPart(worker, partOf(key, PARTS));
    const changed = (from: number, to: number): string[] =>
      this.log.slice(from, to).flatMap(({ key }) => (isOwn(key) ? [key] : []));
    const page = (after: string | undefined, limit: number) => {
      const isNext = (key: string): boolean =>
        after === undefined || Buffer.from(key).compare(Buffer.from(after)) > 0;
      const keys = this.keysAt(position, (key) => isOwn(key) && isNext(key));
      const shown = keys.slice(0, limit);
      return { shown, after: keys.length > limit ? shown.at(-1) : undefined };
    };
    if (request.type === "keys") {
      const { shown, after } = page(request.after, request.limit);
      const keys = shown.map((key) => ({ key, siblings: 1 }));
      return { type: "keysReply", id, keys, after, server };
    }
    if (request.type === "read") {
      const { key, others = [], page: asked } = request;
      const isSame = !changed(at, position).some(
        (name) => asked || [key, ...others].includes(name),
      );
      const clock = clockAt(isSame ? at : position);
      const listed = asked && page(asked.after, asked.limit);
      const show = (name: string): ChangedKey => this.stateOf(name, position);
      return {
        type: "readReply",
        id,
        versions: listed ? [] : show(key).versions,
        clock,
        others: (listed?.shown ?? others).map(show),
        after: listed?.after,
        server,
        answered: [server],
        unreachable: [],
      };
    }
    if (request.type !== "changes") throw new Error(`no answer to ${request.type}`);
    const since = request.since?.get(eu) ?? position;
    let next = since;
    const keys = new Set<string>();
    while (next < position && keys.size < request.limit) {
      const key = this.log[next++]?.key ?? "";
      if (isOwn(key)) keys.add(key);
    }
    return {
      type: "changesReply",
      id,
      changes: [...keys].map((key) => this.stateOf(key, position)),
      next: clockAt(next),
      clock: clockAt(position),
      floor: VersionVector.empty,
      server,
    };
  }
}

export function clockAt(position: number): VersionVector {
  return position === 0 ? VersionVector.empty : VersionVector.of([[eu, position]]);
}
