/** Server-sent events, read with `fetch`: an `EventSource` cannot send the header with the token. */

export interface ServerEvent {
  /** `message` if the server gives it no name. */
  readonly event: string;
  readonly data: string;
}

/** Cuts a stream of server-sent events into events. A piece may end anywhere. */
export class EventCutter {
  #rest = "";

  /** Takes the next piece. @returns the events that are complete with it */
  take(piece: string): ServerEvent[] {
    // Only the new part can have the end of an event.
    const from = Math.max(0, this.#rest.length - 1);
    this.#rest += piece;
    const events: ServerEvent[] = [];
    let start = 0;
    for (let end = this.#rest.indexOf("\n\n", from); end >= 0;) {
      const event = eventOf(this.#rest.slice(start, end));
      if (event !== undefined) events.push(event);
      start = end + 2;
      end = this.#rest.indexOf("\n\n", start);
    }
    this.#rest = this.#rest.slice(start);
    return events;
  }
}

function eventOf(text: string): ServerEvent | undefined {
  let event = "message";
  const data: string[] = [];
  for (const line of text.split("\n")) {
    if (line.startsWith("event: ")) event = line.slice(7);
    else if (line.startsWith("data: ")) data.push(line.slice(6));
  }
  return data.length === 0 ? undefined : { event, data: data.join("\n") };
}
