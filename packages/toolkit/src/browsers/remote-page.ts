/**
 * A page that needs no driver: it asks a server of the test for the next script to run, and posts
 * the result. The page's HTML must start with {@link OBEY}.
 */
import { EventEmitter, once } from "node:events";
import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { LOOPBACK } from "../ports.js";

/**
 * Does nothing unless the tab's first address ends with the port of a control. The app never sees
 * that ending. The tab remembers the port, and the last script that it has started, across reloads.
 */
export const OBEY: string = `<script>(async () => {
  const [address, port] = location.href.split("#obey=");
  if (port) {
    sessionStorage.obeyPort = port;
    history.replaceState(null, "", address);
  }
  if (!sessionStorage.obeyPort) return;
  const control = "http://${LOOPBACK}:" + sessionStorage.obeyPort;
  const never = () => new Promise(() => {});
  const post = (body) =>
    fetch(control, { method: "POST", body: JSON.stringify(body) }).then((reply) => reply.json()).catch(never);
  addEventListener("error", ({ message }) => post({ uncaught: message }));
  addEventListener("unhandledrejection", ({ reason }) => post({ uncaught: reason + "\\n" + reason?.stack }));
  await new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  for (let report = { loadedAfter: Number(sessionStorage.obeyScript ?? 0) }; ; ) {
    const { id, code } = await post(report);
    sessionStorage.obeyScript = id;
    report = await (async () => ({ value: await (0, eval)(code) }))().catch((error) => ({ error: String(error) }));
  }
})()</script>`;

/** What a page posts. */
interface Report {
  readonly value?: unknown;
  readonly error?: string;
  readonly uncaught?: string;
  /** Set by a page that has just loaded: the id of the last script that its tab has started. */
  readonly loadedAfter?: number;
}

interface Script {
  readonly id: number;
  readonly code: string;
  readonly end: (report: Report) => void;
}

/** The page has reloaded while a script was running. */
export class ReloadedError extends Error {}

/** Its methods are named like those of Playwright's page. It runs one script at a time. */
export class RemotePage {
  readonly #events = new EventEmitter();
  readonly #openTab: (url: string) => Promise<void>;
  readonly #control: Server;
  readonly #listening: Promise<unknown>;
  /** The first one is running, or is the next to run. */
  readonly #scripts: Script[] = [];
  /** The request with which an idle page waits for a script. */
  #waiting: ServerResponse | undefined;
  #lastId = 0;
  #isOpen = false;

  constructor(openTab: (url: string) => Promise<void>) {
    this.#openTab = openTab;
    this.#control = createServer((request, response) => {
      if (request.method === "GET")
        return void response.setHeader("content-type", "text/html").end(OBEY);
      response.setHeader("access-control-allow-origin", "*");
      // A page that is closing may break off its request.
      text(request).then(
        (body) => this.#take(JSON.parse(body) as Report, response),
        () => {},
      );
    });
    this.#listening = once(this.#control.listen(0, LOOPBACK), "listening");
  }

  /** @param url by default an empty page. After the first call, the origin must stay the same */
  async goto(url?: string): Promise<void> {
    if (this.#isOpen) return this.#load(JSON.stringify(url));
    this.#isOpen = true;
    await this.#listening;
    const { port } = this.#control.address() as AddressInfo;
    await this.#openTab(`${new URL(url ?? `http://${LOOPBACK}:${port}`).href}#obey=${port}`);
    await this.evaluate("0");
  }

  reload(): Promise<void> {
    return this.#load("location.href");
  }

  /** @throws {ReloadedError}, or an error with the text of the one that the script has thrown */
  async evaluate(code: string): Promise<unknown> {
    const { value, error, loadedAfter } = await this.#run(code);
    if (loadedAfter !== undefined) throw new ReloadedError("The page has reloaded");
    if (error !== undefined) throw new Error(error);
    return value;
  }

  on(event: "pageerror", listener: (error: Error) => void): void {
    this.#events.on(event, listener);
  }

  async close(): Promise<void> {
    if (this.#isOpen) await this.#run("void setTimeout(close, 100)");
    this.disconnect();
  }

  /** Stops controlling the page, whose browser may have ended. */
  disconnect(): void {
    this.#isOpen = false;
    this.#control.close().closeAllConnections();
  }

  /** @param address an expression. Assigning it to `location` would not load a new fragment */
  async #load(address: string): Promise<void> {
    const code = `history.replaceState(null, "", ${address}); location.reload(); new Promise(() => {})`;
    const { error } = await this.#run(code);
    if (error !== undefined) throw new Error(error);
  }

  #run(code: string): Promise<Report> {
    return new Promise((end) => {
      this.#scripts.push({ id: ++this.#lastId, code, end });
      this.#send();
    });
  }

  #take(report: Report, response: ServerResponse): void {
    if (report.uncaught !== undefined) {
      response.end("{}");
      return void this.#events.emit("pageerror", new Error(report.uncaught));
    }
    // A script that was sent to the former page, and has never started, is sent again.
    const hasStarted = (report.loadedAfter ?? Infinity) >= (this.#scripts[0]?.id ?? 0);
    if (hasStarted) this.#scripts.shift()?.end(report);
    this.#waiting = response;
    this.#send();
  }

  #send(): void {
    const [script] = this.#scripts;
    if (script === undefined) return;
    this.#waiting?.end(JSON.stringify(script));
    this.#waiting = undefined;
  }
}
