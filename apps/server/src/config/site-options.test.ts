import { resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { checkOptions, type ServerOptions } from "./options.js";
import { rangeOf, type SiteSettings } from "./site-options.js";

const site: SiteSettings = { nats: ["nats://localhost:4222"], name: "eu" };
const good: ServerOptions = {
  name: "w1",
  members: [{ name: "w1", host: "localhost", port: 9990 }],
  dataDir: null,
  site,
};

describe("the options of a worker", () => {
  it("need only NATS and the site's name, and make paths absolute", () => {
    expect(checkOptions(good).site).toEqual(site);
    const files = { credentialsFile: "eu.creds", tls: { ca: "ca.pem" } };
    expect(checkOptions({ ...good, site: { ...site, ...files } }).site).toMatchObject({
      credentialsFile: resolve("eu.creds"),
      tls: { ca: resolve("ca.pem") },
    });
  });

  it.each([
    ["no address", { nats: [] }, "site.nats: expected a list of at least one address"],
    ["a text for the addresses", { nats: "nats://a" }, "site.nats: expected a list"],
    ["an empty address", { nats: [""] }, 'site.nats[0]: "" is not a string'],
    ["no name", { name: undefined }, "site.name: undefined is not a string"],
    ["no parts", { parts: "all" }, 'site.parts: "all" is neither a share such as 2/8 nor'],
    ["a share of 0", { parts: "0/8" }, 'site.parts: "0/8" is neither'],
    ["more shares than there are", { parts: "9/8" }, 'site.parts: "9/8" is neither'],
    ["an unknown option", { worker: "2/8" }, "site.worker: no such option"],
    ["an unknown file", { tls: { pem: "a" } }, "site.tls.pem: no such option"],
  ])("reject %s", (_, wrong, message) => {
    const options = { ...good, site: { ...site, ...wrong } } as ServerOptions;
    expect(() => checkOptions(options)).toThrow(message);
  });

  it("allow no other members", () => {
    const other = { name: "w2", host: "localhost", port: 9980 };
    const options = { ...good, members: [...good.members, other] };
    expect(() => checkOptions(options)).toThrow("members: a worker of a site has no other members");
  });
});

describe("rangeOf", () => {
  it.each([
    [undefined, 64, 0, 63],
    ["1/8", 64, 0, 7],
    ["8/8", 64, 56, 63],
    ["1/3", 8, 0, 1],
    ["2/3", 8, 2, 4],
    ["3/3", 8, 5, 7],
    ["0-15", 64, 0, 15],
    ["63-63", 64, 63, 63],
  ])("%s of %i parts are %i to %i", (parts, count, first, last) => {
    expect(rangeOf(parts, count)).toEqual({ count, first, last });
  });

  it.each(["0-64", "1/65", "65/65"])("rejects %s of 64 parts", (parts) => {
    expect(() => rangeOf(parts, 64)).toThrow("the site has only 64 parts");
  });
});
