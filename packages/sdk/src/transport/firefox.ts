/**
 * Keeps Firefox from delaying a reconnect.
 *
 * After each failed WebSocket, Firefox holds back the next one to that URL for longer, up to a
 * minute (RFC 6455, 7.2.3). So Ann, who was offline for three minutes, would wait another minute,
 * although we pause between attempts ourselves. But Firefox compares paths letter by letter, and
 * `/v1/s%6Fcket` is another spelling of `/v1/socket` (RFC 3986, 6.2.2.2). If the usual WebSocket
 * neither opens nor fails soon, we replace it by one with such a spelling: a detour.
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

/** The detours since the usual WebSocket has last opened or failed. */
interface Detours {
  readonly sinceMs: number;
  /** How long the last one took to open or fail. */
  tookMs: number;
}

export function isFirefox(): boolean {
  const { navigator } = globalThis as { navigator?: { readonly userAgent?: string } };
  // Other browsers only say "like Gecko".
  return navigator?.userAgent?.includes("Gecko/") === true;
}

/** @returns opens links to one URL */
export function withDetours(url: string): (open: (url: string) => Attempt) => Link {
  let detours: Detours | undefined;
  return (open) => {
    let lose: (fault: Fault) => void;
    const lost = new Promise<Fault>((resolve) => (lose = resolve));
    let current: Link;
    /** @param ended is called once, when the WebSocket has opened or failed */
    const start = (address: string, ended: () => void): void => {
      const { socket, link } = open(address);
      current = link;
      const opened = new Promise((resolve) => socket.addEventListener("open", resolve));
      void Promise.race([opened, link.lost]).then(() => current === link && ended());
      void link.lost.then((fault) => current === link && lose(fault));
    };
    const takeDetour = (): void => {
      const startMs = performance.now();
      const taken = (detours ??= { sinceMs: startMs, tookMs: 0 });
      // Firefox opens one WebSocket to a host at a time.
      void current.close();
      start(respelled(url), () => (taken.tookMs = performance.now() - startMs));
    };
    start(url, () => {
      clearTimeout(timer);
      detours = undefined;
    });
    const isSlow = detours !== undefined && performance.now() > detours.sinceMs + HELD_MS_MAX;
    const patienceMs = PATIENCE_MS + 2 * (detours?.tookMs ?? 0);
    const timer = isSlow ? undefined : setTimeout(takeDetour, patienceMs);
    return {
      lost,
      write: (frames) => current.write(frames),
      holdProcess: () => {},
      close: () => current.close(),
    };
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
