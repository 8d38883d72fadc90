/** Makes Node load `store.ts` instead of `@vclock/store-lmdb`. */
import type { ResolveHook } from "node:module";

const NO_STORE = new URL("store.js", import.meta.url).href;

export const resolve: ResolveHook = (specifier, context, next) => {
  const isStore = specifier === "@vclock/store-lmdb" && context.parentURL !== NO_STORE;
  return next(isStore ? NO_STORE : specifier, context);
};
