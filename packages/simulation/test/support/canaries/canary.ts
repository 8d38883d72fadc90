import type { System } from "../../../src/system.js";

/** A replica or a disk that breaks one rule on purpose: the simulator must find it. */
export interface Canary {
  readonly name: string;
  /**
   * The rule, invariant or promise of SPEC.md that it breaks, or the design mistake that it makes.
   */
  readonly breaks: string;
  /** What it does wrong. */
  readonly what: string;
  readonly system: System;
  /** A seed with which the simulator finds it. Default: 20. */
  readonly simulator?: Seed;
  /**
   * A seed with which the clients' history shows it, or the cluster never comes to rest; or the
   * reason why there is none. Default: 20.
   */
  readonly outside?: Seed | { readonly unseen: string };
}

/** Few seeds find a rare canary. These tests run only with `LONG=1`, with longer simulations. */
export type Seed = number | { readonly rare: number };
