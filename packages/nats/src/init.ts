/** Creates what a site needs in NATS, and checks what is there. */
import { randomBytes } from "node:crypto";
import { nodeId } from "@vclock/clock";
import {
  type JetStreamManager,
  StorageType,
  type StreamConfig,
  type StreamInfo,
} from "@nats-io/jetstream";
import { Objm } from "@nats-io/obj";
import { nanos } from "@nats-io/transport-node";
import { hasSamePatterns } from "@vclock/protocol/internal";
import { type Attempts, attemptsWithin, isNoStream } from "./attempts.js";
import { type Feature, FEATURES, takes, withFeature } from "./features.js";
import { hasVersion, type Nats, natsAt, type NatsOptions, openNats } from "./connection.js";
import { copiedBy, copiersOf, enrol, missingCopies, setCopier } from "./copies.js";
import {
  NatsRefusedError,
  NatsUnavailableError,
  SiteMismatchError,
  SiteMissingError,
} from "./errors.js";
import {
  BUCKET,
  checkName,
  checkParts,
  checkPatterns,
  checkSamePatterns,
  describe,
  describePatterns,
  type Description,
  keepingAll,
  logSubjects,
  parseDescription,
  streamOf,
} from "./names.js";
import { checkOrigins } from "./origins.js";
import { isLimited, unlimit } from "./retention.js";
import { isClosed, recordedEnd } from "./retire/closed-copy.js";
import { inherit, retiredAt, retiredName } from "./retire/inherit.js";
import type { Survivor } from "./retire/survivors.js";
import { askServers } from "./servers.js";
import { checkServers, type Unchecked, type Warning } from "./warnings.js";

export interface InitOptions extends NatsOptions {
  /** The name of the site: letters, digits and hyphens. */
  readonly site: string;
  /**
   * How many parts the keys are distributed over: a power of two, and the same at all sites. It
   * cannot be changed. Default 64.
   */
  readonly parts?: number | undefined;
  /**
   * Keys that start with the same match of a pattern are in one part, even if they have braces
   * after it. A pattern is some text, `*`, and `/` or `:`, such as `user:*:`. All sites have the
   * same ones, and they cannot be changed. Default: those of the first of `copies`, or none.
   */
  readonly patterns?: readonly string[] | undefined;
  /** On how many servers each entry is stored: 1, 3 or 5. Default 1, or what the site's log has. */
  readonly replicas?: number | undefined;
  /** The other sites whose updates this one copies. */
  readonly copies?: readonly OtherSite[] | undefined;
  /**
   * Whether workers put several requests into one entry, which is much faster. It needs NATS 2.10,
   * and stops workers of release 727507a, also at the sites that copy this one. By default, a new
   * log takes batches if NATS allows it, and another one stays as it is.
   */
  readonly batches?: boolean | undefined;
  /**
   * Whether versions get a time and a user. Like `batches`, but it stops workers of release
   * 8f84eff, too.
   */
  readonly stamps?: boolean | undefined;
  /** The names of sites that are gone for good. The log of this site keeps no entries for them. */
  readonly drop?: readonly string[] | undefined;
  /** Only tells what is missing. */
  readonly isDryRun?: boolean | undefined;
  /** Takes each step when it is done. */
  readonly onStep?: ((step: InitStep) => void) | undefined;
}

export interface OtherSite {
  readonly site: string;
  /** The JetStream domain of that site, if it is another one. */
  readonly domain?: string | undefined;
}

/** What `initSite` has found and done. */
export interface InitReport extends Description {
  readonly steps: readonly InitStep[];
  readonly warnings: readonly Warning[];
  /** Set if the servers do not show their settings. */
  readonly unchecked?: Unchecked;
}

export interface InitStep {
  /** The name of a stream or of an object store. */
  readonly name: string;
  /** `Log of site eu, 64 parts` */
  readonly what: string;
  /** `missing` and `outdated` only if nothing was to be changed. */
  readonly state: "exists" | "created" | "changed" | "missing" | "outdated";
  readonly replicas: number;
}

const PARTS = 64;
/** How long a log recognises a repeated entry. */
const DUPLICATES_MS = 2 * 60 * 1000;
/** How long to retry connecting, in case the NATS server was only just started. */
const CONNECT_MS = 3_000;

