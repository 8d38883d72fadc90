/**
 * Keeps Firefox from delaying a reconnect.
 *
 * After each failed WebSocket, Firefox holds back the next one to that URL for longer, up to a
 * minute (RFC 6455, 7.2.3). So Ann, who was offline for three minutes, would wait another minute,
 * although we pause between attempts ourselves. But Firefox compares paths letter by letter, and
 * `/v1/s%6Fcket` is another spelling of `/v1/socket` (RFC 3986, 6.2.2.2). If the last usual
 * WebSocket has failed, and the next neither opens nor fails soon, we replace it by one with such a
 * spelling: a detour. Without a failure, it is probably slow, and replacing it would lose time.
 *
 * A page's Content Security Policy treats both spellings alike. Earlier servers and some proxies do
 * not, so each attempt starts with the usual one, which works once Firefox lets it through.
 */
import type { WebSocket } from "ws";
import type { Fault, Link } from "./link.js";

/** How long the usual WebSocket may take, unless the last detour has shown a slow network. */
const PATIENCE_MS = 1_000;
/** A WebSocket that still needs a detour after this time is not held back, but slow. */
const HELD_MS_MAX = 65_000;

export interface Attempt {
  readonly socket: WebSocket;
  readonly link: Link;
}

/** The detours since the usual WebSocket has last failed. */
interface Detours {
  sinceMs?: number;
  /** How long the last one took to open or fail. */
  tookMs: number;
}

/** The URLs whose last usual WebSocket has failed. All clients of a page share the delay. */
const failed = new Map<string, Detours>();

export function isFirefox(): boolean {
  const { navigator } = globalThis as { navigator?: { readonly userAgent?: string } };
  // Other browsers only say "like Gecko".
  return navigator?.userAgent?.includes("Gecko/") === true;
}

export function linkWithDetour(url: string, open: (url: string) => Attempt): Link {
  let lose: (fault: Fault) => void;
  const lost = new Promise<Fault>((resolve) => (lose = resolve));
  let current: Link;
  let isClosed = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  /** @param ended is called when the WebSocket has opened or failed, and may start another one */
  const start = (address: string, ended?: (isOpen: boolean, tookMs: number) => void): void => {
    const startMs = performance.now();
    const { socket, link } = open(address);
    current = link;
    let isOpen = false;
    const end = (): void => {
      clearTimeout(timer);
      ended?.(isOpen, performance.now() - startMs);
    };
    socket.addEventListener("open", () => {
      isOpen = true;
      if (address === url) failed.delete(url);
      end();
    });
    const onLost = (fault: Fault): void => {
      if (current === link && !isOpen) end();
      if (current === link) lose(fault);
    };
    void link.lost.then(onLost);
  };

  const takeDetour = (detours: Detours): void => {
    detours.sinceMs ??= performance.now();
    // Firefox opens one WebSocket to a host at a time.
    void current.close();
    start(respelled(url), (isOpen, tookMs) => {
      detours.tookMs = tookMs;
      // A slow refusal shows a slow network, so the usual one may not have been held back. After a
      // quick one, the server is probably down, and waiting would delay the next detour.
      if (!isOpen && !isClosed && tookMs > PATIENCE_MS / 2) start(url);
    });
  };

  start(url, (isOpen, tookMs) => {
    const isAbandoned = isClosed && tookMs < PATIENCE_MS;
    if (!isOpen && !isAbandoned) failed.set(url, { tookMs: 0 });
  });
  const detours = failed.get(url);
  if (detours !== undefined && performance.now() < (detours.sinceMs ?? Infinity) + HELD_MS_MAX)
    timer = setTimeout(() => takeDetour(detours), PATIENCE_MS + 2 * detours.tookMs);
  return {
    lost,
    write: (frames) => current.write(frames),
    holdProcess: () => {},
    close: () => {
      isClosed = true;
      return current.close();
    },
  };
}

/** Encodes some letters of the last segment, at random, so that no spelling fails often. */
function respelled(url: string): string {
  const start = url.lastIndexOf("/") + 1;
  const segment = url
    .slice(start)
    .replace(/./g, (letter) =>
      Math.random() < 0.5 ? letter : `%${letter.charCodeAt(0).toString(16).toUpperCase()}`,
    );
  return url.endsWith(`/${segment}`) ? respelled(url) : url.slice(0, start) + segment;
}
