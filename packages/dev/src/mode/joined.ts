/** The development mode that another process runs, as this process uses it. */
import { isDeepStrictEqual } from "node:util";
import {
  accessOf,
  type AccessOptions,
  ISSUER,
  readAccess,
  STORAGE_BYTES,
  updateAccess,
} from "../server/access.js";
import { type DevMode, dashboardUrlOf } from "./dev-mode.js";
import { readSecrets } from "./folder.js";
import { OwnAccess } from "./own-access.js";
import type { Endpoints } from "./project.js";

/** The server reloads its access file, so any process can give it rules. */
export function joinRunning(
  folder: string,
  { url, address, httpPort, backendToken }: Endpoints,
  warn: (message: string) => void,
): DevMode {
  const endpoints = { url, address, httpPort, backendToken };
  const own = new OwnAccess((changed) => updateAccess(folder, changed, readSecrets(folder)), warn);
  return {
    ...endpoints,
    dashboardUrl: dashboardUrlOf(endpoints),
    folder,
    setAccess: (access) => own.set(access),
    close: async () => own.unwatch(),
  };
}

/** Whether these options would replace rules or a quota that the running server was given. */
export function hasOtherAccess(folder: string, access: AccessOptions): boolean {
  const present = readAccess(folder);
  const rules = accessOf(access, readSecrets(folder)).issuers?.[ISSUER]?.rules;
  const replaces = (given: unknown, had: unknown, byDefault: unknown): boolean =>
    given !== undefined &&
    ![undefined, byDefault, given].some((each) => isDeepStrictEqual(each, had));
  return (
    replaces(rules, present.rules, {}) ||
    replaces(access.storageBytes, present.storageBytes, STORAGE_BYTES)
  );
}
