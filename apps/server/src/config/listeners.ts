import { setMaxListeners } from "node:events";

/** Keeps Node from warning of a leak when many waits share one signal. */
export function allowManyListeners(signal: AbortSignal): void {
  try {
    setMaxListeners(0, signal);
  } catch {
    // In an app's tests, happy-dom replaces Node's AbortSignal with one that has no such limit.
  }
}
