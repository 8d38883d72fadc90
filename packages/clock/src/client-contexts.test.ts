/**
 * Clients that write through any server with what they have seen, gaps and all, beside plain sets
 * of events. No type loses a value that its writer had not seen, or keeps one that it had.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  CausalContext,
  DottedCausalContainer,
  DottedVersionVector,
  DottedVersionVectorSet,
  dot as dotOf,
  formatDot,
  nodeId,
  type Dot,
  type NodeId,
} from "./index.js";

const nodes = ["a", "b", "c"].map(nodeId);

/** The values of one key at one server; a value is the text of its dot. */
interface Held<Self> {
  values(): string[];
  /** What a client has seen that reads here. */
  context(): CausalContext;
  write(dot: Dot, context: CausalContext): Self;
  sync(other: Self): Self;
  /** Sent to another server. */
  sent(): Self;
}

const codec = {
  encode: (text: string) => new TextEncoder().encode(text),
  decode: (bytes: Uint8Array) => new TextDecoder().decode(bytes),
};
const parsed = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

class SetHeld implements Held<SetHeld> {
  constructor(readonly set: DottedVersionVectorSet<string> = DottedVersionVectorSet.empty) {}
  values = () => this.set.values();
  context = () => CausalContext.of(this.set.join());
  write = (dot: Dot, context: CausalContext) =>
    new SetHeld(this.set.update(dot.node, formatDot(dot), context));
  sync = (other: SetHeld) => {
    const synced = this.set.sync(other.set);
    expect(this.set.compare(other.set)).toBe(orderBy(synced, this.set, other.set));
    return new SetHeld(synced);
  };
  sent = () => {
    const copy = DottedVersionVectorSet.fromBytes(this.set.toBytes(codec), codec);
    const json = DottedVersionVectorSet.fromJSON(parsed(this.set)) as typeof copy;
    expect([String(json), String(copy)]).toEqual([String(this.set), String(this.set)]);
    expect([...this.set].map(([dot]) => formatDot(dot!))).toEqual(this.set.values());
    return new SetHeld(copy);
  };
}

class ContainerHeld implements Held<ContainerHeld> {
  constructor(readonly key: DottedCausalContainer<string> = DottedCausalContainer.empty) {}
  values = () => this.key.values();
  context = () => CausalContext.of(this.key.context, this.key.contextDots);
  write = (dot: Dot, context: CausalContext) =>
    new ContainerHeld(this.key.discard(context).add(dot, formatDot(dot)));
  sync = (other: ContainerHeld) => {
    const synced = this.key.sync(other.key);
    expect(this.key.compare(other.key)).toBe(orderBy(synced, this.key, other.key));
    return new ContainerHeld(synced);
  };
  sent = () => {
    const copy = DottedCausalContainer.fromBytes(this.key.toBytes(codec), codec);
    const json = DottedCausalContainer.fromJSON(parsed(this.key));
    expect([String(json), String(copy)]).toEqual([String(this.key), String(this.key)]);
    return new ContainerHeld(copy);
  };
}

class VersionsHeld implements Held<VersionsHeld> {
  constructor(readonly versions: readonly DottedVersionVector[] = []) {}
  values = () => this.versions.map(({ dot }) => formatDot(dot!));
  context = () => DottedVersionVector.context(this.versions);
  write = ({ node }: Dot, context: CausalContext) => {
    const version = DottedVersionVector.update(context, this.versions, node);
    return new VersionsHeld([...DottedVersionVector.discard(this.versions, context), version]);
  };
  sync = (other: VersionsHeld) =>
    new VersionsHeld(DottedVersionVector.sync(this.versions, other.versions));
  sent = () => {
    const copies = this.versions.map((each) => DottedVersionVector.fromBytes(each.toBytes()));
    const json = this.versions.map((each) => DottedVersionVector.fromJSON(parsed(each)));
    expect([json.map(String), copies.map(String)]).toEqual(
      [this.versions, this.versions].map((each) => each.map(String)),
    );
    return new VersionsHeld(copies);
  };
}

/** What `compare` must say, by what syncing gives. */
function orderBy<T extends { equals(other: T): boolean }>(synced: T, mine: T, yours: T): string {
  if (synced.equals(mine)) return synced.equals(yours) ? "equal" : "after";
  return synced.equals(yours) ? "before" : "concurrent";
}

/** The same as plain sets: all events known, and those whose values stand. */
class Model {
  readonly known = new Set<string>();
  readonly standing = new Set<string>();
}

const step = fc.record({
  type: fc.constantFrom("read", "write", "write", "write", "sync", "sync"),
  server: fc.nat(nodes.length - 1),
  other: fc.nat(nodes.length - 1),
  client: fc.nat(2),
});

describe("a client that goes on from its own last write, at any server", () => {
  it.each<[string, () => Held<never>]>([
    ["DottedVersionVectorSet", () => new SetHeld() as unknown as Held<never>],
    ["DottedCausalContainer", () => new ContainerHeld() as unknown as Held<never>],
    ["DottedVersionVector", () => new VersionsHeld() as unknown as Held<never>],
  ])("supersedes exactly what it has seen: %s", (_, empty) => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const held: Held<never>[] = nodes.map(empty);
        const models = nodes.map(() => new Model());
        const clients = [0, 1, 2].map(() => CausalContext.empty);
        const issued: Dot[] = [];
        for (const { type, server, other, client } of steps) {
          const [here, model] = [held[server]!, models[server]!];
          const seen = clients[client]!;
          if (type === "read") {
            const context = here.context();
            const covered = issued.filter((dot) => context.covers(dot)).map(formatDot);
            expect(covered.filter((text) => !model.known.has(text))).toEqual([]);
            clients[client] = seen.merge(context);
          } else if (type === "write") {
            const dot = nextDot(nodes[server]!, issued);
            for (const each of issued.filter((each) => seen.covers(each)).map(formatDot)) {
              model.known.add(each);
              model.standing.delete(each);
            }
            issued.push(dot);
            model.known.add(formatDot(dot));
            model.standing.add(formatDot(dot));
            held[server] = here.write(dot, seen);
            clients[client] = seen.add(dot);
          } else {
            held[server] = here.sync(held[other]!.sent());
            syncModels(model, models[other]!);
          }
          expect(held[server]!.values().toSorted()).toEqual([...model.standing].toSorted());
        }
      }),
      { numRuns: 300 },
    );
  });
});

function nextDot(node: NodeId, issued: readonly Dot[]): Dot {
  return dotOf(node, issued.filter((dot) => dot.node === node).length + 1);
}

function syncModels(mine: Model, yours: Model): void {
  for (const text of mine.standing) {
    if (yours.known.has(text) && !yours.standing.has(text)) mine.standing.delete(text);
  }
  for (const text of yours.standing) if (!mine.known.has(text)) mine.standing.add(text);
  for (const text of yours.known) mine.known.add(text);
}
