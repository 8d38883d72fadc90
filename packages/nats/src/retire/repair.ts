/**
 * Closes the copies of a lost site's log, and brings them all to the same last entry. Each step
 * can be repeated, and none depends on what an earlier run of the command knew.
 *
 * @see SPEC.md S-17
 */
import { JetStreamApiError, StorageType } from "@nats-io/jetstream";
import { planEnd, type Repair, type SurvivingCopy } from "@vclock/replica/internal";
import { type Attempts, attemptsWithin, hasLeader } from "../attempts.js";
import { hasVersion } from "../connection.js";
import { NatsRefusedError } from "../errors.js";
import { describe, type Description, keepingAll, streamOf } from "../names.js";
import { Puller, type StreamMessage } from "../puller.js";
import { closing, endingAt, isClosed, repairSubject } from "./closed-copy.js";
import { streamAt, type Survivor } from "./survivors.js";

/** A survivor, and the newest entry of the lost log in its snapshots. */
export type Holder = Survivor & Pick<SurvivingCopy, "saved">;

interface Copy extends Holder, SurvivingCopy {
  readonly stream: string;
  /** A mirror has a hole if its log was trimmed too early. */
  readonly hasHoles: boolean;
}

/** What is read and appended at once. */
const ENTRIES_MAX = 256;
const BYTES_MAX = 8 * 1024 * 1024;
/** The codes with which NATS refuses an entry that would get another number than it should. */
const WRONG_SEQUENCE: ReadonlySet<number> = new Set([10_071, 10_164]);

/** Each step has its own deadline, because a long log takes many. */
const attempt: Attempts = (step) => attemptsWithin()(step);

/**
 * Closes a survivor's copy. If it has none, it gets an empty one.
 *
 * @param log what the other copies say of the lost log
 * @param replicas for a new copy
 */
export async function closeCopy(
  survivor: Survivor,
  lost: string,
  log: Description,
  replicas: number,
): Promise<void> {
  const { streams } = survivor.nats.manager;
  const name = streamOf(lost, survivor.name);
  const settings = closing(lost, survivor.name);
  const found = await streamAt(survivor, name);
  if (found === undefined) {
    const fixed = { storage: StorageType.File, deny_delete: true, num_replicas: replicas };
    const config = { name, description: describe(log), ...keepingAll({}), ...fixed, ...settings };
    await attempt(() => streams.add(config));
  } else if (!isClosed(found.config)) {
    await attempt(() => streams.update(name, settings));
  }
}

/** @throws {NatsRefusedError} if the NATS of a site cannot turn a mirror into a stream */
export function checkVersion({ name, nats }: Survivor): void {
  if (hasVersion(nats.connection.info, 12)) return;
  throw new NatsRefusedError(`site ${name} needs NATS 2.12 or later to retire another site`, {
    hint: "upgrade NATS at all sites first",
  });
}

/**
 * Repairs closed copies until all have the same last entry.
 *
 * @returns that entry, and the sites whose copies skipped some
 */
export async function repairCopies(
  holders: readonly Holder[],
  lost: string,
): Promise<{ readonly end: number; readonly skipping: ReadonlySet<string> }> {
  const skipping = new Set<string>();
  const step = async (): Promise<number | undefined> => {
    const { end, repairs } = planEnd(await copiesAt(holders, lost));
    const [repair] = repairs;
    if (repair === undefined) return end;
    if (repair.type === "skip") skipping.add(repair.target.name);
    await carryOut(repair);
    return undefined;
  };
  for (;;) {
    const end = await attempt(step);
    if (end !== undefined) return { end, skipping };
  }
}

/** Tells the workers of a survivor that nothing comes after an entry. */
export async function recordEnd(survivor: Survivor, lost: string, end: number): Promise<void> {
  const { streams } = survivor.nats.manager;
  const stream = streamOf(lost, survivor.name);
  await attempt(async () => {
    const { config } = await streams.info(stream);
    await streams.update(stream, endingAt(end, config));
  });
}

