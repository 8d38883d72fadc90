/** HTTP helpers that the page and its shared worker both use. */

/** The header for a token. It is never sent in an address or a cookie. */
export function bearer(token: string | undefined): Readonly<Record<string, string>> {
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}

/** The complete lines of a response, as they arrive. Rejects if it breaks off. */
export async function* linesOf(response: Response): AsyncGenerator<string, void> {
  const reader = response.body?.getReader();
  const decoder = new TextDecoder();
  let rest = "";
  for (;;) {
    const read = await reader?.read();
    if (read === undefined || read.done) return;
    const [first, ...others] = decoder.decode(read.value, { stream: true }).split("\n");
    const lines = [`${rest}${first}`, ...others];
    rest = lines.pop() ?? "";
    yield* lines;
  }
}

/**
 * Server-sent events. An `EventSource` could read them, but cannot send the header with the token.
 */
export async function* eventsOf(
  response: Response,
): AsyncGenerator<{ event: string; data: string }, void> {
  let event = "message";
  let data: string[] = [];
  for await (const line of linesOf(response)) {
    if (line.startsWith("event: ")) event = line.slice(7);
    else if (line.startsWith("data: ")) data.push(line.slice(6));
    else if (line === "") {
      if (data.length > 0) yield { event, data: data.join("\n") };
      event = "message";
      data = [];
    }
  }
}
