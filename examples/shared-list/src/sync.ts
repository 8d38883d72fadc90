/** All of the app's sync code. Components read with the hooks of `@vclock/local/react`. */
import { type Entry, openLocal, type remove } from "@vclock/local";

export type Item = { text: string; done: boolean };

export const user = new URLSearchParams(location.search).get("user") ?? "guest";
export const local = await openLocal({
  name: `list-${user}`,
  servers: import.meta.env["VITE_SERVER"],
  prefixes: ["list/"],
  token: async () => (await fetch(`/demo/token/${user}`)).text(),
  afterReset: "resend",
});

/** Replaces only the versions that the user has seen. Any other stays, as a conflict. */
export function save(seen: Entry<Item>, item: Item | typeof remove): void {
  local.updateMany([[seen.key, item, { context: seen.context }]]).catch(alert);
}
