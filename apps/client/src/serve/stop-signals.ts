/**
 * Handles Ctrl-C and other signals for `vc serve`: the first one stops the servers, a later one
 * stops them faster.
 */

/**
 * One Ctrl-C can arrive several times: the terminal sends it to the whole process group, and npm
 * and npx forward theirs.
 */
const SAME_WITHIN_MS = 500;
const CHECK_PARENT_MS = 250;

export function stopSignals(): { readonly stop: AbortSignal; readonly hurry: AbortSignal } {
  const stop = new AbortController();
  const hurry = new AbortController();
  let heardAt = -Infinity;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      const now = performance.now();
      if (now - heardAt >= SAME_WITHIN_MS) (stop.signal.aborted ? hurry : stop).abort();
      heardAt = now;
    });
  }
  if ((process.env["npm_lifecycle_event"] ?? "") !== "") whenOrphaned(() => stop.abort());
  return { stop: stop.signal, hurry: hurry.signal };
}

/** npm and npx start commands in a shell, which SIGTERM ends without reaching the command. */
function whenOrphaned(then: () => void): void {
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    then();
  }, CHECK_PARENT_MS);
  timer.unref();
}
