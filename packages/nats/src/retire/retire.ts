/**
 * Lets the other sites go on without one that is gone for good.
 *
 * Ann removes Bob from a space at `us`. Only `eu` copies that before `us` is lost, and Ann's next
 * update at `eu` depends on it. So `ap` waits with that update, and all later ones of `eu`. It must
 * not go on without the removal, or Bob could read them there. It gets the removal from `eu`:
 *
 * 1. All survivors close their copies of the lost log, so the longest is known for good.
 * 2. The shorter copies get the entries that they lack. Running workers read them like any others.
 * 3. The survivors' logs stop keeping entries for the lost site.
 * 4. Each copy records where the log ends.
 *
 * @see SPEC.md S-17
 */
import { sequenceOf } from "@vclock/replica/site";
import { attemptsWithin } from "../attempts.js";
import { natsAt, type NatsOptions, openNats } from "../connection.js";
import { setCopier } from "../copies.js";
import { SiteMismatchError, SiteMissingError, SiteOptionError } from "../errors.js";
import { checkName, type Description, parseDescription, streamOf } from "../names.js";
import { Snapshots } from "../snapshots.js";
import { isClosed } from "./closed-copy.js";
import { checkVersion, closeCopy, type Holder, recordEnd, repairCopies } from "./repair.js";
import { findSurvivors, streamAt, type Survivor } from "./survivors.js";

/** What became of the log of a lost site. */
export interface Retired {
  readonly site: string;
  /** Its last entry. */
  readonly end: number;
  readonly survivors: readonly {
    readonly site: string;
    /** The last entry of its copy before the command; `null` if it had no copy. */
    readonly had: number | null;
    /** Whether no copy had some of the entries that it lacked. Its workers then load snapshots. */
    readonly needsSnapshots: boolean;
  }[];
}

interface LostLog {
  readonly name: string;
  readonly description: Description;
  /** By the name of a survivor, the last entry of its copy. */
  readonly had: ReadonlyMap<string, number>;
}

/**
 * @param options `site` is any of the survivors
 * @param names the lost sites
 * @throws {SiteError}
 */
export async function retireSites(
  options: NatsOptions & { readonly site: string },
  names: readonly string[],
): Promise<Retired[]> {
  const name = checkName(options.site);
  const lost = [...new Set(names.map(checkName))];
  if (lost.includes(name)) {
    const hint = "run the command at a site that remains";
    throw new SiteOptionError(`site ${name} cannot retire itself`, { hint });
  }
  const nats = await openNats(options, `vclock retire ${lost.join(",")}`);
  try {
    checkVersion({ name, nats });
    const survivors = await findSurvivors({ name, nats }, lost);
    const logs = await Promise.all(lost.map((each) => findLog(survivors, each)));
    const retired: Retired[] = [];
    for (const log of logs) retired.push(await gather(survivors, log));
    for (const { site, end } of retired)
      for (const survivor of survivors) await finish(survivor, site, end);
    return retired;
  } finally {
    await nats.connection.close();
  }
}

/** @throws {SiteError} unless the survivors have copies of one log, and that is out of reach */
async function findLog(survivors: readonly Survivor[], name: string): Promise<LostLog> {
  const copies = [];
  for (const survivor of survivors) {
    const info = await streamAt(survivor, streamOf(name, survivor.name));
    if (info !== undefined) copies.push({ survivor, ...info });
  }
  const descriptions = copies.map(({ config }) => parseDescription(config.description));
  const [description] = descriptions;
  if (copies.length === 0) {
    const hint = `check its name. If it only copied other sites, run vc site init with --drop ${name} at each of those`;
    throw new SiteMissingError(`no site has a copy of the log of site ${name}`, { hint });
  }
  if (description === undefined || descriptions.some((each) => each?.site !== description.site)) {
    const streams = copies.map(({ config }) => config.name).join(", ");
    const hint = `finish any restore, and delete the copies of earlier logs of site ${name}`;
    throw new SiteMismatchError(`${streams} are not all copies of one log`, { hint });
  }
  // Once a copy is closed, there is no way back: the command must also finish if the site returns.
  if (!copies.some(({ config }) => isClosed(config))) {
    for (const { survivor, config } of copies)
      await checkLost(survivor, name, description, config.mirror?.external?.api);
  }
  const had = new Map(copies.map(({ survivor, state }) => [survivor.name, state.last_seq]));
  return { name, description, had };
}

/** @throws {SiteMismatchError} if the log answers. Its later updates would reach no other site */
async function checkLost(
  { nats }: Survivor,
  name: string,
  { site }: Description,
  api: string | undefined,
): Promise<void> {
  const { streams } = (await natsAt(nats, api)).manager;
  const info = await streams.info(streamOf(name)).catch(() => undefined);
  if (parseDescription(info?.config.description)?.site !== site) return;
  const hint = `check the name. To retire a site that works, stop its workers, and then its NATS, or delete the stream ${streamOf(name)}`;
  throw new SiteMismatchError(`site ${name} is not lost: its log answers`, { hint });
}

/** Gives each survivor all entries that any of them has. */
async function gather(survivors: readonly Survivor[], log: LostLog): Promise<Retired> {
  const holders: Holder[] = [];
  for (const survivor of survivors) {
    const { config } = await attemptsWithin()(() =>
      survivor.nats.manager.streams.info(streamOf(survivor.name)),
    );
    await closeCopy(survivor, log.name, log.description, config.num_replicas);
    const { site } = parseDescription(config.description) as Description;
    const snapshots = await new Snapshots(survivor.nats, site, attemptsWithin()).list();
    const counters = snapshots.map(({ clock }) => clock?.get(log.description.site) ?? 0);
    holders.push({ ...survivor, saved: sequenceOf(Math.max(0, ...counters)) });
  }
  const { end, skipping } = await repairCopies(holders, log.name);
  const describeSurvivor = ({ name }: Survivor) => ({
    site: name,
    had: log.had.get(name) ?? null,
    needsSnapshots: skipping.has(name),
  });
  return { site: log.name, end, survivors: survivors.map(describeSurvivor) };
}

async function finish(survivor: Survivor, lost: string, end: number): Promise<void> {
  const { name, nats } = survivor;
  await attemptsWithin()(() => setCopier(nats.manager, streamOf(name), lost, () => null));
  await recordEnd(survivor, lost, end);
}
