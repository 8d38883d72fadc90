/** Finds the sites that are left when some are lost, and their copies of the lost logs. */
import type { StreamInfo } from "@nats-io/jetstream";
import { attemptsWithin, isNoStream } from "../attempts.js";
import { type Nats, natsAt } from "../connection.js";
import { copiedBy } from "../copies.js";
import { NatsUnavailableError, SiteMissingError } from "../errors.js";
import { parseDescription, streamOf } from "../names.js";
import { isClosed } from "./closed-copy.js";

export interface Survivor {
  readonly name: string;
  /** Its JetStream, over the connection of the command. */
  readonly nats: Nats;
}

/** Long enough for a site to elect leaders. */
const ANSWER_MS = 10_000;

/**
 * Follows the copies from one site to all that it exchanges updates with, directly or not.
 *
 * @throws {NatsUnavailableError} if one of them does not answer: it may have the longest copy
 * @throws {SiteMissingError} if one has no log
 */
export async function findSurvivors(start: Survivor, lost: readonly string[]): Promise<Survivor[]> {
  const found = new Map([[start.name, start]]);
  // A hint must not repeat a misspelt name.
  const copies = await Promise.all(lost.map((name) => streamAt(start, streamOf(name, start.name))));
  const ifLost = (name: string): string =>
    `If ${name} is gone for good, retire ${[...lost.filter((_, at) => copies[at]), name].join(",")}`;
  for (const survivor of found.values()) {
    const neighbours = await neighboursOf(survivor).catch((cause: unknown) => {
      if (survivor === start || !(cause instanceof NatsUnavailableError)) throw cause;
      const message = `site ${survivor.name} does not answer, and may have updates that the others lack`;
      const hint = `connect its NATS to that of site ${start.name}. ${ifLost(survivor.name)}`;
      throw new NatsUnavailableError(message, { cause, hint });
    });
    if (neighbours === undefined) {
      const hint = survivor === start ? "check its name" : ifLost(survivor.name);
      throw new SiteMissingError(`site ${survivor.name} has no log`, { hint });
    }
    for (const [name, api] of neighbours) {
      if (found.has(name) || lost.includes(name)) continue;
      found.set(name, { name, nats: await natsAt(survivor.nats, api) });
    }
  }
  return [...found.values()];
}

/**
 * The sites that a site copies or is copied by, each with the prefix of its JetStream API.
 *
 * @returns `undefined` if the site has no log
 */
async function neighboursOf(survivor: Survivor): Promise<Map<string, string> | undefined> {
  const { name, nats } = survivor;
  const own = parseDescription((await streamAt(survivor, streamOf(name)))?.config.description);
  if (own === undefined) return undefined;
  const neighbours = new Map<string, string>();
  for (const [other, api] of Object.entries(own.copiers ?? {}))
    if (api !== null) neighbours.set(other, api);
  for (const other of await copiedBy(name, nats.manager, attemptsWithin({ waitMs: ANSWER_MS }))) {
    const { config } = (await streamAt(survivor, streamOf(other, name))) ?? {};
    if (config && !isClosed(config)) neighbours.set(other, config.mirror?.external?.api ?? "");
  }
  return neighbours;
}

/** @returns `undefined` if there is no such stream */
export function streamAt({ nats }: Survivor, stream: string): Promise<StreamInfo | undefined> {
  return attemptsWithin({ waitMs: ANSWER_MS })(() =>
    nats.manager.streams.info(stream).catch((error: unknown) => {
      if (isNoStream(error)) return undefined;
      throw error;
    }),
  );
}
