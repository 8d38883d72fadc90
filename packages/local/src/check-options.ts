import { isPlainObject } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";

/**
 * Rejects unknown options. Ignoring one could make a change replace what its author has not seen.
 */
export function checkOptions(options: object | undefined = {}, ...known: readonly string[]): void {
  if (!isPlainObject(options))
    throw new InvalidOptionError("The options must be an object, such as { context }");
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    const hint = `The options of this call are: ${known.join(", ") || "none"}.`;
    throw new InvalidOptionError(`Unknown option ${JSON.stringify(name)}`, { hint });
  }
}
