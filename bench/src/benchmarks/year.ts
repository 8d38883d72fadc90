import type { Benchmark } from "../benchmark.js";
import { withChromium } from "../browser/chromium.js";
import { LONG_TASK_MS } from "../browser/tab.js";
import { wantedCases } from "../command-line.js";
import { BITS_PER_SECOND, ROUND_TRIP_MS } from "../network/remote-tab.js";
import { type Cell, figure } from "../results/table.js";
import { isWanted } from "../systems/start.js";
import { packageVersion } from "../systems/system.js";
import { arrival, firstSync, reload } from "../year/downloads.js";
import { manySpaces, OPENED } from "../year/many-spaces.js";
import { FINDINGS_PER_INSPECTION, FULL, QUICK, ROOMS } from "../year/projects.js";
import { edits, LISTS, queries } from "../year/queries.js";
import { type Case, Scene } from "../year/scene.js";

const CASES: Readonly<Record<string, Case>> = {
  queries,
  edits,
  "first-sync": firstSync,
  arrival,
  reload,
  spaces: manySpaces,
};

export const year: Benchmark = {
  name: "year",
  title: "An app with a year of data",
  method: `The account of an inspection app: ${figure(FULL.records)} findings and comments in ${FULL.spaces} spaces, checked by Zod. A finding has an id and six fields, and a comment has an id and two. The largest collection has ${figure(FULL.large)} findings, and the space that the user has open has ${FULL.open} records. The device is a Chromium with IndexedDB on disk, behind a link with a round trip of ${ROUND_TRIP_MS} ms and ${BITS_PER_SECOND / 1e6} Mbit/s. The page has no UI framework, and the server keeps its data in memory. A ratio is vclock's figure divided by the other figure of its row, so **below 1, vclock is faster**.

- **CPU ms** is the CPU time of the page's main thread, as Chromium reports it. **The longest task** is the longest of any round. Chromium reports only tasks of ${LONG_TASK_MS} ms or more.
- **Queries** read the largest collection into an array. A search finds ${FULL.large / ROOMS} titles that contain a string, and a record has ${FINDINGS_PER_INSPECTION} children. Dexie has the same records, an index for each query, and \`filter\` for the search. It neither syncs nor checks a schema.
- **The first query** is a search in a reloaded page, once the copy is open. Dexie reads the same collection with \`toArray\`.
- **An edit** changes one field of a finding that ${LISTS} live queries of the largest collection show. Half of them are sorted. In the account of ${figure(FULL.few)} records, that collection has ${FULL.few - FULL.open}.
- **A new device** opens an empty copy, and subscribes to the findings and comments of the open space as soon as the user's list has that space. The first sync ends when all spaces are current.
- **Another user's edit** is made in the open space, just after the largest space has begun to download.
- **The reload** comes when the link has carried half of the bytes of a first sync. At best, the other half is left.
- **With ${figure(FULL.manySpaces)} spaces,** the device syncs only the ${OPENED} that it has opened. The other user has only these. **Start** begins in a reloaded page, and ends when it shows the open space. **Memory** is the growth of the JavaScript heap and of array buffers, after a sync and a garbage collection.`,
  run: (run) =>
    withChromium(run.workspace, async (launch) => {
      const { settings } = run;
      const wanted = wantedCases(settings, CASES);
      const scene = await Scene.start(run, settings.quick ? QUICK : FULL, await launch());
      try {
        const rows: Cell[][] = [];
        for (const [name, measure] of wanted) {
          run.progress(`preparing ${name}`);
          rows.push(...(await measure(scene)));
        }
        return {
          head: ["measure", "compared with", "ratio", "vclock", "the other"],
          labels: 2,
          rows,
          notes: isWanted(settings, "dexie") ? [`dexie ${packageVersion("dexie")}`] : [],
        };
      } finally {
        await scene.close();
      }
    }),
};
