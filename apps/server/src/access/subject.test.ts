import fc from "fast-check";
import { expect, it } from "vitest";
import { isSubject, isTemplate, overlaps, withSubject } from "./subject.js";

const text = (maxLength: number) =>
  fc.string({ unit: fc.constantFrom("a", "a", "b", "/", ":", "}"), minLength: 1, maxLength });
const user = fc.record({
  issuer: fc.constantFrom("x", "y"),
  prefix: fc.tuple(text(2), text(2)).map((parts) => parts.join("{sub}")),
  subject: text(3),
});

it("gives no end user a prefix within that of another one", () => {
  let accepted = 0;
  const property = fc.property(user, user, (a, b) => {
    if (a.issuer === b.issuer && a.subject === b.subject) return;
    const prefixes = (issuer: string) =>
      [a, b].filter((each) => each.issuer === issuer).map(({ prefix }) => prefix);
    const isValid = [a, b].every(
      ({ issuer, prefix, subject }) => isTemplate(prefix) && isSubject(subject, prefixes(issuer)),
    );
    const entries = ["x", "y"].map((issuer) => ({ write: prefixes(issuer) }));
    if (!isValid || entries.some((x) => entries.some((y) => overlaps(x, y)))) return;
    accepted += 1;
    expect(withSubject(a.prefix, a.subject).startsWith(withSubject(b.prefix, b.subject))).toBe(
      false,
    );
  });
  fc.assert(property, { numRuns: 20_000 });
  expect(accepted).toBeGreaterThan(100);
});
