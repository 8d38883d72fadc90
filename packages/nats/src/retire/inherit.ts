/**
 * A site that is added later needs the logs of retired sites, too, because the updates of the
 * others depend on them. It takes them from a site that it copies.
 *
 * @see SPEC.md S-17
 */
import { attemptsWithin } from "../attempts.js";
import { copiedBy } from "../copies.js";
import { SiteMismatchError } from "../errors.js";
import { type Description, parseDescription, streamOf } from "../names.js";
import { isClosed, recordedEnd } from "./closed-copy.js";
import { closeCopy, recordEnd, repairCopies } from "./repair.js";
import { streamAt, type Survivor } from "./survivors.js";

export interface RetiredLog {
  readonly name: string;
  readonly description: Description;
}

/**
 * The logs of the sites that one site has retired.
 *
 * @throws {SiteMismatchError} if the end of one is not recorded yet
 */
export async function retiredAt(site: Survivor): Promise<RetiredLog[]> {
  const retired: RetiredLog[] = [];
  for (const name of await copiedBy(site.name, site.nats.manager, attemptsWithin())) {
    const { config } = (await streamAt(site, streamOf(name, site.name))) ?? {};
    const description = parseDescription(config?.description);
    if (config === undefined || description === undefined || !isClosed(config)) continue;
    if (recordedEnd(config) === undefined) {
      const hint = `run vc site retire ${name} again`;
      throw new SiteMismatchError(`site ${name} is not completely retired`, { hint });
    }
    retired.push({ name, description });
  }
  return retired;
}

/** The name stays in use for the old log, whose copies a new one would have to replace. */
export function retiredName(name: string, by: string): SiteMismatchError {
  return new SiteMismatchError(
    `site ${by} has retired site ${name}, and they cannot copy each other`,
    {
      hint: "create a site with another name",
    },
  );
}

/** Gives `heir` the copy that `source` has. It can be repeated. */
export async function inherit(
  heir: Survivor,
  source: Survivor,
  { name, description }: RetiredLog,
  replicas: number,
): Promise<void> {
  await closeCopy(heir, name, description, replicas);
  const holders = [
    { ...heir, saved: 0 },
    { ...source, saved: 0 },
  ];
  const { end } = await repairCopies(holders, name);
  await recordEnd(heir, name, end);
}
