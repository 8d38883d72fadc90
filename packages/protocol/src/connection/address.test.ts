import { expect, it } from "vitest";
import { formatAddress, parseAddress } from "./address.js";

it.each([
  ["localhost:2", { host: "localhost", port: 2 }],
  ["[::1]:1", { host: "::1", port: 1 }],
])("parses and formats %s", (text, address) => {
  expect(formatAddress(address)).toBe(text);
  expect(parseAddress(text)).toEqual({ ...address, text });
  expect(parseAddress(`s1=${text}`)).toEqual({ ...address, text, name: "s1" });
});

it.each(["", "a", "a:0", "a:65536", "::1:1", "a b:1", "=a:1", "a=b=c:1"])("rejects %j", (text) => {
  expect(parseAddress(text)).toBeUndefined();
});
