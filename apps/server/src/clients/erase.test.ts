import { expect, it } from "vitest";
import { erase } from "./erase.js";
import type { Ask } from "./operations.js";

it("deletes the heads of records last, so that no device rescues them", async () => {
  const keys = new Set(["u/{1}", "u/{1}/title", "u/{2}", "u/{2}/title"]);
  const deleted: string[] = [];
  const ask = async ({ type, key }: { type: string; key: string }) => {
    if (type === "delete" && keys.delete(key)) deleted.push(key);
    return { others: [...keys].map((each) => ({ key: each })), keys: [] };
  };
  await erase(ask as unknown as Ask, "app:ann", ["u/"]);
  expect(deleted).toEqual(["u/{1}/title", "u/{2}/title", "u/{1}", "u/{2}"]);
});
