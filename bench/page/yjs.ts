import { deviceOf } from "./device.js";
import { YjsCopy } from "./yjs-copy.js";

export const device: object = deviceOf(async (name) => {
  const copy = new YjsCopy(name, "bench");
  const map = copy.doc.getMap<string>("values");
  return {
    write(entries) {
      copy.doc.transact(() => {
        for (const [key, text] of entries) map.set(key, text);
      });
      return copy.stored();
    },
    texts: () => copy.persistence.whenSynced.then(() => [...map.values()]),
    download: () => copy.connect().then(() => copy.stored()),
    follow(_, changed) {
      map.observe(({ keysChanged }) => keysChanged.has("key-0") && changed());
      return copy.connect();
    },
    close: () => copy.close(),
  };
});
