import { fuzz } from "@vclock/toolkit/fuzz";
import { it } from "vitest";
import { parseRoute } from "../ui/route.js";
import { DraftError, parseDraft } from "./draft.js";

it.each([
  ["json", String.raw`{"a":[1000000000000000,"\""],"b":{"$binary":"YQ=="}}`],
  ["json", '[{"$bigint":"1"},{"$date":"2026-01-01"},{"$object":{"$number":"NaN"}}]'],
  ["hex", "00 ff\n1A"],
] as const)("a draft in %s survives fuzzing", async (type, sample) => {
  const options = { samples: [sample], errors: [DraftError], rounds: 100 };
  await fuzz((text) => parseDraft({ text, type }), options);
});

it("an address survives fuzzing", async () => {
  await fuzz(parseRoute, { samples: ["#/keys/a%2Fb", "#/keys?prefix=%C3%A4"], rounds: 100 });
});
