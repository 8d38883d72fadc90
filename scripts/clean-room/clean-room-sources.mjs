// Installs `vc` and the SDK where no registry has them: from the files of `npm run pack`, and from
// a git repository.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { tryCluster } from "./clean-room-cluster.mjs";
import { expect, must, quiet, run, step, typeTools } from "./clean-room-steps.mjs";
import { copyRepository, plainEnv, root } from "../lib.mjs";

/** Each adapter fails for a bad option, before it connects. */
const adapted = `
import { KeyvVclock } from "@vclock/keyv";
import { InvalidOptionError } from "@vclock/sdk";
import vclockDriver from "@vclock/unstorage";

const calls = [new KeyvVclock({ servers: [] }).has("k"), vclockDriver({ servers: [] }).hasItem("k")];
const results = await Promise.allSettled(calls);
console.log(JSON.stringify(results.map(({ reason }) => reason instanceof InvalidOptionError)));
`;

const offline = `
import { openLocal } from "vclock/local";
import { diskStorage } from "vclock/local/node";
import { InvalidKeyError } from "vclock/sdk";

const local = await openLocal({ storage: diskStorage("copy"), prefixes: ["a/"] });
await local.update("a/1", 1);
console.log(await local.update("b/1", 1).catch((error) => error instanceof InvalidKeyError));
await local.close();
`;

/** Makes an empty project. */
function project(cwd) {
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, "package.json"), '{ "private": true, "type": "module" }\n');
  return cwd;
}

/** A global `vc` with its manual page, and the SDK with its adapters in a project. */
export async function tryFiles(dir) {
  const [cwd, packed, prefix] = [project(dir), join(dir, "packed"), join(dir, "global")];
  const pack = [join(root, "scripts/package/pack.mjs"), "--skip-build", "--out", packed];
  await must("npm run pack", process.execPath, pack, { cwd });
  const file = (name) => {
    const found = readdirSync(packed).find((entry) => entry.startsWith(`vclock-${name}-`));
    return join(packed, found ?? name);
  };
  const global = ["install", "--global", "--prefix", prefix, file("cli"), ...quiet];
  await must("npm install --global of one file", "npm", global, { cwd });
  await step("vc and vclock suggest themselves", async () => {
    for (const name of ["vc", "vclock"]) {
      const args = ["nonsense"];
      const said = await run(join(prefix, "bin", name), args, { cwd }).catch(
        (error) => error.message,
      );
      expect(said, said.includes(`  ${name} help`), true);
    }
  });
  await step("man vc", async () => {
    const pages = readdirSync(join(prefix, "share/man/man1"));
    expect("the pages that npm links", pages, ["vc.1"]);
  });
  await must("npm install of the SDK's file", "npm", ["install", file("sdk"), ...quiet], { cwd });
  const program = 'import { connect } from "@vclock/sdk"; console.log(typeof connect);';
  const out = await run(process.execPath, ["--input-type=module", "--eval", program], { cwd });
  expect("what the SDK exports", out.trim(), "function");
  const adapters = ["install", file("keyv"), file("unstorage"), ...quiet];
  await must("npm install of the adapters' files", "npm", adapters, { cwd });
  await step("the adapters use the project's SDK", async () => {
    const said = await run(process.execPath, ["--input-type=module", "--eval", adapted], { cwd });
    expect("whether their errors are the SDK's", JSON.parse(said), [true, true]);
  });
  await must("npm install of @vclock/local's file", "npm", ["install", file("local"), ...quiet], {
    cwd,
  });
  const local = 'import { openLocal } from "@vclock/local";';
  await run(process.execPath, ["--input-type=module", "--eval", local], { cwd });
}

/** Compiles and runs the first program of the README, with these servers in place of its own. */
async function tryReadme(cwd, servers) {
  const [, example = ""] =
    /^```ts\n(.*?)^```/ms.exec(readFileSync(join(root, "README.md"), "utf8")) ?? [];
  const program = example.replace(/servers: \[.*?\]/, `servers: ${JSON.stringify(servers)}`);
  expect("whether the example lists its servers", program !== example, true);
  writeFileSync(join(cwd, "readme.ts"), program);
  await run("npx", ["tsc", "--strict", "--module", "nodenext", "--types", "node", "readme.ts"], {
    cwd,
  });
  await run(process.execPath, ["readme.js"], { cwd });
  expect(
    "what its second run reads",
    await run(process.execPath, ["readme.js"], { cwd }),
    "cake\n",
  );
}

/** `vc` and the libraries in a project, from a git repository. */
export async function tryGit(dir) {
  const [cwd, repository] = [project(join(dir, "project")), join(dir, "vclock")];
  mkdirSync(repository);
  copyRepository(repository);
  const url = `git+${pathToFileURL(repository).href}`;
  // Only npm 12 asks for this, and older versions do not know it as a flag.
  const env = { ...plainEnv(), npm_config_allow_git: "root" };
  await must("npm install from git", "npm", ["install", url, ...typeTools(), ...quiet], {
    cwd,
    env,
  });
  await step("vclock/local and its entry points", async () => {
    const said = await run(process.execPath, ["--input-type=module", "--eval", offline], { cwd });
    expect("whether its errors are those of vclock/sdk", said.trim(), "true");
  });
  await tryCluster(cwd, "SIGTERM", (servers) =>
    step("the README's program", () => tryReadme(cwd, servers)),
  );
}
