/** A small working day, in rows read: a device costs what it follows (SPEC.md R-25). */
import { beforeAll, describe, expect, it } from "vitest";
import { Cluster } from "../../../test/support/cluster.js";
import { deviceOf, names, remove, restart, synced, write } from "../../../test/support/fleet.js";
import { recordsRead } from "../../../test/support/reads.js";

const KEYS = 300;
const PAGE = { limit: 100 };

/** What Ann's devices cost beside other users, who write in turns with her. */
function dayBeside(others: number) {
  const cluster = new Cluster(1);
  const strangers = names("users/", others).map((user) => `${user}/`);
  const keysOf = (prefixes: string[], count: number) =>
    names("", count).flatMap((name) => prefixes.map((prefix) => prefix + name));
  write(cluster, keysOf(["users/ann/", ...strangers], KEYS));
  const phone = deviceOf(cluster, "users/ann/");
  const build = recordsRead(cluster, () => phone.catchUp("s1", PAGE));
  for (const prefix of strangers) synced(cluster, prefix);
  const firstSync = recordsRead(cluster, () => deviceOf(cluster, "users/ann/").catchUp("s1", PAGE));

  write(cluster, [...names("users/ann/", 40).slice(10), ...keysOf(strangers, 150)]);
  remove(cluster, [...names("users/ann/", 10), ...keysOf(strangers, 50)]);
  restart(cluster);
  const morning = recordsRead(cluster, () => phone.catchUp("s1"));
  const comparison = recordsRead(cluster, () =>
    deviceOf(cluster, "users/ann/").catchUp("s1", { wantsDigest: true }),
  );
  return { phone, reads: { build, firstSync, morning, comparison } };
}

describe("a device", () => {
  let day: ReturnType<typeof dayBeside>;
  beforeAll(() => {
    day = dayBeside(2);
  });

  it("reads two rows for each key in its first sync, and one more to build the index", () => {
    expect(day.reads.firstSync).toBeLessThan(2.1 * KEYS);
    expect(day.reads.build).toBeLessThan(3.4 * KEYS);
  });

  it("returns without a gap, for two rows for each change and one of the index", () => {
    expect(day.reads.morning).toBeLessThanOrEqual(2 * 40 + 1);
    expect(day.phone.hasGap).toBe(false);
    expect(day.phone.copy.size).toBe(KEYS - 10);
  });

  it("compares its copy after a restart for a hundredth of a first sync", () => {
    expect(day.reads.comparison).toBeLessThan(day.reads.firstSync / 100);
  });

  it("costs the same beside ten times as many users", () => {
    expect(dayBeside(20).reads).toEqual(day.reads);
  });
});

it("a clean-up in one of 50 spaces is a gap only in that one", () => {
  const cluster = new Cluster(1, { rememberedDeletesMax: 4 });
  const spaces = names("spaces/", 50).map((space) => `${space}/`);
  write(
    cluster,
    spaces.flatMap((space) => names(space, 10)),
  );
  const member = synced(cluster, "users/ann/", ...spaces);
  const other = synced(cluster, "users/bob/", "spaces/8/");
  remove(cluster, [...names("spaces/7/", 10), ...names("spaces/8/", 3)]);
  restart(cluster);
  expect(member.catchUp("s1")).toMatchObject([{ gaps: ["spaces/7/"] }]);
  other.catchUp("s1");
  expect([member.hasGap, other.hasGap, other.copy.size]).toEqual([true, false, 7]);
});
