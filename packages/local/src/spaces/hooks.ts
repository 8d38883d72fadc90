/** The React hooks for spaces and their members. */
import { useMemo, useState } from "react";
import type { Local } from "../api.js";
import { foundationOf } from "../foundation/index.js";
import { useUntilUnmount } from "../use-until-unmount.js";
import type { OffSpace, Profile, Space, Spaces, SpacesOptions } from "./api.js";
import { openSpaces } from "./spaces.js";

/** The result of {@link useSpaces}. `spaces` and `all` are `undefined` until the list is read. */
export type ShownSpaces =
  | {
      readonly spaces: Spaces;
      readonly all: readonly Space[];
      readonly off: readonly OffSpace[];
      readonly isLoading: boolean;
    }
  | {
      readonly spaces: undefined;
      readonly all: undefined;
      readonly off: readonly OffSpace[];
      readonly isLoading: boolean;
    };

const NOT_OPEN: ShownSpaces = { spaces: undefined, all: undefined, off: [], isLoading: true };

/**
 * Opens the user's spaces, and renders again when one of them changes. If they cannot be opened,
 * the component throws that error.
 *
 * @example
 * const { spaces, all } = useSpaces(local, { list: "users/ann/spaces/" });
 */
export function useSpaces(local: Local | undefined, options: SpacesOptions): ShownSpaces {
  const [opened, setOpened] = useState<{ key: object; shown: ShownSpaces }>();
  const key = useMemo(() => ({}), [local, JSON.stringify(options)]);
  useUntilUnmount(() => {
    if (local === undefined) return undefined;
    let isActive = true;
    const follow = (spaces: Spaces): Spaces => {
      const show = (): void => {
        const { all, off, isLoading } = spaces;
        if (isActive) setOpened({ key, shown: { spaces, all, off, isLoading } });
      };
      spaces.subscribe(show);
      show();
      return spaces;
    };
    const fail = (error: unknown): void => {
      if (!isActive || foundationOf(local).closed.aborted) return;
      setOpened(() => {
        throw error;
      });
    };
    const opening = openSpaces(local, options).then(follow, fail);
    return () => {
      isActive = false;
      void opening.then((spaces) => spaces?.close());
    };
  }, key);
  return opened?.key === key ? opened.shown : NOT_OPEN;
}

/** A member of a space. Without a profile, their `name` is `user`. */
export interface ShownMember extends Profile {
  /** Such as `app:bob`. */
  readonly user: string;
  readonly role: NonNullable<Space["role"]>;
}

/**
 * The members of a space, with their profiles, in the order of `space.members`.
 *
 * @param space one of `all` of {@link useSpaces}, which renders again when the members change
 */
export function useMembers(space: Space | undefined): readonly ShownMember[] {
  return useMemo(() => (space ? membersOf(space) : []), [space]);
}

function membersOf({ members, profiles }: Space): ShownMember[] {
  return Array.from(members, ([user, role]) => ({ user, role, name: user, ...profiles.get(user) }));
}
