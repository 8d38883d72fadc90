/** Layers and TanStack DB read the global clocks and randomness, so a run replaces these. */
import type { Random } from "@vclock/simulation";
import type { World } from "../world.js";

/** The wall clock of the simulated servers when a run begins. */
const EPOCH_MS = 1_700_000_000_000;

/** @returns puts the real ones back */
export function replaceGlobals(world: World, random: Random): () => void {
  const getRandomValues = (array: Uint8Array | Uint32Array): unknown => {
    for (let at = 0; at < array.length; at++) array[at] = random.below(2 ** 32);
    return array;
  };
  const undos = [
    replace(Date, "now", () => EPOCH_MS + world.nowMs),
    // Long loops pause for a real task when this clock advances.
    replace(performance, "now", () => 0),
    replace(Math, "random", () => random.fraction()),
    replace(crypto, "getRandomValues", getRandomValues),
    replace(console, "warn", () => world.history.count("warning")),
  ];
  return () => undos.forEach((undo) => undo());
}

function replace(owner: object, name: string, value: unknown): () => void {
  const own = Object.getOwnPropertyDescriptor(owner, name);
  Object.defineProperty(owner, name, { value, configurable: true, writable: true });
  return () =>
    void (own ? Object.defineProperty(owner, name, own) : Reflect.deleteProperty(owner, name));
}
