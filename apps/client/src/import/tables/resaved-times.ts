/** Recognises a day or a time that a spreadsheet has saved in its own format. */

const DAY = /^\d{1,4}(?:[-/., ]{1,3}\d{1,4}){1,2}$/;
/** `9:05`, `9:05:30.5 pm` or `9 pm`. */
const TIME = /(?:^|[ t])(\d\d?)(?=:| ?[ap]m)(?::(\d\d?))?(?::(\d\d?(?:\.\d+)?))?(?: ?([ap])m)?$/;
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /;
/** A spreadsheet knows the names of months in the language of its user. */
const LANGUAGES = ["en", "de", "es", "fr", "it", "nl", "pt"];
let monthNames: readonly string[] | undefined;

/** Such as `2031-01-02` and `1/2/31`, or `1-2` and `2-Jan`. */
export function isSameTime(stored: string, cell: string): boolean {
  const before = timeOf(stored);
  const after = timeOf(cell);
  if (before === undefined || after === undefined || before.minute !== after.minute) return false;
  const isReformatted = shapeOf(stored) !== shapeOf(cell);
  if (before.second !== after.second && !(isReformatted && after.second === 0)) return false;
  // A spreadsheet ends a date with two digits or a month. 1.02.3 is rather a version.
  if (after.day.length === 3 && /[-/.]\d$/.test(cell)) return false;
  const hasCentury = after.day.some(isYear);
  const day = before.day.map((number) => (hasCentury || !isYear(number) ? number : number % 100));
  if (day.length === 2 && after.day.length === 3) {
    if (cell.startsWith(stored)) return false;
    // A month gets its first day, and a day without a year gets the current one.
    if (before.day.some(isYear)) return sorted([...day, 1]) === sorted(after.day);
    return sorted(day) === sorted(after.day.slice(0, 2));
  }
  if (isReformatted) return sorted(day) === sorted(after.day);
  return day.join() === after.day.join() && day.length !== 2;
}

interface Time {
  /** The numbers of the day in the order of the text. */
  readonly day: readonly number[];
  /** Since midnight. */
  readonly minute: number;
  readonly second: number;
}

function timeOf(text: string): Time | undefined {
  const lower = text.trim().toLowerCase();
  const [time, hours = 0, minutes = 0, seconds = 0, half] = TIME.exec(lower) ?? [];
  const day = lower
    .replace(TIME, "")
    .replace(WEEKDAY, "")
    .replace(/\p{L}{3,}/u, monthOf)
    .trim();
  // A number such as 1.10 is no day.
  if (day === "" ? time === undefined : !DAY.test(day) || /^\d+\.\d+$/.test(day)) return undefined;
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === "p" ? 12 : 0);
  return {
    day: (day.match(/\d+/g) ?? []).map(Number),
    minute: 60 * hour + Number(minutes),
    second: Number(seconds),
  };
}

const isYear = (number: number): boolean => number >= 1_000;
const shapeOf = (text: string): string => text.replaceAll(/\d+/g, "9");
const sorted = (numbers: readonly number[]): string => numbers.toSorted((a, b) => a - b).join();

/** The number of the month whose name starts with the word, or else the word. */
function monthOf(word: string): string {
  monthNames ??= LANGUAGES.flatMap((language) => {
    const names = new Intl.DateTimeFormat(language, { month: "long" });
    return Array.from({ length: 12 }, (_, at) => names.format(new Date(2000, at)).toLowerCase());
  });
  const at = monthNames.findIndex((name) => name.startsWith(word));
  return at < 0 ? word : ` ${(at % 12) + 1} `;
}
