/**
 * An effect that `<Activity>` does not interrupt. React ends the effects of a hidden component. If
 * that closed a copy or its spaces, the forms below would unmount, and lose their unsaved edits.
 */
import * as React from "react";

/** Before `<Activity>`, React could skip the cleanup of an insertion effect (until 19.1). */
const CAN_HIDE = "Activity" in React;

interface Run {
  state: "new" | "shown" | "hidden";
  /** Whether the next cleanup ends the run. */
  isEnding: boolean;
  stop?: (() => void) | undefined;
}

/**
 * Like `useEffect(start, [key])`. Its cleanup must set no state.
 *
 * @param key an object of `useMemo`. Keep it with any state that `start` sets, to tell whether that
 *   state is current
 */
export function useUntilUnmount(start: () => (() => void) | undefined, key: object): void {
  const run = React.useMemo<Run>(() => ({ state: "new", isEnding: !CAN_HIDE }), [key]);
  // This is the only kind of effect that stays while its component is hidden.
  React.useInsertionEffect(
    () => () => {
      run.isEnding = true;
      if (run.state === "hidden") run.stop?.();
    },
    [run],
  );
  React.useEffect(() => {
    if (run.state === "new") run.stop = start();
    run.state = "shown";
    // A shown component stops here, and not above: its children may still save in their cleanup.
    return () => {
      run.state = run.isEnding ? "new" : "hidden";
      if (run.isEnding) run.stop?.();
    };
  }, [run]);
}
