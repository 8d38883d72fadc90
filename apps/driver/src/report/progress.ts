import { duration } from "@vclock/toolkit/text";
import type { ScenarioOutcome, StepOutcome } from "../play/outcome.js";
import type { Listener } from "../run.js";
import type { Scenario } from "../scenario/types.js";
import type { StatusLine } from "./status-line.js";

/**
 * Shows which step runs: on a terminal in the current line, elsewhere each step in a line of its
 * own.
 */
export class ScenarioProgress implements Listener {
  readonly #status: StatusLine;
  readonly #total: number;
  #done = 0;

  constructor(status: StatusLine, total: number) {
    this.#status = status;
    this.#total = total;
  }

  scenarioBegins({ name }: Scenario): void {
    if (!this.#status.terminal) this.#status.line(`${name}: started`);
  }

  stepBegins({ name }: Scenario, text: string): void {
    this.#status.current(`[${this.#done + 1}/${this.#total}] ${name}: ${text}`);
  }

  stepEnded({ name }: Scenario, { outcome, text, elapsedMs }: StepOutcome): void {
    if (this.#status.terminal) return;
    const mark = outcome === "failed" ? "FAILED " : "";
    this.#status.line(`${name}: ${mark}${text} (${duration(elapsedMs)})`);
  }

  scenarioEnded({ name, outcome, elapsedMs }: ScenarioOutcome): void {
    this.#done += 1;
    if (!this.#status.terminal) this.#status.line(`${name}: ${outcome} (${duration(elapsedMs)})`);
  }
}
