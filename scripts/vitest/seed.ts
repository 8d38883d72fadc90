/**
 * Uses `VC_TEST_SEED`, if it is set, as the seed of every property. CI sets it, so that its runs
 * are repeatable; other runs try new values each time. A property that fails prints its seed.
 */
import { configureGlobal, readConfigureGlobal } from "fast-check";

const seed = process.env["VC_TEST_SEED"];
if (seed !== undefined) configureGlobal({ ...readConfigureGlobal(), seed: Number(seed) });
