// Writes man/vc.1 from oclif.manifest.json. npm installs it for `man vc`.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { manualPage } from "../dist/help/page.js";
import { COMMANDS } from "../dist/index.js";

const dir = join(import.meta.dirname, "..");
const read = (file) => JSON.parse(readFileSync(join(dir, file), "utf8"));
// The same source makes the same page: see https://reproducible-builds.org
const epoch = process.env.SOURCE_DATE_EPOCH;
const date = epoch === undefined ? new Date() : new Date(Number(epoch) * 1_000);
const { version, commands } = read("oclif.manifest.json");
const inOrder = Object.keys(COMMANDS).map((name) => [name, commands[name.replace(" ", ":")]]);

mkdirSync(join(dir, "man"), { recursive: true });
writeFileSync(
  join(dir, "man/vc.1"),
  manualPage(
    { version, commands: Object.fromEntries(inOrder) },
    read("package.json").description,
    date.toISOString().slice(0, 10),
  ),
);
