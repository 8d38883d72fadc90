/**
 * Canaries for servers that make room. Each replays runs of the real replica with a
 * small disk.
 */
import { pack, type Plain, unpack } from "@vclock/protocol";
import { expect, it } from "vitest";
import { broken, type Changes } from "../test/support/canaries/broken.js";
import { isNamed } from "../test/support/canaries/store-keys.js";
import { replay, simulate } from "./run.js";

const SEEDS_MAX = 100;
/** The fields of a cut's record between its format and the awaited clock. */
const CUT_FIELDS = 8;

/** Drops versions without a durable trace of it, and so would serve after a restart. */
const withoutAwaitedClock = (): Changes => ({
  batch: (batch) => ({
    ...batch,
    puts: batch.puts.map(([key, value]) => {
      if (!isNamed(key, "cut")) return [key, value];
      return [key, pack([1, ...(unpack(value) as Plain[]).slice(1, 1 + CUT_FIELDS)])];
    }),
  }),
});

/** Takes every batch that drops versions for refused, without writing it. */
const withoutMakingRoom = (): Changes => {
  let isWithheld = false;
  return {
    batch: (batch) => {
      isWithheld = batch.puts.some(
        ([key, value]) => isNamed(key, "cut") && (unpack(value) as Plain[]).length > 1 + CUT_FIELDS,
      );
      return isWithheld ? { puts: [], deletes: [] } : batch;
    },
    input: (input) => [isWithheld && input.type === "durable" ? { type: "storeFull" } : input],
  };
};

it.each([
  { name: "the awaited clock is not stored", changes: withoutAwaitedClock, from: 2, rule: /P-2/ },
  { name: "a full server never makes room", changes: withoutMakingRoom, from: 50, rule: /R-12/ },
])("finds that $name", ({ name, changes, from, rule }) => {
  let found: string | undefined;
  for (let seed = from; seed < from + SEEDS_MAX && found === undefined; seed++) {
    const { schedule, violation } = simulate(BigInt(seed), { smallDisk: true });
    expect(violation?.message, `seed ${seed}`).toBeUndefined();
    const message = replay(schedule, { system: broken(changes) }).violation?.message;
    if (message !== undefined && rule.test(message)) found = message;
    if (found !== undefined && seed !== from) console.log(`${name}: seed ${seed}, not ${from}`);
  }
  expect(found).toBeDefined();
});
