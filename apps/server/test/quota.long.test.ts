/** Quotas at real servers and workers. */
import { describe, expect, it } from "vitest";
import { TestIssuer } from "./support/issuer.js";
import { FAR, Host, isFramed, NEAR, STAMPING_HOSTS, TRANSPORTS } from "./support/transports.js";

describe.each(STAMPING_HOSTS)("at a %s", (kind) => {
  it.each([FAR, NEAR])("each end user has a quota in %s, on every transport", async (part) => {
    const issuer = await TestIssuer.start();
    const app = issuer.entry({ write: [""], storageBytes: 150 });
    const host = await Host.start(kind, {}, {}, { app });
    for (const [at, transport] of TRANSPORTS.entries()) {
      const caller = await host.withToken(issuer.token(`user${at}`), transport);
      const [first, second] = [`${part}${at}a`, `${part}${at}b`];
      expect(await caller.update(first)).toBe("ok");
      expect(await caller.update(second)).toBe(isFramed(transport) ? "store-full" : "quota");
      expect(await caller.update(first)).toBe("ok");
      await host.root.delete(first);
      expect(await caller.update(second)).toBe("ok");
    }
  });

  it("HTTP answers 507, and says that nothing was changed", async () => {
    const host = await Host.start(kind, { anonymous: { write: [""], storageBytes: 1 } });
    const url = `http://127.0.0.1:${host.server.adminPort}/v1/keys/${encodeURIComponent(FAR)}`;
    const response = await fetch(url, { method: "PUT", body: "v" });
    expect(await response.json()).toMatchObject({ status: 507, code: "quota", applied: "no" });
  });
});
