/**
 * The origins that a server can allow. `vc` checks its settings with this module, too.
 *
 * @packageDocumentation
 */

/** Firefox and Safari give each installation of an extension a random origin. */
const WILDCARDS: readonly string[] = ["moz-extension://*", "safari-web-extension://*"];

const SCHEME_AND_HOST = /^[a-z][a-z\d+.-]*:\/\/[\w.-]+(?::\d+)?$/;

/**
 * Whether this is an origin as browsers send it, such as `https://app.example` or
 * `capacitor://localhost`, or a wildcard for extensions. `null` is none: any page can send it.
 */
export function isOrigin(text: string): boolean {
  if (WILDCARDS.includes(text)) return true;
  if (!URL.canParse(text)) return false;
  const { origin, protocol } = new URL(text);
  // The URL standard has no origins for the schemes of apps and extensions.
  if (origin === "null") return protocol !== "file:" && SCHEME_AND_HOST.test(text);
  return origin === text;
}

/** The wildcard that covers an origin, if there is one. */
export function wildcardOf(origin: string): string | undefined {
  return WILDCARDS.find((wildcard) => origin.startsWith(wildcard.slice(0, -1)));
}
