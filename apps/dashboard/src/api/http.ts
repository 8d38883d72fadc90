/** What requests of the page and of its worker have in common. */

/** The header for a token. It is never sent in an address or a cookie. */
export function bearer(token: string | undefined): Readonly<Record<string, string>> {
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}

/** The body of a response, piece by piece. Rejects if it breaks off. */
export async function* readText(response: Response): AsyncGenerator<string, void> {
  const reader = response.body?.getReader();
  const decoder = new TextDecoder();
  for (;;) {
    const read = await reader?.read();
    if (read === undefined || read.done) return;
    yield decoder.decode(read.value, { stream: true });
  }
}
