/** Who gains or loses access when the members of a space are recovered. */
import {
  DELETED,
  findStanding,
  INVITATIONS,
  memberOf,
  nameRole,
  type ShownRole,
  spaceKeyOf,
  textValue,
} from "@vclock/protocol/internal";

import type { Step, StepKey } from "./decide.js";
import type { Versions } from "./versions.js";

export type AccessChange = { readonly space: string } & (
  | {
      readonly type: "role";
      readonly user: string;
      readonly from: ShownRole;
      readonly to: ShownRole;
    }
  | { readonly type: "link"; readonly id: string; readonly works: boolean }
  | { readonly type: "lock"; readonly isLocked: boolean }
);

export function accessChanges({ name: space, keys }: Step): AccessChange[] {
  const owner = spaceKeyOf(space)?.owner ?? "";
  const byKey = new Map(keys.map((each) => [each.key, each]));
  const roleOf = (user: string, side: (each: StepKey) => Versions): ShownRole => {
    const standing = findStanding({ space, owner }, user, (key) => {
      const found = byKey.get(key);
      const versions = found === undefined ? [] : side(found);
      return versions.map(({ value }) => ({ value: textValue(isRoleText(value) ? value : "") }));
    });
    return standing.isDeleted ? "none" : nameRole(standing);
  };
  const users = new Set([owner, ...keys.flatMap(({ key }) => memberOf(key) ?? [])]);
  const roles = [...users].flatMap((user): AccessChange[] => {
    const from = roleOf(user, ({ live }) => live);
    const to = roleOf(user, ({ live, wanted }) => wanted ?? live);
    return from === to ? [] : [{ type: "role", space, user, from, to }];
  });
  const others = keys.flatMap(({ key, live, wanted }): AccessChange[] => {
    if (wanted === undefined) return [];
    const exists = wanted.length > 0;
    const path = key.slice(space.length);
    if (path.startsWith(INVITATIONS))
      return [{ type: "link", space, id: path.slice(INVITATIONS.length), works: exists }];
    const isLockChanged = path === DELETED && exists !== live.length > 0;
    return isLockChanged ? [{ type: "lock", space, isLocked: exists }] : [];
  });
  return [...roles, ...others];
}

function isRoleText(value: unknown): value is string {
  return typeof value === "string" && value.length < 8;
}
