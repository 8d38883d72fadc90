/** Each breaks one rule of records, text or files. The simulation must find them all. */
import type { Canary } from "../canaries.js";

/** The fault, the checks that find it, and the seed at which one last did. */
export const APP_CANARIES: readonly (readonly [string, string, Canary, number])[] = [];
