import { openLocal } from "@vclock/local";
import { deviceOf } from "./device.js";

export const device: object = deviceOf(async (name) => {
  const local = await openLocal({ name, servers: `ws://${location.host}`, prefixes: ["key-"] });
  return {
    write: (keys, text) => local.updateMany(keys.map((key) => [key, text])),
    texts: () => Array.fromAsync(local.entries(), (read) => read.type === "value" && read.value),
    sync: () => local.synced(),
    follow: (_, changed) => local.subscribe("key-0", changed),
    close: () => local.close(),
  };
});
