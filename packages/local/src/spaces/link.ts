/** The link of an invitation. Its secret is in the fragment, which browsers send to no server. */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { spaceKeyOf } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";

export interface Link {
  readonly space: string;
  readonly secret: string;
}

export function randomHex(bytes: number): string {
  return bytesToHex(randomBytes(bytes));
}

/** The name under which a space stores an invitation. */
export function idOf(secret: string): string {
  return bytesToHex(sha256(utf8ToBytes(secret)));
}

/**
 * Chat programs leave a link whole if it ends with letters, digits, `-` and `_`. A fragment that is
 * a route, as in `#/invite`, stays and gets a parameter. Any other is replaced.
 */
export function formatLink(url: string, { space, secret }: Link): string {
  const base64 = btoa(encodeURI(space + secret));
  const code = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  const [, page, route, query = ""] = /^([^#]*)(?:#([/!][^?#]*)(?:\?([^#]*))?)?/.exec(url) ?? [];
  if (route === undefined) return `${page}#join=${code}`;
  const others = query.split("&").filter((each) => each !== "" && !each.startsWith("join="));
  return `${page}#${route}?${[...others, `join=${code}`].join("&")}`;
}

/**
 * @param link or what a router makes of it: its route, its parameters, or the value of `join`
 * @param stem what the names of the app's spaces start with
 */
export function parseLink(link: unknown, stem: string): Link {
  const fragment = String(link).replace(/^[^#]*#/, "");
  const [, code = fragment] = /(?:^|[#?&])join=([\w-]+)/.exec(fragment) ?? [];
  const found = spaceKeyOf(decode(code));
  if (found?.stem === stem && found.path?.length === 32)
    return { space: found.space, secret: found.path };
  throw new InvalidOptionError("This is not the link of an invitation, or only a part of it");
}

function decode(code: string): string {
  try {
    return decodeURI(atob(code.replaceAll("-", "+").replaceAll("_", "/")));
  } catch {
    return "";
  }
}
