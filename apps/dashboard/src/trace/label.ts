/** What stands beside an event: as much of its text as fits, and its time if there is room. */
import { showControls, type TraceEvent } from "@vclock/trace";
import { truncateEnd, truncateMiddle } from "../ui/short-names.js";

/** A key is not shortened further to make room for what follows it. */
const KEY_MIN = 12;
/** With less room for the text, the time is left out. */
const TIMED_MIN = 20;

export interface Label {
  readonly text: string;
  readonly time: string;
}

/** @param names short names of the hosts @param lengthMax how many characters fit */
export function labelOf(
  event: Pick<TraceEvent, "text" | "fields">,
  time: string,
  names: ReadonlyMap<string, string>,
  lengthMax: number,
): Label {
  const text = showControls(event.text);
  const room = lengthMax - time.length - 1;
  if (text.length <= lengthMax) return { text, time: text.length <= room ? time : "" };
  const isTimed = time !== "" && room >= TIMED_MIN;
  return {
    text: shorten(text, showControls(event.fields["key"] ?? ""), names, isTimed ? room : lengthMax),
    time: isTimed ? time : "",
  };
}

/** Events of different keys stay different, if that is possible. */
function shorten(
  whole: string,
  key: string,
  names: ReadonlyMap<string, string>,
  lengthMax: number,
): string {
  // Without its end, this would read like a new conflict.
  let text = whole.replace(/^conflict on (.*) resolved$/s, "resolved $1");
  for (const [name, short] of names) if (name !== short) text = text.replaceAll(name, short);
  if (text.length <= lengthMax) return text;
  if (key === "" || !text.includes(key)) return truncateMiddle(text, lengthMax);
  const keyMax = Math.max(KEY_MIN, key.length - Math.max(0, text.length - lengthMax));
  return truncateEnd(
    text.replace(key, () => truncateMiddle(key, keyMax)),
    lengthMax,
  );
}
