/**
 * Keeps development mode running while Vite restarts. Vite evaluates its config again, and sets up
 * the new server before it closes the old one, so for a moment both use the same data.
 */
import { checkOptions, type DevMode, type DevOptions } from "../mode/dev-mode.js";
import { packageOf } from "../mode/project.js";
import { shareDevMode } from "../mode/shared-mode.js";

interface Shared {
  readonly mode: DevMode;
  /** The options that cannot change while it runs. */
  readonly fixed: string;
  /** How many of Vite's servers use it. */
  users: number;
}

export interface Lease {
  readonly mode: DevMode;
  /** Stops development mode, unless another of Vite's servers uses it. */
  release(): Promise<void>;
}

/** By package. Global, because Vite may bundle this module into each version of its config. */
const SHARED = Symbol.for("@vclock/dev/modes");
/** Settles when the last start or stop has ended. */
const TURN = Symbol.for("@vclock/dev/turn");
type Holder = { [SHARED]?: Map<string, Shared>; [TURN]?: Promise<unknown> };

/** A framework can create or close several of Vite's servers at once. */
function inTurn<T>(step: () => Promise<T>): Promise<T> {
  const holder = globalThis as Holder;
  const result = (holder[TURN] ?? Promise.resolve()).then(step);
  holder[TURN] = result.catch(() => undefined);
  return result;
}

/** Starts development mode for Vite's root, or gives the running one these options. */
export function leaseDevMode(
  root: string,
  options: DevOptions,
  warn: (message: string) => void,
): Promise<Lease> {
  return inTurn(() => lease(root, options, warn));
}

async function lease(
  root: string,
  options: DevOptions,
  warn: (message: string) => void,
): Promise<Lease> {
  checkOptions(options);
  const modes = ((globalThis as Holder)[SHARED] ??= new Map());
  const folder = packageOf(root);
  const stop = async (stopped: Shared): Promise<void> => {
    if (modes.get(folder) !== stopped) return;
    modes.delete(folder);
    await stopped.mode.close();
  };
  const fixed = JSON.stringify([options.port, options.memory === true]);
  const earlier = modes.get(folder);
  if (earlier?.fixed === fixed) earlier.mode.setAccess(options);
  else if (earlier !== undefined) await stop(earlier);
  const shared = modes.get(folder) ?? {
    mode: await shareDevMode(root, options, warn),
    fixed,
    users: 0,
  };
  modes.set(folder, shared);
  shared.users += 1;
  return {
    mode: shared.mode,
    release: () =>
      inTurn(async () => {
        shared.users -= 1;
        if (shared.users === 0) await stop(shared);
      }),
  };
}
