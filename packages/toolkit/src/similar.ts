/** "Did you mean …?" */

/**
 * The candidate that was most likely meant: one that the word begins, or one that differs by few
 * typing errors.
 *
 * @example
 * closest("udpate", ["read", "update"]) //=> "update"
 */
export function closest(word: string, candidates: readonly string[]): string | undefined {
  const completed = candidates.filter((candidate) => candidate.startsWith(word));
  if (word.length > 1 && completed.length === 1) return completed[0];
  let best: string | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const candidate of candidates) {
    const errors = distance(word, candidate);
    const errorsMax = Math.max(1, Math.ceil(candidate.length / 3));
    if (errors <= errorsMax && errors < least) {
      best = candidate;
      least = errors;
    }
  }
  return best;
}

/**
 * Characters to insert, delete, replace or swap with their neighbour (Damerau 1964). O(|a| · |b|)
 */
export function distance(a: string, b: string): number {
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, column) => column)];
  const cell = (row: number, column: number): number => rows[row]?.[column] ?? 0;
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j += 1) {
      const replaced = cell(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swapped = isSwapped ? cell(i - 2, j - 2) + 1 : replaced;
      row.push(Math.min(cell(i - 1, j) + 1, cell(i, j - 1) + 1, replaced, swapped));
    }
  }
  return cell(a.length, b.length);
}
