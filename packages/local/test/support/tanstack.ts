/** The versions of TanStack DB that the adapter is tested with. */
import * as current from "@tanstack/db";
import * as lowest from "@tanstack/db-lowest";

export const VERSIONS = [
  { version: "current", db: current },
  { version: "lowest", db: lowest as unknown as typeof current },
];
