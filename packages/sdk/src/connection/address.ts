import { InvalidOptionError } from "../errors.js";

/** The address of a server. */
export interface Address {
  readonly host: string;
  readonly port: number;
  /** `"host:port"`, as configured. */
  readonly text: string;
  /** The server's name, if it was given as `"name=host:port"`. */
  readonly name?: string;
}

const PATTERN =
  /^(?:(?<name>[\w.-]{1,64})=)?(?<text>(?:\[(?<v6>[^\]]+)\]|(?<host>[^\s:=[\]]+)):(?<port>\d{1,5}))$/u;

/**
 * Parses `"host:port"`, or `"[::1]:9990"` for IPv6, with or without `"name="` before it.
 *
 * @throws {InvalidOptionError} for anything else
 * @example
 * parseAddress("localhost:9990") //=> { host: "localhost", port: 9990, text: "localhost:9990" }
 */
export function parseAddress(given: string): Address {
  const groups = typeof given === "string" ? PATTERN.exec(given)?.groups : undefined;
  const { name, text = "" } = groups ?? {};
  const host = groups?.["v6"] ?? groups?.["host"];
  const port = Number(groups?.["port"]);
  if (host === undefined || !(port >= 1 && port <= 65_535)) {
    throw new InvalidOptionError(`Invalid server address ${JSON.stringify(given)}`, {
      hint: 'Use "host:port", such as "localhost:9990", or "[::1]:9990".',
    });
  }
  return { host, port, text, ...(name === undefined ? {} : { name }) };
}
