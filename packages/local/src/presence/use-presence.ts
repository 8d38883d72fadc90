/** The React hook for presence. */
import { useEffect, useState } from "react";
import type { Local } from "../api.js";
import { type Failure, failureOf, foundationOf } from "../foundation/index.js";
import type { Presence } from "./api.js";
import { jsonOf, openPresence } from "./presence.js";

/** The result of {@link usePresence}. */
export type ShownPresence<State = unknown> = Pick<Presence<State>, "others" | "error">;

const NOT_OPEN: ShownPresence<never> = { others: [], error: undefined };

interface Opened<State> {
  readonly local: Local;
  readonly space: string;
  readonly presence: Presence<State>;
  readonly shown: ShownPresence<State>;
}

/**
 * Who else is online in a space. While the component is mounted, they see this user with `state`.
 *
 * @param space the `prefix` of a space
 * @param state JSON, which may be a new object in each render. Without it, the hook only watches
 * @example
 * const { others } = usePresence(local, space.prefix, { page: "board" });
 */
export function usePresence<State = unknown>(
  local: Local | undefined,
  space: string | undefined,
  state?: State,
): ShownPresence<State> {
  const [opened, setOpened] = useState<Opened<State>>();
  const [setError, showSetError] = useState<Failure>();
  useEffect(() => {
    if (local === undefined || space === undefined) return undefined;
    if (foundationOf(local).closed.aborted) return undefined;
    const presence = openPresence<State>(local, space);
    const show = (): void => {
      const { others, error } = presence;
      setOpened({ local, space, presence, shown: { others, error } });
    };
    const stop = presence.subscribe(show);
    show();
    return () => {
      stop();
      void presence.close();
      setOpened(undefined);
    };
  }, [local, space]);

  const current = opened?.local === local && opened?.space === space ? opened : undefined;
  const presence = current?.presence;
  useEffect(() => {
    try {
      presence?.set(state);
      return undefined;
    } catch (error) {
      showSetError(failureOf(error));
      return () => showSetError(undefined);
    }
  }, [presence, jsonOf(state)]);

  const shown = current?.shown ?? NOT_OPEN;
  return setError ? { ...shown, error: setError } : shown;
}