/**
 * Creates the log of a site, the copies of other sites' logs, and the object store for snapshots.
 * What exists already is kept, and only its number of replicas, `batches` and `stamps` are changed,
 * and a limit on the age of its entries removed.
 *
 * @throws {NatsUnavailableError}, {NatsRefusedError}
 * @throws {SiteOptionError}
 * @throws {SiteMismatchError} if a stream exists and does not fit
 * @throws {SiteMissingError} if another site has no log, or one to drop does not copy this one
 */
export async function initSite(options: InitOptions): Promise<InitReport> {
  const name = checkName(options.site);
  if (options.parts !== undefined) checkParts(options.parts);
  const patterns = options.patterns && checkPatterns(options.patterns);
  for (const { site } of options.copies ?? []) checkName(site);
  const connecting = attemptsWithin({ waitMs: CONNECT_MS });
  const nats = await connecting(() => openNats(options, `vclock init ${name}`));
  try {
    const attempt = attemptsWithin();
    const plan = new Plan(nats, { ...options, patterns }, attempt);
    const own = await plan.log(name);
    for (const other of options.copies ?? []) await plan.copy(name, other, own);
    for (const other of options.drop ?? []) await plan.drop(name, other, own);
    await plan.bucket();
    const replicas = Math.min(...plan.steps.map((step) => step.replicas));
    const copied = [
      ...(options.copies ?? []).map(({ site }) => site),
      ...(await copiedBy(name, nats.manager, attempt)),
    ];
    const checked = checkServers(nats.connection.info, await askServers(nats), replicas);
    const warnings = [...checked.warnings, ...missingCopies(plan.needed, [name, ...copied])];
    return { ...own, steps: plan.steps, ...checked, warnings };
  } finally {
    await nats.connection.close();
  }
}

/** Creates the object store for snapshots, unless it exists. */
export async function createBucket({ client }: Nats, replicas: number): Promise<void> {
  await new Objm(client).create(BUCKET, { replicas, storage: StorageType.File });
}

class Plan {
  readonly steps: InitStep[] = [];
  /** The sites that the copied sites copy in turn, each mapped to the site that copies it. */
  readonly needed = new Map<string, string>();
  readonly #nats: Nats;
  readonly #options: InitOptions;
  readonly #attempt: Attempts;

  constructor(nats: Nats, options: InitOptions, attempt: Attempts) {
    this.#nats = nats;
    this.#options = options;
    this.#attempt = attempt;
  }

  async log(name: string): Promise<Description> {
    const stream = streamOf(name);
    const found = await this.#find(this.#nats.manager, stream);
    const { parts = found?.parts ?? PARTS } = this.#options;
    const site = found?.site ?? nodeId(`${name}~${randomBytes(8).toString("hex")}`);
    if (found !== undefined && found.parts !== parts) {
      throw new SiteMismatchError(`site ${name} has ${found.parts} parts, not ${parts}`, {
        hint: "the number of parts cannot be changed; leave it out",
      });
    }
    const own = { site, parts, ...(await this.#patterns(name, found)) };
    const isPossible = hasVersion(this.#nats.connection.info, 10);
    let features: Partial<StreamConfig> = {};
    for (const feature of FEATURES) {
      if (isPossible) features = withFeature(feature, this.#options[feature] ?? true, features);
      else if (this.#options[feature] === true)
        throw new NatsRefusedError(`${feature} need NATS 2.10 or later`, {
          hint: "upgrade NATS first",
        });
    }
    const what = `log of site ${name}, ${parts} parts`;
    await this.#ensureLog(own.patterns ? `${what}, ${describePatterns(own)}` : what, found?.info, {
      name: stream,
      description: describe(own),
      subjects: [logSubjects(name)],
      duplicate_window: nanos(DUPLICATES_MS),
      ...features,
    });
    for (const feature of found === undefined ? [] : FEATURES) await this.#switch(stream, feature);
    return own;
  }

  /** They are checked before the log is created, because they cannot be changed afterwards. */
  async #patterns(
    name: string,
    found: Description | undefined,
  ): Promise<Pick<Description, "patterns">> {
    const { copies = [] } = this.#options;
    let { patterns } = this.#options;
    if (found !== undefined && patterns !== undefined && !hasSamePatterns(found, { patterns })) {
      throw new SiteMismatchError(`site ${name} has ${describePatterns(found)}`, {
        hint: "the patterns of a site cannot be changed; leave them out, or create a site with another name",
      });
    }
    if (found !== undefined) patterns = found.patterns ?? [];
    for (const other of copies) {
      // A missing site is reported when it is copied.
      const { origin } = await this.#reach(other);
      if (origin === undefined) continue;
      patterns ??= origin.patterns ?? [];
      checkSamePatterns({ name: other.site, ...origin }, { name, patterns });
    }
    return patterns?.length ? { patterns } : {};
  }

  async #switch(name: string, feature: Feature): Promise<void> {
    const isOn = this.#options[feature];
    if (isOn === undefined) return;
    const { streams } = this.#nats.manager;
    const { config } = await this.#attempt(() => streams.info(name));
    if (takes(feature, config) === isOn) return;
    const { isDryRun = false, onStep, replicas = config.num_replicas } = this.#options;
    if (!isDryRun)
      await this.#attempt(() => streams.update(name, withFeature(feature, isOn, config)));
    const state = isDryRun ? "outdated" : "changed";
    const step = { name, what: `${feature} ${isOn ? "on" : "off"}`, state, replicas } as const;
    this.steps.push(step);
    onStep?.(step);
  }

  /** Looks for the log of another site. */
  async #reach({ site, ...other }: OtherSite) {
    const domain = other.domain === (await this.#domain()) ? undefined : other.domain;
    const api = domain && `$JS.${domain}.API`;
    const { manager } = await natsAt(this.#nats, api);
    const origin = await this.#find(manager, streamOf(site)).catch((cause: unknown) => {
      if (domain === undefined || !(cause instanceof NatsUnavailableError)) throw cause;
      const hint = "check its name, and that a leaf node connects both sites in the same account";
      throw new NatsUnavailableError(`the JetStream domain ${domain} does not answer`, {
        cause,
        hint,
      });
    });
    return { api, manager, origin };
  }

