import type { ErrorReply } from "@vclock/protocol";
import { expect, it } from "vitest";
import { errorOfReply, maySucceedElsewhere } from "./server-error.js";

it.each([
  ["quorum needs 2 of 3 servers, but only s1 answered", /consistency "one"/],
  ["part 55 is unavailable: no worker serves it", /all workers of the site/],
  ["the log did not confirm the entry: timeout", /all workers of the site/],
])("the hint for %s", (message, hint) => {
  const reply = { code: "unavailable", message, applied: "no" } as ErrorReply;
  expect(errorOfReply(reply, true).hint).toMatch(hint);
});

it("names the key, which the server leaves out", () => {
  const message = "the key has a value that is not a whole number up to 2^53 - 1";
  const reply = { code: "bad-request", message, applied: "no" } as ErrorReply;
  expect(errorOfReply(reply, true, "a$&b").message).toMatch(/^"a\$&b" has a value that/);
  expect(errorOfReply(reply, true).message).toBe(message);
});

it("asks another server if a disk is full, but not if the user's quota is", () => {
  const reply = { code: "store-full", message: "full", applied: "no" } as ErrorReply;
  expect(maySucceedElsewhere(errorOfReply(reply, true))).toBe(true);
  const quota = errorOfReply({ ...reply, detail: "quota" }, true);
  expect(maySucceedElsewhere(quota)).toBe(false);
  expect(quota.hint).toContain("storageBytes");
});

it("does not suggest level one for a write to a space", () => {
  const reply = {
    type: "errorReply",
    code: "unavailable",
    message: "",
    applied: "no",
  } as ErrorReply;
  const key = "spaces/{app:ann/a}/k";
  expect(errorOfReply(reply, true, key).hint).toBe("Try again when more servers are up.");
  expect(errorOfReply(reply, false, key).hint).toContain('consistency "one"');
});
