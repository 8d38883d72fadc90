/** Times as a reader sees them: by the browser's time zone, with the date if it is not today's. */
const TIME = new Intl.DateTimeFormat("en", { timeStyle: "medium", hourCycle: "h23" });
const DATE = new Intl.DateTimeFormat("en", { day: "numeric", month: "short" });

export function timeText(atMs: number): string {
  const time = TIME.format(atMs);
  const date = DATE.format(atMs);
  return date === DATE.format(Date.now()) ? time : `${date}, ${time}`;
}

const UNITS = [
  ["day", 86_400],
  ["hour", 3_600],
  ["minute", 60],
] as const;

/** How long it is until a time, such as `in 29 minutes`; `now` if it has passed. */
export function untilText(atMs: number, style: Intl.RelativeTimeFormatStyle = "long"): string {
  const seconds = Math.max(0, Math.floor((atMs - Date.now()) / 1_000));
  const [unit, size] = UNITS.find(([, size]) => seconds >= 2 * size) ?? ["second", 1];
  const format = new Intl.RelativeTimeFormat("en", { numeric: "auto", style });
  return format.format(Math.floor(seconds / size), unit);
}
