import { expect, it } from "vitest";
import { BriefMap } from "./brief-map.js";

it("keeps its entries and their order while others come and go", () => {
  const map = new BriefMap<number, string>();
  map.set(-2, "first");
  map.set(-1, "second");
  for (let key = 0; key < 100; key++) {
    map.set(key, "brief");
    expect(map.values()).toEqual(["first", "second", "brief"]);
    map.delete(key);
    expect([map.size, map.get(key), map.get(-1)]).toEqual([2, undefined, "second"]);
  }
});
