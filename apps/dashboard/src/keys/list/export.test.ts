import { expect, it } from "vitest";
import { exportCommand } from "./export.js";

it.each([
  ["", "vc export > keys.jsonl"],
  ["user:", "vc export user: > keys.jsonl"],
  ["it's", String.raw`vc export 'it'\''s' > keys.jsonl`],
  ["-a", "vc export -- -a > keys.jsonl"],
  ["-a b", "vc export -- '-a b' > keys.jsonl"],
])("the command that exports the keys with the prefix %j", (prefix, command) => {
  expect(exportCommand(prefix)).toBe(command);
});
