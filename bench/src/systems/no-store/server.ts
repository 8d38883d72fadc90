/** vclock's server, but with `store.ts` in place of its store. */
import { register } from "node:module";

register("./replace-store.js", import.meta.url);
await import("@vclock/server/main");
