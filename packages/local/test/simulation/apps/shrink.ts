/** Shortens a run that fails, so that a person can read its story. */
import { simulateApps, STEPS_MAX } from "./run.js";

/** @returns the story of the fewest steps with which the same check fails, and that failure */
export async function shortestStory(seed: number): Promise<string[]> {
  let shortest = await storyOf(seed, new Set());
  const { check } = shortest;
  if (check === undefined) return shortest.story;
  const without = new Set<number>();
  for (let before = -1; without.size > before;) {
    before = without.size;
    for (let step = STEPS_MAX - 1; step >= 0; step--) {
      if (without.has(step)) continue;
      const shorter = await storyOf(seed, new Set([...without, step]));
      if (shorter.check !== check) continue;
      without.add(step);
      shortest = shorter;
    }
  }
  return shortest.story;
}

async function storyOf(
  seed: number,
  without: ReadonlySet<number>,
): Promise<{ story: string[]; check?: string | undefined }> {
  const story: string[] = [];
  try {
    await simulateApps(seed, { story, without });
    return { story };
  } catch (error) {
    return { story: [...story, String(error)], check: (error as Error).message.split(":")[0] };
  }
}
