/** How a layer gets from the app's `Local` to its foundation. */
import { InvalidOptionError } from "@vclock/sdk";
import type { Local } from "../api.js";
import type { Foundation } from "./api.js";

/** A property, unlike a weak map, is also found through a proxy, and from another bundle. */
const FOUNDATION = Symbol.for("vclock.foundation");

export function attachFoundation(local: Local, foundation: Foundation): void {
  Object.defineProperty(local, FOUNDATION, { value: foundation });
}

export function isLocal(store: unknown): store is Local {
  return typeof store === "object" && store !== null && FOUNDATION in store;
}

/** @throws {InvalidOptionError} */
export function foundationOf(local: Local): Foundation {
  if (!isLocal(local)) throw new InvalidOptionError("Pass the result of openLocal");
  return Reflect.get(local, FOUNDATION) as Foundation;
}
