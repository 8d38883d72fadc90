/**
 * Reads the four files in which earlier versions remembered the servers of this machine. They are
 * never changed, so that these versions still find them.
 */
import { basename, dirname } from "node:path";

import { ignoringErrors } from "../../cli/errors.js";
import { readTextMap, statePath } from "../state.js";
import type { Env } from "../table.js";

/** What the files say, in the shape of records, the newest first. The caller checks them. */
export function readLegacyRecords(env: Env): readonly unknown[] {
  const read = (file: string): Map<string, string> => readTextMap(statePath(env, file));
  const protection = read("protection.json");
  const merge = read("merge-flags.json");
  /** The two files with flags know only the folder of a server. */
  const inFolder = (folder: string, server: object = { cluster: "", address: "" }): unknown =>
    ignoringErrors(() => {
      const [, ...rules] = JSON.parse(merge.get(folder) ?? "[]") as string[];
      return {
        ...server,
        name: basename(folder),
        data: dirname(folder),
        protection: Object.fromEntries(JSON.parse(protection.get(folder) ?? "[]") as string[][]),
        mergeRules: Object.fromEntries(rules.map((rule) => rule.split(/=(?=[a-z]+$)/))),
      };
    });
  const servers = [...read("data-folders.json")].map(([key, folder]) => {
    const words = key.replace(/ started empty$/, "").split(" ");
    const [, address] = words.splice(-2);
    const isDoubtful = key.endsWith(" started empty");
    return inFolder(folder, { cluster: words.join(" "), address, isDoubtful });
  });
  const workers = [...read("workers.json")].map(([port, text]) =>
    ignoringErrors(() => {
      const { site, parts, folder, data, argv, env } = JSON.parse(text) as Record<string, string>;
      const server = { cluster: "", name: basename(folder ?? ""), address: `localhost:${port}` };
      return { ...server, data, site: { name: site, parts, argv, env } };
    }),
  );
  const folders = [...protection.keys(), ...merge.keys()].map((folder) => inFolder(folder));
  return [...folders, ...servers, ...workers].reverse();
}
