/** Changed permissions, at a real server. */
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { expect, it, onTestFinished } from "vitest";
import { connect, NotAllowedError } from "../src/index.js";
import { eventually } from "./support/eventually.js";
import { startReal, writeTemporary } from "./support/setup.js";

const hashOf = (token: string): string =>
  `sha256:${createHash("sha256").update(token).digest("base64url")}`;

const accessOf = (watch: readonly string[]): string =>
  JSON.stringify({
    users: {
      ann: { tokens: [hashOf("ann")], watch },
      root: { tokens: [hashOf("root")], write: [""] },
    },
  });

it("a watch goes on with more permissions, misses nothing, and ends without any", async () => {
  const accessFile = await writeTemporary("access.json", accessOf(["a/"]));
  const servers = [`localhost:${await startReal({ accessFile })}`];
  const [ann, root] = await Promise.all(
    ["ann", "root"].map((token) => connect({ servers, token })),
  );
  if (ann === undefined || root === undefined) throw new Error("not connected");
  onTestFinished(() => Promise.all([ann.close(), root.close()]).then(() => undefined));
  const changes = ann.changes();
  const first = changes.next();
  await eventually(() => changes.token !== undefined);

  await writeFile(accessFile, accessOf(["a/", "b/"]));
  const isWider = () =>
    ann
      .changes("b/", { once: true })
      .next()
      .then(
        () => true,
        () => false,
      );
  await eventually(isWider);
  await root.update("b/1", 1);
  expect((await first).value).toMatchObject({ type: "changed", key: "b/1" });

  const next = changes.next();
  await writeFile(accessFile, accessOf([]));
  await expect(next).rejects.toBeInstanceOf(NotAllowedError);
});
