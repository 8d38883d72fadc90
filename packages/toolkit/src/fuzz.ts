/**
 * Fuzzes a parser in a test: it may throw only its own errors, and its cost per byte may not grow
 * with the input.
 *
 * @example
 * await fuzz(parseJson, { samples: ['{"a":"b\\"c"}'], fragments: ['"f{n}":1,'], errors: [HttpError] });
 */
import { createHash } from "node:crypto";

/** May return a promise. A parser of bytes takes them from `Buffer.from(input, "latin1")`. */
type Parse = (input: string) => unknown;

export interface FuzzOptions {
  /** Short valid inputs. They are cut off, changed, and pumped: a part of them is repeated. */
  readonly samples: readonly string[];
  /** Further text to insert and to pump. In a pump, `{n}` is the number of the repetition. */
  readonly fragments?: readonly string[];
  /** The errors that the parser may throw. */
  readonly errors?: readonly (abstract new (...parameters: never[]) => Error)[];
  /** How many pumps, and how many changed samples. Default: 300. */
  readonly rounds?: number;
}

/** The input `before + repeated + repeated + … + after`. */
export interface Pump {
  readonly before: string;
  readonly repeated: string;
  readonly after: string;
}

const AWKWARD = [...Array.from('\0\t\n\r "\\,-.09:=[]{}%\u00ff'), "\ud800", "__proto__", "1e999"];
/**
 * Replacements for each word and number of a sample. They keep JSON valid, but change its types.
 */
const MISFITS = [
  "null",
  "[]",
  '{"toString":0}',
  '"__proto__"',
  '""',
  "-1",
  "1e999",
  "9".repeat(400),
  "[".repeat(20_000) + "]".repeat(20_000),
];
/**
 * One long input is compared with this many short ones of the same total length. A linear parser
 * takes as long for both, a quadratic one 32 times as long.
 */
const PIECES = 32;
const GROWTH_MAX = 6;
/** The lengths to try, and the CPU time below which each is too cheap to be quadratic. */
const STEPS = [
  { length: 16_384, cheapMs: 4 },
  { length: 65_536, cheapMs: 50 },
  { length: 262_144, cheapMs: 600 },
];
/** A parser that takes this long has failed, so no longer input is tried. */
const CERTAIN_MS = 1_500;

/** `VC_TEST_SEED` repeats a run. @throws Error with the input and the seed */
export async function fuzz(parse: Parse, options: FuzzOptions): Promise<void> {
  const { samples, fragments = [], errors = [], rounds = 300 } = options;
  const seed = process.env["VC_TEST_SEED"] ?? String(Math.floor(Math.random() * 2 ** 31));
  let draws = 0;
  const below = (end: number): number =>
    createHash("sha1").update(`${seed} ${draws++}`).digest().readUInt32BE() % end;
  const pick = (texts: readonly string[]): string => texts[below(texts.length)] ?? "";
  const guarded = async (input: string): Promise<void> => {
    try {
      await parse(input);
    } catch (error) {
      if (errors.some((type) => error instanceof type)) return;
      const shown = `${JSON.stringify(input.slice(0, 300))}, length ${input.length}`;
      throw new Error(`${String(error)} for ${shown} (VC_TEST_SEED=${seed})`, { cause: error });
    }
  };

  const pumps: Pump[] = [];
  for (const sample of samples) {
    await parse(sample);
    for (const { 0: word, index } of sample.matchAll(/"[^"]{0,80}"|\w+/g)) {
      const before = sample.slice(0, index);
      const after = sample.slice(index + word.length);
      for (const misfit of MISFITS) await guarded(before + misfit + after);
    }
    for (let at = 0; at <= sample.length; at += 1) {
      const before = sample.slice(0, at);
      const after = sample.slice(at);
      await guarded(before);
      const parts = [1, 2, 3 + below(10)].map((length) => after.slice(0, length));
      for (const repeated of new Set([...parts, ...fragments, pick(AWKWARD)])) {
        if (repeated === "") continue;
        pumps.push({ before, repeated, after }, { before, repeated, after: "" });
      }
    }
  }
  for (let round = 0; round < rounds; round += 1) {
    let input = pick(samples);
    for (let changes = 1 + below(3); changes > 0; changes -= 1) {
      const at = below(input.length + 1);
      const inserted = pick([pick(AWKWARD), pick(fragments), String.fromCharCode(below(256))]);
      input = input.slice(0, at) + inserted + input.slice(at + below(3));
    }
    await guarded(input);
    const [pump] = pumps.length === 0 ? [] : pumps.splice(below(pumps.length), 1);
    if (pump !== undefined && !(await isLinear(guarded, pump))) {
      throw new Error(`The cost per byte grows for ${JSON.stringify(pump)} (VC_TEST_SEED=${seed})`);
    }
  }
}

/**
 * Whether the cost per byte stays the same for long inputs. Compares CPU times with each other, so
 * neither load nor a slow machine matters.
 *
 * @param lengthMin for a slow parser, whose linear part would hide a quadratic one in shorter
 *   inputs
 */
export async function isLinear(parse: Parse, pump: Pump, lengthMin = 0): Promise<boolean> {
  for (const { length, cheapMs } of STEPS) {
    if (length < lengthMin && length !== STEPS.at(-1)?.length) continue;
    const long = await cpuMs(parse, pumped(pump, length), 1);
    if (long < cheapMs) return true;
    if (long < GROWTH_MAX * (await cpuMs(parse, pumped(pump, length / PIECES), PIECES)))
      return true;
    if (long > CERTAIN_MS) break;
  }
  return false;
}

function pumped({ before, repeated, after }: Pump, length: number): string {
  const times = Math.ceil(length / repeated.length);
  const middle = repeated.includes("{n}")
    ? Array.from({ length: times }, (_, n) => repeated.replaceAll("{n}", String(n + 1))).join("")
    : repeated.repeat(times);
  return before + middle + after;
}

async function cpuMs(parse: Parse, input: string, times: number): Promise<number> {
  const start = process.cpuUsage();
  for (let time = 0; time < times; time += 1) await parse(input);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1_000;
}
