/**
 * Measures the clocks of a site's log and of its other workers.
 *
 * @see SPEC.md S-8
 */
import type { Site } from "@vclock/nats";
import { LOG_CLOCK, type WallTime } from "@vclock/replica/internal";
import { MachineClock } from "../incarnation/machine-clock.js";

const MEASURE_MS = 5_000;

export class SiteClocks {
  readonly #clock = new MachineClock("site", () => void this.#measure());
  #ask: ReturnType<Site["compareClocks"]> | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Whether NATS reported its time in the last round. NATS 2.9 never does. */
  #hasLogReplied = false;
  /** The boot ids of the workers that have replied or asked since the last round began. */
  #workers = new Set<string>();
  /** Called when a worker no longer replies. */
  onSilence: (() => void) | undefined;

  /**
   * Await it before serving: this machine may share a wrong clock with NATS. It takes a second,
   * because the number of workers is not known.
   * @param run the boot id
   */
  async start(site: Pick<Site, "compareClocks" | "onWorker">, run: string): Promise<void> {
    site.onWorker = (worker) => void this.#workers.add(worker);
    this.#ask = site.compareClocks(run);
    this.#timer = setInterval(() => void this.#measure(), MEASURE_MS).unref();
    await this.#measure();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#ask = undefined;
  }

  /** Takes the time of a recent entry of the log, if there is no better measurement. */
  sawEntryAt(timeMs: number): void {
    if (this.#hasLogReplied) return;
    const clocks = this.#clock.now();
    clocks.hear(clocks.ask(), LOG_CLOCK, { timeMs, correctionMs: 0 });
  }

  read(): WallTime | undefined {
    return this.#clock.now().time();
  }

  /** How far the clock of the log is ahead of this machine's. */
  skewsMs(): Record<string, number> {
    const skewMs = this.#clock.now().skewsMs()[LOG_CLOCK];
    return skewMs === undefined ? {} : { [LOG_CLOCK]: skewMs };
  }

  async #measure(): Promise<void> {
    const question = this.#clock.now().ask();
    let hasLogReplied = false;
    const expected = [...this.#workers];
    this.#workers = new Set();
    await this.#ask?.((timeMs, worker) => {
      if (worker !== undefined) this.#workers.add(worker);
      const reply = { timeMs, correctionMs: 0 };
      const isInTime = this.#clock.now().hear(question, worker ?? LOG_CLOCK, reply);
      if (isInTime && worker === undefined) this.#hasLogReplied = hasLogReplied = true;
    });
    this.#hasLogReplied = hasLogReplied;
    this.#clock.now().end(question);
    if (!expected.every((worker) => this.#workers.has(worker))) this.onSilence?.();
  }
}
