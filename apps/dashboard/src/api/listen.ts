/**
 * Brings the server's news to this tab: through the worker that all tabs share, or through a
 * connection of the tab's own.
 *
 * The tab connects by itself if the browser has no such worker, or if only the worker cannot
 * connect: a certificate that the user accepted in spite of the browser's warning counts for tabs,
 * not for workers.
 */
import { type News, NewsHub, type TabMessage } from "./news.js";

const ANSWER_MS = 5_000;

/** Whether the worker has turned out to be unable to connect, although the tab can. */
let isTabBetter = false;

/** @param token of the user whose news it is @returns what ends it */
export function listen(token: string | undefined, hear: (news: News) => void): () => void {
  let leave = () => {};
  const take = (port: MessagePort, hear: (news: News) => void) => {
    const heard = ({ data }: MessageEvent<News>) => hear(data);
    port.addEventListener("message", heard);
    port.start();
    port.postMessage({ token } satisfies TabMessage);
    leave = () => {
      port.removeEventListener("message", heard);
      globalThis.removeEventListener("pagehide", leave);
      port.postMessage("goodbye" satisfies TabMessage);
    };
    globalThis.addEventListener("pagehide", leave);
  };
  const listenAlone = () => {
    leave();
    const { port1, port2 } = new MessageChannel();
    take(port1, hear);
    new NewsHub().join(port2);
  };
  /** While the worker cannot connect: whether the tab has reached the server meanwhile. */
  let outage: { isTabConnected: boolean } | undefined;
  const hearWorker = (news: News) => {
    hear(news);
    if (news.type !== "unreachable") outage = undefined;
    // The worker has tried again since the tab succeeded.
    else if (outage?.isTabConnected === true) {
      isTabBetter = true;
      listenAlone();
    } else {
      const present = (outage ??= { isTabConnected: false });
      void isAnswering().then((isIt) => (present.isTabConnected ||= isIt));
    }
  };
  if (isTabBetter) {
    listenAlone();
    return () => leave();
  }
  try {
    const worker = new SharedWorker(new URL("./news-worker.ts", import.meta.url), {
      type: "module",
    });
    worker.addEventListener("error", listenAlone, { once: true });
    take(worker.port, hearWorker);
  } catch {
    listenAlone();
  }
  return () => leave();
}

/** Whether this tab can reach the server. */
async function isAnswering(): Promise<boolean> {
  try {
    await fetch("/healthz", { cache: "no-store", signal: AbortSignal.timeout(ANSWER_MS) });
    return true;
  } catch {
    return false;
  }
}
