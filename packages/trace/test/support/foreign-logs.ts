/**
 * Random logs of thirty hosts, in four formats, with faults at known lines.
 */

/** An event as its host logs it. Tests change it to add faults. */
export interface LoggedEvent {
  host: string;
  clock: Map<string, number>;
  text: string;
  /** Replaces the clock as JSON. */
  clockText?: string;
  /** Lines after the event that belong to no event. */
  noise?: readonly string[];
}

export type Draw = (below: number) => number;

/** Random numbers from a seed. */
export function drawer(seed: number): Draw {
  let state = Math.imul(seed, 2_654_435_761) >>> 0;
  return (below) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    // The low bits of such numbers repeat soon.
    return (state >>> 12) % below;
  };
}

/** Hosts that send each other messages, which arrive late and in any order. */
export function logged(draw: Draw, hosts: number, events: number): LoggedEvent[] {
  const names = Array.from({ length: hosts }, (_, i) => `node-${i + 1}`);
  const clocks = names.map(() => new Map<string, number>());
  const inboxes: Map<string, number>[][] = names.map(() => []);
  const log: LoggedEvent[] = [];
  for (let i = 0; i < events; i++) {
    const at = draw(hosts);
    const host = names[at] as string;
    const clock = clocks[at] as Map<string, number>;
    const inbox = inboxes[at] as Map<string, number>[];
    clock.set(host, (clock.get(host) ?? 0) + 1);
    let text = `works on ${i}`;
    if (inbox.length > 0 && draw(5) < 3) {
      const [message] = inbox.splice(draw(inbox.length), 1);
      for (const [name, count] of message ?? []) {
        clock.set(name, Math.max(count, clock.get(name) ?? 0));
      }
      text = `receives ${i}`;
    } else if (draw(5) < 3) {
      const to = draw(hosts);
      if (to !== at) inboxes[to]?.push(new Map(clock));
      text = `sends ${i} to ${names[to]}`;
    }
    log.push({ host, clock: new Map(clock), text });
  }
  return log;
}

export const LOG_FORMATS = ["shiviz", "govector", "jsonl", "header"] as const;
export type LogFormat = (typeof LOG_FORMATS)[number];

export interface WrittenLog {
  readonly text: string;
  /** The line in which an event begins. */
  lineOf(event: LoggedEvent): number;
}

/**
 * Writes a log. The format `header` has one line an event, and its regular expression in the
 * header.
 */
export function writeLog(
  events: readonly LoggedEvent[],
  format: LogFormat,
  isWindows: boolean,
): WrittenLog {
  const lines: string[] = [];
  const starts = new Map<LoggedEvent, number>();
  if (format === "header") {
    lines.push(
      String.raw`^\[(?<date>\d+)\] (?<level>INFO|WARN) (?<host>\S+) (?<clock>\{.*?\}) (?<event>.*)$`,
    );
    lines.push("");
  }
  for (const [i, event] of events.entries()) {
    const { host, text } = event;
    const clock = event.clockText ?? JSON.stringify(Object.fromEntries(event.clock));
    starts.set(event, lines.length + 1);
    if (format === "shiviz") lines.push(text, `${host} ${clock}`);
    else if (format === "govector") lines.push(`${host} ${clock}`, `INFO ${text}`);
    else if (format === "header") lines.push(`[${i}] INFO ${host} ${clock} ${text}`);
    else
      lines.push(
        `{"host":${JSON.stringify(host)},"clock":${clock},"event":${JSON.stringify(text)}}`,
      );
    lines.push(...(event.noise ?? []));
  }
  const end = isWindows ? "\r\n" : "\n";
  return {
    text: `${isWindows ? "\uFEFF" : ""}${lines.join(end)}${isWindows ? "" : end}`,
    lineOf: (event) => starts.get(event) ?? 0,
  };
}
