import { readFileSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { messagesDocument } from "../test/support/messages-document.js";
import * as protocol from "./index.js";

const url = (name: string): URL => new URL(`../${name}`, import.meta.url);
/** Without the padding of tables. */
const removePadding = (document: string): string => document.replaceAll(/ {2,}|-{3,}/g, " ");

it("MESSAGES.md lists what the schema says; UPDATE_WIRE=1 writes it anew", () => {
  const document = messagesDocument();
  if (process.env["UPDATE_WIRE"] === "1") writeFileSync(url("MESSAGES.md"), document);
  expect(removePadding(readFileSync(url("MESSAGES.md"), "utf8"))).toBe(removePadding(document));
});

it("the manual lists every error with its code", () => {
  const samples = [
    new protocol.FrameTooLargeError(2, 1),
    new protocol.TruncatedError(0),
    new protocol.TrailingBytesError(0, 1),
    new protocol.ForbiddenTypeError(0, "a"),
    new protocol.TooDeepError(0, 1),
    new protocol.TooManyItemsError(0, 1),
    new protocol.InvalidUtf8Error(0),
    new protocol.UnsafeIntegerError(0),
    new protocol.UndecodableError(undefined),
    new protocol.UnknownMessageError("a", 1),
    new protocol.ShapeError("a", "b", "c", 1),
    new protocol.UnsupportedVersionError(2, 1),
    new protocol.HelloRejectedError({ type: "refusal", code: "busy", message: "a" }),
    new protocol.InvalidKeyError("", "a"),
  ];
  const bases = new Set(["ProtocolError", "StructureError"]);
  const classes = Object.keys(protocol).filter(
    (name) => name.endsWith("Error") && !bases.has(name),
  );
  expect(samples.map(({ name }) => name).toSorted()).toEqual(classes.toSorted());
  const page = removePadding(
    readFileSync(url("../../docs/internals/packages/protocol.md"), "utf8"),
  );
  for (const { code, name } of samples) expect(page).toContain(`| \`${code}\` | \`${name}\` |`);
});