  async copy(name: string, other: OtherSite, own: Description): Promise<void> {
    const { site } = other;
    const { api, manager, origin } = await this.#reach(other);
    if (origin === undefined) {
      throw new SiteMissingError(`site ${site} has no log yet`, {
        hint: `create site ${site} first`,
      });
    }
    if (origin.parts !== own.parts) {
      throw new SiteMismatchError(
        `site ${site} has ${origin.parts} parts, but ${name} ${own.parts}`,
        {
          hint: "all sites need the same number of parts",
        },
      );
    }
    const source = { name: site, nats: await natsAt(this.#nats, api) };
    await checkOrigins({ name, nats: this.#nats }, source);
    const retired = await this.#inherit(name, source);
    for (const third of await copiedBy(site, manager, this.#attempt))
      if (!retired.includes(third)) this.needed.set(third, site);
    const stream = streamOf(site, name);
    const found = await this.#find(this.#nats.manager, stream);
    if (found !== undefined && isClosed(found.info.config)) throw retiredName(site, name);
    if (found !== undefined && found.site !== origin.site) {
      throw new SiteMismatchError(`${stream} is a copy of an earlier log of site ${site}`, {
        hint: `delete the stream ${stream}, and run this again`,
      });
    }
    const mirror = { name: streamOf(site), ...(api && { external: { api, deliver: "" } }) };
    if (!this.#options.isDryRun)
      await this.#attempt(() => enrol(this.#nats, name, { mirror }, true));
    await this.#ensureLog(`copy of the log of site ${site}`, found?.info, {
      name: stream,
      description: describe({ ...origin, copiers: undefined }),
      mirror,
    });
  }

  /**
   * Copies the logs of the sites that another one has retired. That comes before the copy of its
   * own log, so that no worker reads the one without the others.
   *
   * @returns their names
   */
  async #inherit(name: string, source: Survivor): Promise<string[]> {
    const retired = await retiredAt(source);
    if (retired.some((log) => log.name === name)) throw retiredName(name, source.name);
    for (const log of retired) {
      const stream = streamOf(log.name, name);
      const info = await this.#info(this.#nats.manager, stream);
      const create = (replicas: number) =>
        inherit({ name, nats: this.#nats }, source, log, replicas);
      const isHalfDone = info && isClosed(info.config) && recordedEnd(info.config) === undefined;
      const change = isHalfDone ? () => create(info.config.num_replicas) : undefined;
      const what = `copy of the log of the retired site ${log.name}`;
      await this.#ensure(what, info, stream, create, change);
    }
    return retired.map((log) => log.name);
  }

  async drop(name: string, other: string, { site }: Description): Promise<void> {
    const { manager } = this.#nats;
    const stream = streamOf(name);
    const found = await this.#find(manager, stream);
    const isDropped = found?.copiers?.[other] === null;
    const copiers =
      found && (await this.#attempt(() => copiersOf(this.#nats, { name, site, stream })));
    if (!isDropped && !copiers?.some((copier) => copier.name === other)) {
      const hint = "check the name of the site to drop";
      throw new SiteMissingError(`site ${other} does not copy the log of site ${name}`, { hint });
    }
    const change = () => setCopier(manager, stream, other, () => null);
    const what = `log without entries kept for site ${other}`;
    await this.#ensure(what, found?.info, stream, change, isDropped ? undefined : change);
  }

  /**
   * The JetStream domain of the connected servers. A mirror that names its own domain as external
   * copies nothing.
   */
  async #domain(): Promise<string | undefined> {
    const { manager } = this.#nats;
    return (await this.#attempt(() => manager.getAccountInfo())).domain;
  }

  async bucket(): Promise<void> {
    const info = await this.#info(this.#nats.manager, `OBJ_${BUCKET}`);
    await this.#ensure("object store for snapshots", info, BUCKET, (replicas) =>
      createBucket(this.#nats, replicas),
    );
  }

  /** @returns what the description of a stream says, and `undefined` if there is no such stream */
  async #find(
    manager: JetStreamManager,
    stream: string,
  ): Promise<(Description & { readonly info: StreamInfo }) | undefined> {
    const info = await this.#info(manager, stream);
    if (info === undefined) return undefined;
    const description = parseDescription(info.config.description);
    if (description !== undefined) return { ...description, info };
    throw new SiteMismatchError(`the stream ${stream} is not a log of vclock`, {
      hint: "choose another name for the site, or another account of NATS",
    });
  }

  #info(manager: JetStreamManager, stream: string): Promise<StreamInfo | undefined> {
    return this.#attempt(async () => {
      try {
        return await manager.streams.info(stream);
      } catch (error) {
        if (isNoStream(error)) return undefined;
        throw error;
      }
    });
  }

  async #ensureLog(
    what: string,
    info: StreamInfo | undefined,
    config: Partial<StreamConfig> & Pick<StreamConfig, "name">,
  ): Promise<void> {
    const { manager } = this.#nats;
    const create = async (num_replicas: number): Promise<void> => {
      const fixed = { storage: StorageType.File, deny_delete: true };
      await manager.streams.add({ ...config, ...keepingAll({}), ...fixed, num_replicas });
    };
    const change = info && isLimited(info) ? () => unlimit(manager, info) : undefined;
    await this.#ensure(what, info, config.name, create, change);
  }

  /**
   * Creates a stream if it is missing, or updates it.
   *
   * @param change the update that an existing stream needs, if any
   */
  async #ensure(
    what: string,
    info: StreamInfo | undefined,
    name: string,
    create: (replicas: number) => Promise<void>,
    change?: () => Promise<void>,
  ): Promise<void> {
    const [own] = this.steps;
    const present = info?.config.num_replicas ?? own?.replicas ?? 1;
    const { isDryRun = false, onStep, replicas = present } = this.#options;
    let state: InitStep["state"] = "exists";
    if (info === undefined) {
      if (!isDryRun) await this.#attempt(() => create(replicas));
      state = isDryRun ? "missing" : "created";
    } else if (info.config.num_replicas !== replicas || change) {
      if (!isDryRun && change) await this.#attempt(change);
      if (!isDryRun && info.config.num_replicas !== replicas) await this.#replicate(info, replicas);
      state = isDryRun ? "outdated" : "changed";
    }
    const step = { name, what, state, replicas };
    this.steps.push(step);
    onStep?.(step);
  }

  async #replicate({ config, cluster }: StreamInfo, num_replicas: number): Promise<void> {
    // A server outside a cluster may accept the change and ignore it.
    if (cluster?.name === undefined) {
      throw new NatsRefusedError(
        `${num_replicas} replicas need a cluster, but this NATS server runs alone`,
        {
          hint: `start ${num_replicas} NATS servers as a cluster first`,
        },
      );
    }
    const { streams } = this.#nats.manager;
    await this.#attempt(() => streams.update(config.name, { num_replicas }));
  }
}
