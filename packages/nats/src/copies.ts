/** Which logs a site copies, and which sites copy its own. */
import type { JetStreamManager, StreamConfig } from "@nats-io/jetstream";
import { type Attempts, isNoStream } from "./attempts.js";
import { type Nats, natsAt } from "./connection.js";
import { describe, keepingAll, parseDescription, streamOf } from "./names.js";
import type { Log } from "./log-options.js";
import { isClosed } from "./retire/closed-copy.js";
import type { Warning } from "./warnings.js";

/** The names of the sites whose logs a site copies. */
export async function copiedBy(
  site: string,
  { streams }: JetStreamManager,
  attempt: Attempts,
): Promise<readonly string[]> {
  const prefix = streamOf("", site);
  return attempt(async () => {
    const copied: string[] = [];
    for await (const stream of streams.names()) {
      if (stream.startsWith(prefix)) copied.push(stream.slice(prefix.length));
    }
    return copied;
  });
}

/** A site that copies the log of this one. */
export interface Copier {
  readonly name: string;
  /** The last entry that it is known to have. */
  readonly last: number;
  /**
   * For how long its copy has not heard from the log, in nanoseconds; negative if it never has, or
   * does not answer.
   */
  readonly active: number;
  /** Whether it has retired this site, and so copies nothing more. */
  readonly hasRetired?: boolean;
}

/**
 * Asks the sites that may copy a log how far they are: those that its description names, and,
 * because the first release named none, those on the same servers and those that this site copies.
 */
export async function copiersOf(nats: Nats, { name, site, stream }: Log): Promise<Copier[]> {
  const configOf = async (each: string) => (await nats.manager.streams.info(each)).config;
  const { copiers = {} } = parseDescription((await configOf(stream)).description) ?? {};
  const prefixes = new Map<string, string | undefined>();
  for await (const each of nats.manager.streams.names()) {
    const [, reader = "", writer] = each.split("_");
    if (writer === name) prefixes.set(reader, undefined);
    else if (writer && each === streamOf(writer, name))
      prefixes.set(writer, (await configOf(each)).mirror?.external?.api);
  }
  for (const [other, prefix] of Object.entries(copiers))
    if (prefix === null) prefixes.delete(other);
    else prefixes.set(other, prefix);
  const ask = async ([other, prefix]: [string, string | undefined]): Promise<Copier[]> => {
    let isSure = true;
    try {
      const { streams } = (await natsAt(nats, prefix)).manager;
      const { config, state, mirror } = await streams.info(streamOf(name, other));
      const copy = { last: state.last_seq, active: mirror?.active ?? -1 };
      if (parseDescription(config.description)?.site === site)
        return [{ name: other, ...copy, hasRetired: isClosed(config) }];
    } catch (error) {
      isSure = isNoStream(error);
    }
    return isSure && !Object.hasOwn(copiers, other) ? [] : [{ name: other, last: 0, active: -1 }];
  };
  return (await Promise.all([...prefixes].map(ask))).flat();
}

/**
 * Names a site in the description of a log that it copies, so that the log keeps entries for it.
 *
 * @param isReturn even if the site was dropped
 */
export async function enrol(
  nats: Nats,
  name: string,
  { mirror }: Partial<StreamConfig>,
  isReturn = false,
): Promise<void> {
  if (mirror === undefined) return;
  const { domain } = mirror.external ? await nats.manager.getAccountInfo() : {};
  const { manager } = await natsAt(nats, mirror.external?.api);
  const prefix = domain === undefined ? "" : `$JS.${domain}.API`;
  await setCopier(manager, mirror.name, name, (was) => (was === null && !isReturn ? null : prefix));
}

/** Changes what the description of a log says of a site that copies it. */
export async function setCopier(
  { streams }: JetStreamManager,
  stream: string,
  name: string,
  change: (was: string | null | undefined) => string | null,
): Promise<void> {
  const { config } = await streams.info(stream);
  const found = parseDescription(config.description);
  const was = found?.copiers?.[name];
  if (found === undefined || was === change(was)) return;
  const copiers = { ...found.copiers, [name]: change(was) };
  await streams.update(stream, {
    ...keepingAll(config),
    description: describe({ ...found, copiers }),
  });
}

/** The names of the sites that have a log. */
export async function sitesIn({ streams }: JetStreamManager): Promise<readonly string[]> {
  const sites: string[] = [];
  for await (const { config } of streams.list()) {
    const name = config.name.slice(streamOf("").length);
    // The name of a copy has two sites.
    if (!name.includes("_") && parseDescription(config.description)) sites.push(name);
  }
  return sites;
}

/** @param logs those that a worker of the site reads */
export async function unreadCopies(
  manager: JetStreamManager,
  logs: readonly Log[],
): Promise<readonly Warning[]> {
  const [own, ...others] = logs;
  const copied = own === undefined ? [] : await copiedBy(own.name, manager, (once) => once());
  const unread = copied.filter((site) => !others.some(({ name }) => name === site));
  return unread.map((site) => ({
    code: "copy-behind",
    message: `the workers do not read the copy of the log of site ${site}, because it was created after they started`,
    hint: "restart the workers",
  }));
}

/**
 * An update waits for those that it depends on. So a site also needs the logs that the others copy.
 *
 * @param needed maps each needed site to a site that copies it
 * @param copied what the site copies itself
 */
export function missingCopies(
  needed: ReadonlyMap<string, string>,
  copied: readonly string[],
): readonly Warning[] {
  const missing = [...needed].filter(([site]) => !copied.includes(site));
  return missing.map(([site, by]) => ({
    code: "copy-behind",
    message: `site ${by} also has the updates of site ${site}, which is not copied here, so most updates of ${by} will wait`,
    hint: `copy site ${site}, too`,
  }));
}