/** The shortest comes first, and is repaired next. So only the entries after its last count. */
async function copiesAt(holders: readonly Holder[], lost: string): Promise<Copy[]> {
  const copies = await Promise.all(holders.map((each) => copyAt(each, lost)));
  const after = Math.min(...copies.map(({ last }) => last));
  const withFirst = async (copy: Copy): Promise<Copy> =>
    copy.hasHoles && copy.last > after ? { ...copy, first: await nextOf(copy, after) } : copy;
  return Promise.all(copies.toSorted((a, b) => a.last - b.last).map(withFirst));
}

async function copyAt(holder: Holder, lost: string): Promise<Copy> {
  const stream = streamOf(lost, holder.name);
  const info = await holder.nats.manager.streams.info(stream);
  // Another server than the leader may not know the newest entries.
  if (!hasLeader(info)) throw new Error(`${stream} has no leader`);
  const { first_seq: first, last_seq: last, num_deleted } = info.state;
  return { ...holder, stream, first, last, hasHoles: num_deleted > 0 };
}

/**
 * The oldest entry of a copy after a given one; above `last` if there is none. NATS could list the
 * numbers in a hole, but a long list does not get from one site to another.
 */
async function nextOf({ nats, stream, last }: Copy, after: number): Promise<number> {
  let next: number | undefined;
  const found = (sequence: number | undefined): void => {
    next ??= sequence;
    puller.close();
  };
  const puller = await Puller.open({
    nats,
    stream,
    filters: [],
    isOutline: true,
    after,
    message: ({ sequence }) => (sequence > after ? found(sequence) : undefined),
    reached: (sequence) => found(sequence >= last ? last + 1 : undefined),
    probed: () => undefined,
  });
  puller.flow(false);
  await puller.ended;
  if (next === undefined) throw new Error(`a server of ${stream} lags behind`);
  return next;
}

/** @throws if the copy has not advanced */
async function carryOut(repair: Repair<Copy>): Promise<void> {
  const { target } = repair;
  if (repair.type === "append") return append(target, await read(repair.source, target.last));
  const { streams } = target.nats.manager;
  // A purge beyond the last entry also sets the number of the next one.
  await streams.purge(target.stream, { seq: repair.first });
  const { state } = await streams.info(target.stream);
  if (state.last_seq + 1 < repair.first) throw new Error(`${target.stream} was not purged`);
}

/** The next entries of a copy, without a gap. @throws if it gets none */
async function read({ nats, stream, last }: Copy, after: number): Promise<StreamMessage[]> {
  const entries: StreamMessage[] = [];
  let bytes = 0;
  const take = (entry: StreamMessage): void => {
    const next = after + entries.length + 1;
    // A consumer on a server that lags behind begins earlier than it should.
    if (entry.sequence < next) return;
    if (entry.sequence > next) return puller.close();
    entries.push(entry);
    bytes += entry.data.length;
    if (next === last || entries.length === ENTRIES_MAX || bytes >= BYTES_MAX) puller.close();
  };
  const puller = await Puller.open({
    nats,
    stream,
    filters: [],
    after,
    message: take,
    reached: () => puller.close(),
    probed: () => undefined,
  });
  puller.flow(false);
  await puller.ended;
  if (entries.length === 0) throw new Error(`a server lacks entry ${after + 1} of ${stream}`);
  return entries;
}

/**
 * NATS takes each entry only under the number that it had. So after one has failed, it refuses the
 * rest, and the next step goes on from there.
 *
 * @throws if the first was not appended
 */
async function append({ name, nats, stream }: Copy, entries: StreamMessage[]): Promise<void> {
  const [first] = await Promise.allSettled(
    entries.map(({ subject, sequence, id, data }) =>
      nats.client.publish(repairSubject(name, subject), data, {
        ...(id !== undefined && { msgID: id }),
        expect: { lastSequence: sequence - 1 },
      }),
    ),
  );
  if (first?.status === "fulfilled" && !first.value.duplicate) return;
  if (first?.status === "rejected" && !isWrongSequence(first.reason)) throw first.reason;
  throw new Error(`${stream} does not take its next entry`);
}

function isWrongSequence(error: unknown): boolean {
  return error instanceof JetStreamApiError && WRONG_SEQUENCE.has(error.code);
}
