import { describe, expect, it } from "vitest";
import { AccessFileError, AccessList, hashOf, newToken, parseAccess } from "./access-list.js";
import { may } from "./user.js";

/** Not a random one, because its hash is in the names of snapshots. */
const token = `vc_${"a".repeat(43)}`;
const hash = hashOf(token);
const users = (entries: object): string => JSON.stringify({ users: entries });

describe("parseAccess", () => {
  const text = users({
    ci: { tokens: [hash], write: ["flags/"], requestsPerSecond: 100, connections: 20 },
    "ann.lee@example.com": { read: [""], administer: true },
    anonymous: { read: ["public/"], tokens: [] },
  });

  it.each([
    ["UTF-8", Buffer.from(text)],
    ["a byte order mark and line breaks of Windows", Buffer.from(`\uFEFF${text}\r\n\r\n`)],
    ["UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le")],
  ])("reads %s", (_, content) => {
    expect(parseAccess(content)).toEqual(JSON.parse(text));
  });

  it.each([
    "[]",
    "{}",
    '{"users": {}, "groups": {}}',
    users({ ci: null }),
    users({ ci: { writes: [""] } }),
    users({ "c i": {} }),
    users({ ci: { write: "flags/" } }),
    users({ ci: { read: [1] } }),
    users({ ci: { administer: "no" } }),
    users({ ci: { requestsPerSecond: 0 } }),
    users({ ci: { connections: 1.5 } }),
    users({ anonymous: { tokens: [hash] } }),
    users({ a: { tokens: [hash] }, b: { tokens: [hash] } }),
  ])("rejects %s", (content) => {
    expect(() => parseAccess(content)).toThrow(AccessFileError);
    expect(() => parseAccess(content)).toThrowErrorMatchingSnapshot();
  });

  it.each(["a".repeat(1025), "\uD83D"])("rejects a prefix that no key can have", (prefix) => {
    expect(() => parseAccess(users({ ci: { read: [prefix] } }))).toThrow("users.ci.read must be");
  });

  it.each([
    ["in the place of its hash", users({ ci: { tokens: [token] } }), "users.ci.tokens must be"],
    ["in invalid JSON", `{"users": {"ci": {"tokens": ["${token}", x]}}}`, "not valid JSON"],
    ["beside bytes that are no text", Buffer.from(`"${token}\u00ff"`, "latin1"), "UTF-8"],
  ])("does not quote a token %s", (_, content, reason) => {
    let message = "";
    try {
      parseAccess(content);
    } catch (error) {
      message = String(error);
    }
    expect(message).toContain(reason);
    expect(message).not.toContain(token.slice(-6));
  });
});

describe("AccessList", () => {
  it("finds a user by any of its tokens", () => {
    const second = newToken();
    const list = new AccessList({
      users: { ci: { tokens: [hash, hashOf(second)], write: ["flags/"] } },
    });
    const user = list.userOfToken(second);
    expect(user).toBe(list.userOfToken(token));
    expect(user && may(user, "read", "flags/dark")).toBe(true);
    expect(list.userOfToken(hash)).toBeUndefined();
    expect(list.anonymous).toBeUndefined();
  });

  it("lets administrators monitor", () => {
    const { users: all } = new AccessList({ users: { ann: { administer: true, monitor: false } } });
    expect(all.get("ann")).toMatchObject({ administer: true, monitor: true });
  });
});

it("a token takes no permission of anonymous away", () => {
  const ci = { tokens: [hash], read: ["public/a/"], write: ["flags/"], requestsPerSecond: 5 };
  const anonymous = { read: ["public/", "flags/x"], list: [""], monitor: true, connections: 2 };
  const list = new AccessList(parseAccess(users({ ci, anonymous })));
  expect(list.userOfToken(token)).toEqual({
    name: "ci",
    read: ["public/a/", "public/"],
    write: ["flags/"],
    list: [""],
    watch: [],
    administer: false,
    monitor: true,
    requestsPerSecond: 5,
    connections: undefined,
  });
  expect(list.users.get("ci")).toMatchObject({ read: ["public/a/"], monitor: false });
});

describe("issuers", () => {
  const app = { issuer: "https://id.example/", audience: "todo", jwks: "https://id.example/jwks" };
  const parse = (entry: object, more: object = {}) =>
    parseAccess(JSON.stringify({ users: {}, issuers: { app: { ...app, ...entry }, ...more } }));

  it("are part of the digest", () => {
    const write = [
      "users/{sub}/",
      "users/{sub}:a",
      "{{sub}}/",
      "shared/",
      "{team-1}/",
      "{order:7}",
    ];
    const documents = [parse({ write }), parse({}), { users: {} }];
    expect(new Set(documents.map((each) => new AccessList(each).digest)).size).toBe(3);
  });

  it.each([
    [{ audience: undefined }, "issuers.app.audience must be a string"],
    [{ issuer: "" }, "issuers.app.issuer must be a string"],
    [{ jwks: undefined }, "either jwks or keyFile"],
    [{ keyFile: "key.pem" }, "either jwks or keyFile"],
    [{ jwks: "http://id.example/jwks" }, "issuers.app.jwks must be an https://"],
    [{ jwks: "http://localhost.example/" }, "issuers.app.jwks must be an https://"],
    [{ jwks: "https://a:b@id.example/" }, "issuers.app.jwks must be an https://"],
    [{ administer: true }, 'unknown field "administer"'],
    [{ write: ["users/{sub}"] }, "issuers.app.write must be"],
    [{ write: ["users/{sub}x/"] }, "issuers.app.write must be"],
    [{ write: ["{sub}/"] }, "issuers.app.write must be"],
    [{ write: ["a/{sub}/{sub}/"] }, "issuers.app.write must be"],
    [{ write: ["users/{email}/"] }, "issuers.app.write must be"],
    [{ write: ["teams/{claim:}/"] }, "issuers.app.write must be"],
    [{ write: ["teams/{claim:org/"] }, "issuers.app.write must be"],
    [{ write: ["teams/{claim:org}"] }, "issuers.app.write must be"],
    [{ write: ["teams/{claim:org}/{sub}/"] }, "issuers.app.write must be"],
    [{ write: ["u/{sub}/", "u/{claim:org}/"] }, "two end users could get the same keys"],
    [{ audience: [] }, "issuers.app.audience must be"],
    [{ audience: ["web", ""] }, "issuers.app.audience must be"],
    [{ audienceClaim: "iss" }, "issuers.app.audienceClaim must be"],
    [{ issuer: "https://id.example/{tenant}/" }, "no placeholder but one {tenantid}"],
    [{ tenants: ["T1"] }, "issuers.app.tenants needs {tenantid}"],
    [{ jwks: "https://:/" }, "issuers.app.jwks must be an https://"],
    [{ write: [`${"x".repeat(900)}{sub}/`] }, "issuers.app.write must be"],
    [{ write: ["u/{sub}/"], read: ["u/inbox/{sub}/"] }, "two end users could get the same keys"],
  ])("cannot have %j", (entry, message) => {
    expect(() => parse(entry)).toThrow(message);
  });

  it("cannot share their identifier, or the prefixes of their users", () => {
    const write = ["users/{sub}/"];
    expect(() => parse({}, { other: app })).toThrow("must differ");
    expect(() => parse({ write }, { other: { ...app, issuer: "other", write } })).toThrow(
      "issuers.app: two end users could get the same keys",
    );
  });
});
