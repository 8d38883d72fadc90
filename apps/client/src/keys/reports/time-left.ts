/** Units from the longest, in milliseconds. */
const UNITS = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", 1_000],
] as const;

/** `"3 d 4 h"`, `"2 h 5 min"`, `"30 min"`, `"29 s"`, and `"less than a second"`. */
export function timeLeft(ms: number): string {
  const at = UNITS.findIndex(([, unitMs]) => ms >= unitMs);
  if (at === -1) return "less than a second";
  let restMs = ms;
  const parts = UNITS.slice(at, at + 2).map(([unit, unitMs]) => {
    const number = Math.floor(restMs / unitMs);
    restMs -= number * unitMs;
    return number === 0 ? "" : `${number} ${unit}`;
  });
  return parts.join(" ").trim();
}
