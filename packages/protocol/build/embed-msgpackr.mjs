// Copies msgpackr into dist/, without its optional native part. That part has an install script,
// which pnpm rejects, and it gains nothing for messages as short as ours. Runs after tsc.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";

import { rolldown } from "rolldown";

const dist = join(import.meta.dirname, "../dist");
const folder = dirname(dirname(createRequire(import.meta.url).resolve("msgpackr")));
const { version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
const licence = readFileSync(join(folder, "LICENSE"), "utf8").trim();

for (const name of readdirSync(dist, { recursive: true, encoding: "utf8" })) {
  if (!name.endsWith(".js")) continue;
  const text = readFileSync(join(dist, name), "utf8");
  const path = dirname(name) === "." ? "./msgpackr.js" : "../msgpackr.js";
  const embedded = text.replace(/^(import .* from )"msgpackr";$/m, `$1"${path}";`);
  if (embedded !== text) writeFileSync(join(dist, name), embedded);
}

const bundle = await rolldown({
  input: "msgpackr",
  plugins: [
    {
      name: "only-what-is-used",
      resolveId: (id) => (id === "msgpackr" ? id : undefined),
      load: (id) =>
        id === "msgpackr"
          ? `export { addExtension, Packr, RESERVE_START_SPACE, REUSE_BUFFER_MODE, Unpackr } from ${JSON.stringify(join(folder, "index.js"))};`
          : undefined,
    },
  ],
  // These warnings depend on how busy the machine is.
  checks: { bundlerTimings: false },
});
await bundle.write({
  file: join(dist, "msgpackr.js"),
  format: "esm",
  sourcemap: true,
  banner: `/*! msgpackr ${version}\n${licence} */`,
});
await bundle.close();
