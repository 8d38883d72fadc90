/** What servers log about the members of spaces. */
import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { TestIssuer } from "./support/issuer.js";
import { collectLog } from "./support/log-lines.js";
import { Host, HOSTS } from "./support/transports.js";

const SECRET = "the-secret";
const HASH = createHash("sha256").update(SECRET).digest("hex");

describe.each(HOSTS)("at a %s", (kind) => {
  // In a site, both workers share the log, and some of these spaces are at the other one.
  it.each(["a", "b", "c"])(
    "each change of space %s is logged once, without secrets",
    async (id) => {
      const space = `spaces/{app:ann/${id}}/`;
      const issuer = await TestIssuer.start();
      const { log, lines } = collectLog("s1");
      const users = { anonymous: { administer: true } };
      const issuers = { app: issuer.entry({ spaces: "spaces/" }) };
      const { server } = await Host.start(kind, users, { log }, issuers);
      const url = `http://127.0.0.1:${server.adminPort}/v1`;
      const change = (user: string, path: string, text?: string, more = {}) =>
        fetch(`${url}/keys/${encodeURIComponent(space + path)}`, {
          method: text === undefined ? "DELETE" : "PUT",
          body: text === undefined ? null : JSON.stringify(text),
          headers: {
            authorization: `Bearer ${issuer.token(user)}`,
            "content-type": "application/json",
            ...more,
          },
        });
      await change("ann", "doc", "text");
      await change("ann", `invitations/${HASH}`, "writer");
      await change("bob", "join", SECRET);
      await change("bob", "members/app:bob", "admin");
      for (let attempt = 0; attempt < 2; attempt++)
        await change("ann", "members/app:bob", "admin", { "idempotency-key": "once" });
      await fetch(`${url}/spaces/remove?user=app:ann`, { method: "POST" });
      await change("bob", "members/.deleted", "app:bob");
      await change("bob", "members/.contents");

      const logged = lines.filter(({ event }) => event === "membership");
      expect(logged.map(({ msg }) => String(msg).replace(space, "S"))).toEqual([
        `app:ann made writer link ${HASH.slice(0, 8)} to S`,
        "app:bob set app:bob to writer in S",
        "app:ann set app:bob to admin in S",
        "anonymous ended the ownership of S",
        "anonymous removed app:ann from S",
        `anonymous withdrew link ${HASH.slice(0, 8)} to S`,
        "app:bob locked S",
        "app:bob emptied S",
      ]);
      expect(logged[2]).toMatchObject({ user: "app:ann", member: "app:bob", role: "admin", space });
      expect(JSON.stringify(lines)).not.toContain(SECRET);
    },
  );
});
