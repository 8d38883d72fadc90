/**
 * The collections of release c9607f31. They run on one of today's copies, but write plain keys, so
 * the copy does not know that these are records.
 */
import { remove } from "@vclock/sdk";
import { foundationOf } from "../../../src/foundation/index.js";
import type { Local, LocalWriteOptions } from "../../../src/index.js";
import type { Release } from "../../support/release.js";
import { type App, CARDS, type Cards } from "./cards.js";

const bundle = new URL("../../../testdata/bundle-c9607f31.min.js", import.meta.url);
const release = (await import(bundle.href)) as Release;

type Write = readonly [key: string, value: never, options: LocalWriteOptions];

export function releasedCards(local: Local, { options }: App): Cards {
  const foundation = foundationOf(local);
  const converted = ([key, value, own]: Write) =>
    [key, value === release.remove ? remove : value, own] as const;
  const client = {
    page: foundation.page.bind(foundation),
    updateMany: (writes: readonly Write[]) => local.updateMany(writes.map(converted)),
  };
  return release.collection(client as unknown as Local, CARDS, options);
}
