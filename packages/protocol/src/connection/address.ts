/** Addresses of servers, as people write them. */

export interface Address {
  readonly host: string;
  readonly port: number;
  /** `"host:port"`, as it was written. */
  readonly text: string;
  /** The server's name, if it was given as `"name=host:port"`. */
  readonly name?: string;
}

const PATTERN =
  /^(?:(?<name>[\w.-]{1,64})=)?(?<text>(?:\[(?<v6>[^\]]+)\]|(?<host>[^\s:=[\]]+)):(?<port>\d{1,5}))$/u;

/**
 * Parses `"host:port"`, or `"[::1]:9990"` for IPv6, with or without `"name="` before it.
 *
 * @returns `undefined` for anything else
 * @example
 * parseAddress("localhost:9990") //=> { host: "localhost", port: 9990, text: "localhost:9990" }
 */
export function parseAddress(given: string): Address | undefined {
  const { name, text = "", v6, host = v6, port: digits } = PATTERN.exec(given)?.groups ?? {};
  const port = Number(digits);
  if (host === undefined || port < 1 || port > 65_535) return undefined;
  return { host, port, text, ...(name === undefined ? {} : { name }) };
}

/** `host:port`, with brackets around an IPv6 address. */
export function formatAddress({ host, port }: Pick<Address, "host" | "port">): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}
