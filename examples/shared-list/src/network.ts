/**
 * FOR DEMOS ONLY: cuts this window's WebSockets, because all windows of a browser share its
 * network.
 */
let cut = new AbortController();

globalThis.WebSocket = class extends WebSocket {
  constructor(url: string | URL, protocols?: string | string[]) {
    super(url, protocols);
    if (cut.signal.aborted) this.close();
    else cut.signal.addEventListener("abort", () => this.close());
  }
};

export function setOffline(isOffline: boolean): void {
  if (isOffline) return cut.abort();
  cut = new AbortController();
  dispatchEvent(new Event("online"));
}
