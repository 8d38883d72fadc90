import { join } from "node:path";
import { transformAsync } from "@babel/core";
import { type Plugin, rolldown } from "rolldown";

const reactCompiler: Plugin = {
  name: "react-compiler",
  async transform(code, filename) {
    if (!filename.endsWith(".jsx")) return undefined;
    const plugins = ["babel-plugin-react-compiler"];
    const options = {
      filename,
      plugins,
      cwd: import.meta.dirname,
      parserOpts: { plugins: ["jsx" as const] },
    };
    return (await transformAsync(code, options))?.code;
  },
};

/**
 * Bundles a module of this folder as an app's bundler would. Any warning, such as one about a Node
 * module, is an error.
 *
 * @param external the packages to leave out
 */
export async function bundle(
  source: string,
  mode = "production",
  external: string[] = [],
  { compilesReact = false } = {},
): Promise<string> {
  const input = join(import.meta.dirname, "app.js");
  const build = await rolldown({
    input,
    external,
    platform: "browser",
    transform: { define: { "process.env.NODE_ENV": JSON.stringify(mode) } },
    plugins: [
      {
        name: "app",
        resolveId: (id) => (id === input ? id : undefined),
        load: (id) => (id === input ? source : undefined),
      },
      compilesReact && reactCompiler,
    ],
    checks: { bundlerTimings: false, moduleLevelDirective: false },
    onLog(_, log) {
      throw new Error(log.message);
    },
  });
  const { output } = await build.generate({ format: "esm", minify: true, codeSplitting: false });
  await build.close();
  return output[0].code;
}
