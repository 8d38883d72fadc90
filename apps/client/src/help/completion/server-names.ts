/**
 * The names of the configured servers, for completion scripts.
 */
import { resolveSettings } from "../../settings/settings.js";
import { CliError } from "../../cli/errors.js";

/** One name per line. Empty when the settings are invalid: an error would disturb the line that the user types. */
export function serverNames(
  env: Readonly<Record<string, string | undefined>>,
  dir: string,
): string {
  try {
    const { servers } = resolveSettings({}, env, dir);
    return servers.map(({ name }) => `${name}\n`).join("");
  } catch (error) {
    if (error instanceof CliError) return "";
    throw error;
  }
}
