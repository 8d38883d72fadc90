/** What the benchmark `network` does with Yjs. Times are in milliseconds. */
import { Map as YMap } from "yjs";
import type { Seat } from "../src/network/board-server.js";
import type { Card } from "../src/network/cards.js";
import { expectCount, timeOf } from "./measuring.js";
import { read, type } from "./typing.js";
import { YjsCopy } from "./yjs-copy.js";

let copy: YjsCopy;

const cardsIn = ({ doc }: YjsCopy): YMap<YMap<unknown>> => doc.getMap("cards");

export const device: object = {
  async fill({ space }: Seat, cards: readonly Card[]) {
    const [writer, witness] = [new YjsCopy("writer", space), new YjsCopy("witness", space)];
    writer.doc.transact(() => {
      for (const { id, ...fields } of cards)
        cardsIn(writer).set(id, new YMap(Object.entries(fields)));
    });
    // y-websocket does not report when its server has a write.
    const arrived = new Promise((resolve) => cardsIn(witness).observe(resolve));
    await Promise.all([writer.connect(), witness.connect(), arrived]);
    await Promise.all([writer.close(), witness.close()]);
  },
  firstSync: (name: string, { space }: Seat, count: number) =>
    timeOf(async () => {
      copy = new YjsCopy(name, space);
      await copy.connect();
      await copy.stored();
      const cards = Array.from(cardsIn(copy), ([id, fields]) => ({ id, ...fields.toJSON() }));
      expectCount(cards, count);
    }),
  async openText(name: string, { space }: Seat) {
    copy = new YjsCopy(name, space);
    await copy.connect();
  },
  type: (count: number) => type(copy.doc, count),
  read: (count: number) => read(copy.doc, count),
  close: () => copy.close(),
};
