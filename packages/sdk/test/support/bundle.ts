import { join } from "node:path";
import { rolldown } from "rolldown";

/**
 * Bundles exports of the built package as an app's bundler would. Any warning, such as one about a
 * Node module, is an error.
 */
export async function bundleFor(conditionNames: string[], names: string): Promise<string> {
  const input = join(import.meta.dirname, "app.js");
  const bundle = await rolldown({
    input,
    platform: "browser",
    resolve: { conditionNames },
    plugins: [
      {
        name: "app",
        resolveId: (id) => (id === input ? id : undefined),
        load: (id) => (id === input ? `export ${names} from "@vclock/sdk";` : undefined),
      },
    ],
    checks: { bundlerTimings: false },
    onLog(_, log) {
      throw new Error(log.message);
    },
  });
  const { output } = await bundle.generate({ format: "esm", minify: true });
  await bundle.close();
  return output[0].code;
}
