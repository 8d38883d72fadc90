/** One level of the tree of keys, kept up to date. */
import { useEffect, useRef, useState } from "preact/hooks";
import { readLevel } from "../../api/client.js";
import { useCluster } from "../../api/live.js";
import type { Branch, KeyEntry } from "../../api/types.js";
import { pulseOf } from "../../cluster/model.js";
import { useAnswer } from "../../ui/answer.js";
import { messageOf } from "../../ui/task.js";
import { countKeys, isCountable, type Row, rowsOf, SEPARATORS } from "./tree.js";

/** How many rows are added at once. */
const ROWS = 200;
/** The most that a server lists at once. */
const LIMIT = 1_000;

interface Found {
  /** What was asked for. */
  readonly question: string;
  readonly rows: readonly Row[];
  /** How many keys the level has, with all levels within it, if they are counted. */
  readonly total: number | undefined;
  readonly isWhole: boolean;
  readonly error?: string;
}

const NOTHING = { rows: [], total: 0, isWhole: true };

export interface Level {
  /**
   * `undefined` until the first answer. Then always the last answer, while the next one is on its
   * way.
   */
  readonly found: Found | undefined;
  /** Whether the rows are those of the last question. */
  readonly isSettled: boolean;
  readonly showMore: () => void;
}

export function useLevel(prefix: string, conflicts: boolean): Level {
  const place = JSON.stringify([prefix, conflicts]);
  const [shown, setShown] = useState({ place, rows: ROWS });
  const limit = shown.place === place ? shown.rows : ROWS;
  const question = JSON.stringify([place, limit]);
  const last = useRef<Found>(undefined);
  const tookMs = useRef(0);
  const cluster = useCluster();
  const skim = !conflicts && !isCountable(cluster);
  const pulse = usePaced(pulseOf(cluster), tookMs);
  const [found] = useAnswer<Found>({
    pulse: `${question} ${pulse}`,
    ask: async () => {
      const start = performance.now();
      try {
        last.current = { question, ...(await read({ prefix, conflicts, skim }, limit)) };
      } catch (error) {
        return { ...(last.current ?? NOTHING), question, error: messageOf(error) };
      }
      tookMs.current = performance.now() - start;
      return last.current;
    },
    isWhole: ({ error }) => error === undefined,
  });
  return {
    found,
    isSettled: found?.question === question,
    showMore: () => setShown({ place, rows: limit + ROWS }),
  };
}

async function read(
  query: { readonly prefix: string; readonly conflicts: boolean; readonly skim: boolean },
  rowsMax: number,
): Promise<Pick<Found, "rows" | "total" | "isWhole">> {
  const keys: KeyEntry[] = [];
  const branches: Branch[] = [];
  for (let after: string | undefined; ;) {
    const limit = Math.min(rowsMax - keys.length - branches.length, LIMIT);
    const page = await readLevel({ ...query, delimiters: SEPARATORS, after, limit });
    keys.push(...page.keys);
    branches.push(...page.branches);
    const isWhole = page.after === null;
    if (isWhole || keys.length + branches.length >= rowsMax) {
      const rows = rowsOf({ keys, branches });
      return { rows, total: isWhole ? countKeys(rows) : page.total?.keys, isWhole };
    }
    after = page.after;
  }
}

/**
 * After a listing, wait this many times as long as it took, so that large listings do not load the
 * server.
 */
const REST = 9;

/** Follows a value that changes again and again, at the pace at which the server can answer. */
function usePaced(value: string, tookMs: { readonly current: number }): string {
  const [paced, setPaced] = useState(value);
  const latest = useRef(value);
  latest.current = value;
  const isBehind = value !== paced;
  useEffect(() => {
    if (!isBehind) return undefined;
    const timer = setTimeout(() => setPaced(latest.current), REST * tookMs.current);
    return () => clearTimeout(timer);
  }, [isBehind]);
  return paced;
}
