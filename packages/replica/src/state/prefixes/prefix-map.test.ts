import fc from "fast-check";
import { expect, it } from "vitest";
import { PrefixMap } from "./prefix-map.js";

const text = fc.string({ unit: fc.constantFrom("a", "b", "\u{1F600}"), maxLength: 4 });

it("finds the same prefixes as a search through all", () => {
  const steps = fc.array(fc.tuple(text, text), { size: "medium" });
  fc.assert(
    fc.property(steps, (toggled) => {
      const map = new PrefixMap<string>();
      const all = new Set<string>();
      for (const [prefix, key] of toggled) {
        if (all.delete(prefix)) map.delete(prefix);
        else {
          all.add(prefix);
          map.add(prefix, prefix);
        }
        const sorted = [...all].sort();
        expect(map.around(key).reverse()).toEqual(sorted.filter((each) => key.startsWith(each)));
        expect(map.within(key)).toEqual(
          sorted.filter((each) => each !== key && each.startsWith(key)),
        );
      }
    }),
  );
});
