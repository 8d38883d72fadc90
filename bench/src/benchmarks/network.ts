import type { Benchmark } from "../benchmark.js";
import { withChromium } from "../browser/chromium.js";
import { inRounds } from "../browser/rounds.js";
import { wantedCases } from "../command-line.js";
import { cardsOf } from "../network/cards.js";
import * as cases from "../network/cases.js";
import { BITS_PER_SECOND, ROUND_TRIP_MS } from "../network/remote-tab.js";
import { Stage } from "../network/stage.js";
import { ratio } from "../results/ratio.js";
import { type Cell, figure } from "../results/table.js";
import { medianOf, type Rounds } from "../statistics.js";
import { packageVersion } from "../systems/system.js";

const ROUNDS = 5;

/** Prepares a case for each side that takes part in it. vclock comes first. */
type Prepare = (stage: Stage, sizes: cases.Sizes) => Promise<cases.Measure[]>;

const CASES: Readonly<Record<string, Prepare>> = {
  "first-sync": onAllSides(cases.firstSync),
  typing: onAllSides(cases.typing),
  reopen: afterRestart(1),
  "reopen-large": afterRestart(10),
  files: alone(cases.files),
  offline: alone(cases.offline),
  echo: alone(cases.echo),
  inserts: alone(cases.inserts),
};

export const network: Benchmark = {
  name: "network",
  title: "An app on a real network",
  method: `Two devices, each a Chromium with IndexedDB on disk, and each behind a link with a round trip of ${ROUND_TRIP_MS} ms and ${BITS_PER_SECOND / 1e6} Mbit/s each way. The link loses no packets, and has neither TLS nor TCP's slow start. One server keeps its data in memory, except for the rows with a restart. Users have the limits of [the setup for one VM](../docs/operate/one-vm.md), and work in a space whose owner has a UUID. A ratio is vclock's figure divided by the other's, so **below 1, vclock is faster** or smaller.

- **The first sync** starts in a reloaded page, and ends when all records are in IndexedDB and in an array. A record has an id and six fields. The first sync, reopening and the offline changes include connecting.
- **Yjs** has the records as nested maps, with y-indexeddb and y-websocket. Its server does not compress by default; the second one has \`permessage-deflate\`.
- **Typing** adds a character to a Yjs text every 70 ms. Pictures, files and values are random bytes.
- **Another user** updates a key in another space about 25 times per second, with the SDK and without the slow link.
- **Round trips** are counted by reopening again over a link whose round trip takes one second longer. Each extra second is one round trip.`,
  run: (run) =>
    withChromium(run.workspace, async (launch) => {
      const { settings, progress } = run;
      const sizes = settings.quick ? cases.QUICK : cases.FULL;
      const wanted = wantedCases(settings, CASES);
      const stage = new Stage(run, [await launch(), await launch()]);
      try {
        await stage.start();
        const rows: Cell[][] = [];
        for (const [name, prepare] of wanted) {
          progress(`preparing ${name}`);
          const sides = (await prepare(stage, sizes)).map((measure, at) => ({
            title: `${name}, ${stage.sides[at]?.title}`,
            measure,
          }));
          const measured = await inRounds(run, sides, ROUNDS, (side, round) =>
            side.measure(`${name}-${round}`),
          );
          rows.push(...rowsOf(measured, stage.sides.length));
        }
        const jsonKB = figure(JSON.stringify(cardsOf(sizes.cards)).length / 1_000);
        const versions = ["yjs", "y-websocket"].map((name) => `${name} ${packageVersion(name)}`);
        return {
          head: [
            "measure",
            "vclock",
            ...stage.sides.slice(1).flatMap(({ title }) => [title, `ratio to ${title}`]),
          ],
          rows,
          notes: [`The records have ${jsonKB} KB as JSON.`, versions.join(", ")],
        };
      } finally {
        await stage.close();
      }
    }),
};

function onAllSides(prepare: typeof cases.firstSync): Prepare {
  return async ({ sides }, sizes) => {
    const measures = [];
    for (const side of sides) measures.push(await prepare(side, sizes));
    return measures;
  };
}

function alone(prepare: typeof cases.firstSync): Prepare {
  return ({ sides }, sizes) => Promise.all(sides.slice(0, 1).map((side) => prepare(side, sizes)));
}

function afterRestart(factor: number): Prepare {
  return async (stage, sizes) => {
    const { server, reader } = await stage.vclock({});
    return [await cases.reopen(server, reader, factor * sizes.cards)];
  };
}

function rowsOf(measured: readonly Record<string, number>[][], sides: number): Cell[][] {
  const rowOf = (title: string): Cell[] => {
    const of = (side: number): Rounds => measured[side]?.map((figures) => figures[title]) ?? [];
    const others = Array.from({ length: sides - 1 }, (_, at) => of(at + 1));
    const compared = others.flatMap((theirs) => [medianOf(theirs), ratio(of(0), theirs)]);
    return [title, medianOf(of(0)), ...compared];
  };
  return Object.keys(measured[0]?.[0] ?? {}).map(rowOf);
}
