/**
 * Development mode as a plugin for Vite.
 *
 * `vite --host` exposes nothing of it: pages use a port on loopback, or, with https, a route that
 * answers only this machine.
 *
 * @packageDocumentation
 */
import { join, resolve } from "node:path";
import { unescape } from "node:querystring";
import { styleText } from "node:util";
import {
  type Connect,
  type DevEnvironment,
  isFileLoadingAllowed,
  normalizePath,
  type Plugin,
  type ResolvedConfig,
  type ViteDevServer,
} from "vite";
import { DevError } from "./errors.js";
import type { DevMode, DevOptions } from "./mode/dev-mode.js";
import { folderOf, LAST_START } from "./mode/project.js";
import { addSecureRoute } from "./plugin/secure-route.js";
import type { Lease } from "./plugin/shared-modes.js";

export type { DevOptions } from "./mode/dev-mode.js";

const PACKAGE = "@vclock/dev";
/** Stands for the package in an app: `demoSignIn` with the address filled in. */
const SIGN_IN = "\0vclock-demo-sign-in";

const IN_BUILD =
  "This build contains demoSignIn() of @vclock/dev, which is only for development. Replace it with your own sign-in, or call it only if import.meta.env.DEV is true.";

/**
 * Runs a server, a demo sign-in and the dashboard together with Vite's development server. It fails
 * a build that contains `demoSignIn`, and starts nothing under Vitest or in production.
 *
 * @example
 * export default defineConfig({ plugins: [vclock({ rules: "rules.json" })] });
 */
export function vclock(options: DevOptions = {}): Plugin {
  // After a restart, Vite can use the same plugin object with another config.
  const leases = new WeakMap<ResolvedConfig, Lease>();
  const securePaths = new WeakMap<ResolvedConfig, string | undefined>();
  return {
    name: "vclock",
    enforce: "pre",
    // Otherwise Vite, or Node in server rendering, would load the package without this plugin.
    config: () => ({ optimizeDeps: { exclude: [PACKAGE] }, ssr: { noExternal: [PACKAGE] } }),

    async configureServer(server) {
      const { config } = server;
      // Some frameworks create a server during a build, to render their pages.
      if (config.isProduction) return;
      if (config.plugins.some(({ name }) => name.startsWith("vitest"))) return;
      const lease = await start(server.environments.client.config, options);
      leases.set(config, lease);
      server.middlewares.use(hideUndoFiles);
      securePaths.set(config, addSecureRoute(server, lease.mode.url));
      announce(server, lease.mode);
    },

    // Vite calls this for each environment, even if its development server closes.
    async closeBundle() {
      const config = this.environment.getTopLevelConfig();
      const lease = leases.get(config);
      leases.delete(config);
      await lease?.release();
    },

    resolveId: (id, importer) => (id === PACKAGE && importer !== SIGN_IN ? SIGN_IN : undefined),

    load(id) {
      if (id !== SIGN_IN) return undefined;
      const config = this.environment.getTopLevelConfig();
      const path = this.environment.name === "client" ? securePaths.get(config) : undefined;
      // The page can be another server's, so its own origin would not do.
      const url =
        path === undefined
          ? JSON.stringify(leases.get(config)?.mode.url)
          : `new URL(import.meta.url).origin + ${JSON.stringify(path)}`;
      return `import { demoSignIn as signIn } from "${PACKAGE}";
export { DevError } from "${PACKAGE}";
export const demoSignIn = (given) => signIn({ ...given, url: given?.url ?? ${url} });`;
    },

    generateBundle(_, bundle) {
      // With `bundledDev`, the development server makes bundles too.
      if (this.environment.config.command === "serve") return;
      for (const file of Object.values(bundle)) {
        if (file.type === "chunk" && file.modules[SIGN_IN]?.renderedLength) this.error(IN_BUILD);
      }
    },
  };
}

async function start(config: DevEnvironment["config"], options: DevOptions): Promise<Lease> {
  const { root, logger } = config;
  const folder = folderOf(root);
  if (isFileLoadingAllowed(config, normalizePath(join(folder, LAST_START)))) {
    throw new DevError(
      "VC_DEV_UNSAFE",
      `Vite would serve the data and tokens in ${folder}. Keep server.fs.strict on, and that folder out of server.fs.allow. To keep the data elsewhere, set XDG_STATE_HOME.`,
    );
  }
  const rules = typeof options.rules === "string" ? resolve(root, options.rules) : options.rules;
  const warn = (message: string): void => logger.warn(`[vclock] ${message}`, { timestamp: true });
  // Builds and tests do not need the server, which takes time to load.
  const { leaseDevMode } = await import("./plugin/shared-modes.js");
  return leaseDevMode(root, { ...options, rules }, warn);
}

/**
 * `vc recover` leaves users' data in the current folder. A pattern in `server.fs.deny` would
 * replace Vite's own ones, such as `.env`.
 */
const hideUndoFiles: Connect.NextHandleFunction = ({ url = "" }, response, next) => {
  if (!unescape(url).toLowerCase().includes("vc-undo-")) return next();
  response.writeHead(403).end();
};

/** Adds the dashboard to the addresses that Vite prints. */
function announce(server: ViteDevServer, { dashboardUrl }: DevMode): void {
  const { logger } = server.config;
  const paint = (style: "green" | "bold" | "cyan", text: string): string =>
    process.stdout.isTTY && !process.env["NO_COLOR"] ? styleText(style, text) : text;
  const label = `  ${paint("green", "➜")}  ${paint("bold", "vclock")}:  `;
  const print = (): void => logger.info(label + paint("cyan", dashboardUrl));
  // A framework that has its own server prints its own addresses.
  if (server.httpServer === null) return print();
  const printUrls = server.printUrls.bind(server);
  server.printUrls = () => {
    printUrls();
    print();
    if (server.resolvedUrls?.network.length)
      logger.warn(`${label}the demo sign-in and the data work only on this machine, at localhost`);
  };
}
