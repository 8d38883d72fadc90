// Decides which packages a quick run leaves out, and which tests of a long run overlap. Turbo would
// start the largest packages last, because they depend on the others, and the cores would idle
// while their tests wait for timers.

/** No data depends on these tools and examples, so only a long run tests them. */
export const LONG_ONLY = ["apps/driver", "bench", "examples/*", "packages/trace"];

/**
 * The packages whose tests spend much of their time waiting, the longest first, and how many files
 * of each run at once. Any other package runs one at a time. The numbers are chosen for two cores.
 */
const WAITING = new Map([
  ["packages/local", 2],
  ["apps/client", 2],
  ["apps/server", 2],
  ["packages/nats", 2],
  ["apps/driver", 2],
  ["examples/shared-list", 2],
  ["packages/sdk", 2],
]);

/**
 * Tests three packages at a time: two that wait, and one that computes meanwhile. When one kind is
 * used up, its lanes take the other.
 *
 * @param {string[]} dirs the folders of the packages
 * @param {(dir: string, workers: number) => Promise<unknown>} test
 */
export async function overlap(dirs, test) {
  const waiting = [...WAITING.keys()].filter((dir) => dirs.includes(dir));
  // The libraries come last, because they never wait, and so keep the cores busy to the end.
  const computing = dirs.filter((dir) => !WAITING.has(dir));
  computing.sort((a, b) => Number(a.startsWith("packages/")) - Number(b.startsWith("packages/")));
  const lane = async (preferred, others) => {
    while (preferred.length + others.length > 0) {
      const dir = preferred.shift() ?? others.shift();
      await test(dir, WAITING.get(dir) ?? 1);
    }
  };
  await Promise.all([lane(waiting, computing), lane(waiting, computing), lane(computing, waiting)]);
}
