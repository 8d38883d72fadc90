/** The settings with which `vc serve` faces the web: origins, proxies and the public port. */
import { isIP } from "node:net";

import { parseAddress } from "@vclock/protocol/internal";
import { isOrigin } from "@vclock/server/internal/origins";

import { ConfigError, UsageError } from "../cli/errors.js";
import type { Pick, Picked } from "./layers.js";

/** Options of a server, under the same names. */
export interface WebSettings {
  readonly allowedOrigins?: readonly string[];
  readonly trustedProxies?: readonly string[];
  readonly publicListen?: { readonly host: string; readonly port: number };
}

/** @throws ConfigError naming the flag, variable or file with the invalid setting */
export function webSettingsOf(pick: Pick): WebSettings {
  const origins = pick("allowedOrigins");
  const proxies = pick("trustedProxies");
  const address = pick("publicListen");
  return {
    ...(origins && { allowedOrigins: checkOrigins(origins) }),
    ...(proxies && { trustedProxies: checkProxies(proxies) }),
    ...(address && { publicListen: checkAddress(address) }),
  };
}

function checkOrigins({ value, source }: Picked<"allowedOrigins">): readonly string[] {
  const wrong = value.find((origin) => !isOrigin(origin));
  if (wrong === undefined) return value;
  const Failure = source.startsWith("--") ? UsageError : ConfigError;
  throw new Failure(
    `${source}: ${JSON.stringify(wrong)} is not an origin`,
    "An origin is a URL without a path, such as https://app.example or capacitor://localhost.",
  );
}

function checkProxies({ value, source }: Picked<"trustedProxies">): readonly string[] {
  const wrong = value.find((range) => {
    const [, address = "", bits = "0"] = /^([^/%]+)(?:\/(\d{1,3}))?$/.exec(range) ?? [];
    return isIP(address) === 0 || Number(bits) > (isIP(address) === 4 ? 32 : 128);
  });
  if (wrong === undefined) return value;
  throw ConfigError.of(
    source,
    `${JSON.stringify(wrong)} is not an IP address or range`,
    "Give addresses such as 127.0.0.1, or ranges such as 10.0.0.0/8.",
  );
}

function checkAddress({ value, source }: Picked<"publicListen">): { host: string; port: number } {
  const address = parseAddress(value);
  if (address !== undefined) return { host: address.host, port: address.port };
  throw ConfigError.of(
    source,
    `${JSON.stringify(value)} is not host:port`,
    "Give an address such as 127.0.0.1:7990.",
  );
}
