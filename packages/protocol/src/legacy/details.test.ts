import { expect, it } from "vitest";
import { TLS_REQUIRED, type Refusal } from "../messages/hello.js";
import { lacksSpaceFeature, withDetail } from "./details.js";

const saying = (message: string): Refusal => ({ type: "refusal", code: "busy", message });

it.each([
  [true, '".stepped-down" is not the name of an end user, such as app:ann'],
  [true, '"app:bob/profile" is not the name of an end user, such as app:ann'],
  [false, '"bob" is not the name of an end user, such as app:ann'],
])("a server that lacks a feature of spaces: %s for %s", (isOlder, message) => {
  expect(lacksSpaceFeature({ message })).toBe(isOlder);
});

it.each([
  ["in-conflict", "the key has several values: resolve the conflict first"],
  ["in-conflict", "the key already has 64 siblings, the most allowed: resolve the conflict first"],
  [
    "in-conflict",
    "the siblings would have 9 bytes, at most 8 are allowed: resolve the conflict first",
  ],
  ["not-a-counter", "the key has a value that is not a whole number up to 2^53 - 1"],
  ["counter-overflow", "a counter cannot go beyond 2^53 - 1"],
  ["in-conflict", "a/b: the key has several values: resolve the conflict first"],
  ["not-a-counter", "a/b: the key has a value that is not a whole number up to 2^53 - 1"],
  ["counter-overflow", "a/b: a counter cannot go beyond 2^53 - 1"],
  [undefined, "a counter cannot go beyond: value too large: 9 bytes, at most 8 are allowed"],
  ["part-unavailable", "part 48 is unavailable: its worker did not answer in time"],
  ["part-unavailable", "part 48 is unavailable: no worker serves it"],
  ["log-unconfirmed", "the log did not confirm the entry: no time was left"],
  ["log-unconfirmed", "w1 did not get the update back from the log of eu in time"],
  ["no-keep-ttl", "servers keep values of this form for themselves"],
  ["tls-required", TLS_REQUIRED.message],
  ["tls-required", "s2 does not use TLS."],
  ["client-limit", "s1 has reached its limit of clients."],
  ["no-secret", "s2 has not proved that it knows the cluster's secret."],
  ["no-certificate", "s2 has not shown a certificate for its name from the cluster's authority."],
  ["name-taken", "s3 is already running as s3~a at 127.0.0.1:9, and answers s2."],
  [undefined, "s1 could not reach the log of eu in time"],
  [undefined, 'ci has no permission to read "the key has x: resolve the conflict first"'],
])("%s: %s", (detail, message) => {
  expect(withDetail(saying(message)).detail).toBe(detail);
});

it("finds the user that has too many connections", () => {
  expect(withDetail(saying("ci has reached its limit of connections: 2."))).toMatchObject({
    detail: "connection-limit",
    user: "ci",
  });
});

it("prefers the detail that was sent", () => {
  expect(withDetail({ ...TLS_REQUIRED, detail: "name-taken" }).detail).toBe("name-taken");
});
