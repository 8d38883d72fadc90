/** The health of NATS, for `/status`. It is polled, so that a status request need not wait. */
import type { Site, SiteHealth } from "@vclock/nats";
import type { Note } from "@vclock/replica";

const PAUSE_MS = 30_000;
/**
 * The shorter pause during a fault, so that `vc doctor` soon stops reporting a fault that is over.
 */
const FAULT_PAUSE_MS = 5_000;
const FAULTS = new Set(["disconnected", "log-unavailable", "replica-behind", "copy-behind"]);

export class NatsHealth {
  readonly #site: Pick<Site, "health" | "refusal">;
  #latest: SiteHealth | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  constructor(site: Pick<Site, "health" | "refusal">) {
    this.#site = site;
  }

  /** `undefined` before the first answer. */
  get latest(): SiteHealth | undefined {
    const health = this.#latest;
    const { refusal } = this.#site;
    return health && refusal ? { ...health, warnings: [refusal, ...health.warnings] } : health;
  }

  async watch(): Promise<void> {
    // Without an answer, the last one would be misleading.
    this.#latest = await this.#site.health().catch(() => undefined);
    if (this.#isOver) return;
    const isFaulty = this.#latest?.warnings.some(({ code }) => FAULTS.has(code)) ?? true;
    this.#timer = setTimeout(() => void this.watch(), isFaulty ? FAULT_PAUSE_MS : PAUSE_MS).unref();
  }

  stop(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
  }
}

/** What the log says when the connection is back. NATS may have lost the site's log meanwhile. */
export function backNote(health: Pick<SiteHealth, "warnings"> | undefined): Note {
  const lost = health?.warnings.find(({ detail }) => detail === "log-lost");
  if (lost === undefined) return { level: "info", event: "NATS is back", fields: {} };
  const what = lost.message.replace("NATS ", "");
  return { level: "warn", event: `NATS is back, but ${what}`, fields: { hint: lost.hint } };
}

/** The address of a NATS server, as others may see it. */
export function withoutPassword(address: string): string {
  return address.replace(/^(\w+:\/\/)?.*@/, "$1");
}
