import { parseAddress } from "@vclock/protocol/internal";
import { UsageError } from "../errors.js";

export interface ServerAddress {
  readonly name: string;
  /** Whether the user gave the name. */
  readonly named: boolean;
  readonly host: string;
  readonly port: number;
}

const DEFAULT = ["localhost:9990", "localhost:9980", "localhost:9999"];

/**
 * The servers of `--servers`, of `VC_SERVERS`, or the three of `vc serve`.
 *
 * @param given `host:port` or `name=host:port`; the first server without a name is `s1`
 * @param environment `VC_SERVERS`, separated by commas
 * @throws UsageError for a wrong address, and for two servers with the same name
 */
export function serverAddresses(
  given: readonly string[] | undefined,
  environment: string | undefined,
): readonly ServerAddress[] {
  const fromEnvironment = environment?.split(",").filter((each) => each.trim() !== "") ?? [];
  const texts = given ?? (fromEnvironment.length > 0 ? fromEnvironment : DEFAULT);
  const source = given === undefined ? "VC_SERVERS" : "--servers";
  const servers = texts.map((text, index) => parse(text.trim(), index + 1, source));
  for (const [index, { name }] of servers.entries()) {
    if (servers.findIndex((other) => other.name === name) < index)
      throw new UsageError(`${source}: two servers have the name ${name}`);
  }
  return servers;
}

function parse(text: string, position: number, source: string): ServerAddress {
  const address = parseAddress(text);
  if (address === undefined) {
    throw new UsageError(
      `${source}: ${JSON.stringify(text)} is not an address. Write host:port, such as localhost:9990.`,
    );
  }
  const { name, host, port } = address;
  return { name: name ?? `s${position}`, named: name !== undefined, host, port };
}
