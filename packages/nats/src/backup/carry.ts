/**
 * Appends the membership of the replaced data to a restored log, before any worker accepts that.
 *
 * @see SPEC.md A-11
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { decodeLogEntry, encodeLogEntry } from "@vclock/protocol";
import { hasPart, partOfKey } from "@vclock/protocol/internal";
import type { Batch } from "@vclock/replica";
import {
  type CarriedSummary,
  type Membership,
  planCarry,
  refusalOf,
  type Replaced,
  SiteMembership,
  type Sources,
  sourcesAmong,
  summarise,
} from "@vclock/replica/internal";
import { counterAfter } from "@vclock/replica/site";
import { attemptsWithin } from "../attempts.js";
import type { Nats } from "../connection.js";
import { NatsUnavailableError, SiteOptionError } from "../errors.js";
import { entrySubject, parseDescription } from "../names.js";
import { readEntries } from "./entries.js";
import type { Contents, Folder, SavedLog } from "./folder.js";

/** Reads what only the server's package can. */
export interface Carrier {
  /** The data directories of the workers of a site. */
  readonly replaced: (site: string) => Promise<readonly Replaced[]>;
  readonly readCopy: (bytes: AsyncIterable<Uint8Array>) => AsyncIterable<Batch>;
}

export interface CarriedToSite extends CarriedSummary, Omit<Sources, "memberships"> {
  /** The parts that none of the directories has. Their spaces are as in the backup. */
  readonly missingParts: readonly number[];
}

/**
 * A repeat after an interruption appends all changes again, which does no harm.
 *
 * @returns `undefined` if neither side has a space with members or invitations
 */
export async function carryMembership(
  nats: Nats,
  folder: Folder,
  contents: Contents,
  { replaced, readCopy }: { readonly replaced: readonly Replaced[] } & Pick<Carrier, "readCopy">,
): Promise<CarriedToSite | undefined> {
  const [own] = contents.logs;
  const backup = await membershipIn(nats, folder, contents, readCopy);
  const isOurs = ({ node }: { readonly node: string }): boolean => node === own.site;
  const { memberships, ...paths } = sourcesAmong(replaced, backup.clock, isOurs);
  const refusal = refusalOf(replaced, paths);
  const hint = "no worker can start yet. Run the command again without that folder";
  if (refusal !== undefined) throw new SiteOptionError(refusal, { hint });
  if ([backup, ...memberships].every(({ containers }) => containers.size === 0)) return undefined;
  const { state } = await attemptsWithin()(() => nats.manager.streams.info(own.stream));
  const last = state.last_seq;
  const changes = planCarry(backup, memberships);
  const { parts = 1, patterns } = parseDescription(own.config.description) ?? {};
  for (const [at, { key, value, isSibling }] of changes.entries()) {
    const context = isSibling ? CausalContext.empty : undefined;
    const data = encodeLogEntry({ deps: backup.clock, changes: [{ key, value, context }] });
    const subject = entrySubject(own.name, partOfKey(key, { count: parts, patterns }), parts, "k");
    // The id is unique only if the entry gets exactly this number.
    const options = { msgID: `restore ${last + 1 + at}`, expect: { lastSequence: last + at } };
    await attemptsWithin()(() => nats.client.publish(subject, data, options));
  }
  const missingParts = Array.from({ length: parts }, (_, part) => part).filter(
    (part) => !memberships.some((each) => each.parts && hasPart(each.parts, part)),
  );
  return { ...paths, ...summarise(changes), missingParts };
}

async function membershipIn(
  nats: Nats,
  folder: Folder,
  { logs, snapshots }: Contents,
  readCopy: Carrier["readCopy"],
): Promise<Membership> {
  const found = new SiteMembership();
  for (const { file } of snapshots) await found.addSnapshot(readCopy(folder.read(file)));
  for (const log of logs) await readLog(nats, log, found);
  const used = logs.filter(({ state }) => state.last_seq > 0);
  const ends = used.map(({ site, state }) => [site, counterAfter(state.last_seq)] as const);
  return found.finish(VersionVector.of(ends));
}

/** Reads a log as far as the backup has it. */
async function readLog(nats: Nats, log: SavedLog, found: SiteMembership): Promise<void> {
  const take = (sequence: number, data: Uint8Array): void =>
    found.addEntry(log.site, sequence, decodeLogEntry(data));
  let cause: unknown;
  if (await readEntries(nats, log, take).catch((error: unknown) => void (cause = error))) return;
  const message = `the restored log ${log.stream} cannot be read`;
  throw new NatsUnavailableError(message, { cause, hint: "run the command again" });
}
