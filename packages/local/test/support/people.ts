/** End users with devices and spaces. Everything ends with the test. */
import { expect, onTestFinished } from "vitest";
import type { LocalOptions } from "../../src/index.js";
import { type MemberRole, openSpaces, type Space, type SpacesOptions } from "../../src/spaces.js";
import type { startIssuer } from "./issuer.js";
import { eventually, openLinked } from "./world.js";

type Issuer = Awaited<ReturnType<typeof startIssuer>>;

export async function personOf(
  sub: string,
  issuer: Issuer,
  [port = 0]: readonly number[],
  { sync, ...more }: Partial<LocalOptions> & Pick<SpacesOptions, "sync"> = {},
) {
  const options = { token: issuer.token(sub), prefixes: [`users/${sub}/`], ...more };
  const device = await openLinked(port, options);
  // A device recovers by connecting again, so no other assertion would notice.
  const errors = new Set<string | undefined>();
  device.local.onEvent((event) => event.type === "status" && errors.add(event.status.error?.code));
  onTestFinished(() => expect([...errors]).not.toContain("VC_PROTOCOL_VIOLATION"));
  const spaces = await openSpaces(device.local, { list: `users/${sub}/spaces/`, sync });
  const find = ({ prefix }: Pick<Space, "prefix">) =>
    spaces.all.find((each) => each.prefix === prefix);
  return {
    ...device,
    spaces,
    find,
    now: (space: Pick<Space, "prefix">) => find(space) as Space,
    until: (space: Pick<Space, "prefix">, fields: Partial<Space>) =>
      eventually(() => expect(find(space)).toMatchObject(fields)),
  };
}

/** Ann owns a space, and Bob has joined it. */
export async function share(issuer: Issuer, ports: readonly number[], role: MemberRole = "writer") {
  const ann = await personOf("ann", issuer, ports);
  const bob = await personOf("bob", issuer, ports.toReversed());
  const space = await ann.spaces.create();
  const link = await space.invite({ role, url: "https://app.example/" });
  await ann.sync();
  await bob.spaces.join(link);
  await bob.until(space, { role, state: "current" });
  await eventually(() => expect(ann.now(space).members.get("app:bob")).toBe(role));
  return { ann, bob, space, link };
}
