/** The development mode that another process runs, as this process uses it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  ACCESS_FILE,
  accessOf,
  type AccessOptions,
  textOfAccess,
  writeAccess,
} from "../server/access.js";
import { type DevMode, dashboardUrlOf, watchRules } from "./dev-mode.js";
import { readSecrets } from "./folder.js";
import type { Endpoints } from "./project.js";

/** The server reloads its access file, so any process can give it rules. */
export function joinRunning(
  folder: string,
  { url, address, httpPort, backendToken }: Endpoints,
  warn: (message: string) => void,
): DevMode {
  const endpoints = { url, address, httpPort, backendToken };
  const secrets = readSecrets(folder);
  const write = (access: AccessOptions): void =>
    void writeAccess(folder, accessOf(access, secrets), secrets);
  let unwatch = (): void => undefined;
  return {
    ...endpoints,
    dashboardUrl: dashboardUrlOf(endpoints),
    folder,
    setAccess(access) {
      write(access);
      unwatch();
      unwatch = watchRules({ setAccess: write }, access, warn);
    },
    close: async () => unwatch(),
  };
}

/** Whether the running server has rules or a quota, and other ones than these. */
export function hasOtherAccess(folder: string, access: AccessOptions): boolean {
  const secrets = readSecrets(folder);
  const present = readFileSync(join(folder, ACCESS_FILE), "utf8");
  return [{}, access].every((each) => textOfAccess(accessOf(each, secrets)) !== present);
}
