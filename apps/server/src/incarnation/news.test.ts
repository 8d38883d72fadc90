import { expect, it } from "vitest";
import { openLog } from "../log/log.js";
import { logLostBatch } from "./news.js";

it("names lost keys exactly as they are to be written again", () => {
  const lines: string[] = [];
  const write = (line: string) => void lines.push(line);
  const { log } = openLog({ name: "s1", level: "info", write });
  const keys = ["\uFEFFcolor", "é"];
  logLostBatch(log, { keys: keys.map((key) => Buffer.from(`c${key}`)) }, true);
  expect(lines.map((line) => JSON.parse(line) as object)).toMatchObject([{ keys, more: 0 }]);
});
