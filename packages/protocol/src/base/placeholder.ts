/** Prefixes are plain text. Users who know other products write patterns all the same. */

/**
 * A whole step of a path in the syntax of Firebase, Express, Next.js, MQTT, a shell or a regular
 * expression.
 */
const PLACEHOLDER = /(?:^|\/)([$:][a-z_]\w*|<[\w -]+>|\[[\w.]+\]|\.?\*+|\.?\+)(?=\/|$)/i;

/**
 * The first step of a prefix that looks as if it stood for any value.
 *
 * @example
 * placeholderIn("cards/$id/approvals/") //=> "$id"
 */
export function placeholderIn(prefix: string): string | undefined {
  return PLACEHOLDER.exec(prefix)?.[1] ?? (prefix.endsWith("*") ? "*" : undefined);
}
