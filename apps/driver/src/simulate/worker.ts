/** A thread that runs clusters. */
import { type MessagePort, parentPort, workerData } from "node:worker_threads";
import type { SimulationOptions } from "@vclock/simulation";
import { reason } from "../errors.js";
import { gatherEvidence } from "./evidence.js";
import { examine } from "./examine.js";
import type { Job, Report, ThreadSettings } from "./messages.js";
import { simulationOptions } from "./system.js";

/** Attempts between two reports. */
const PROGRESS_EVERY = 25;

function work(job: Job, options: SimulationOptions, send: (report: Report) => void): void {
  const { seed } = job;
  if (job.type === "run") {
    const { run, failure } = examine(seed, options);
    send({ type: "ran", seed, statistics: run?.result.statistics, failure });
    return;
  }
  const evidence = gatherEvidence(seed, job.failure, options, ({ attempts, best }) => {
    if (attempts % PROGRESS_EVERY === 0) {
      send({ type: "shrinking", seed, attempts, actions: best.actions.length });
    }
  });
  send({ type: "shrunk", seed, evidence });
}

async function main(port: MessagePort, settings: ThreadSettings): Promise<void> {
  const send = (report: Report): void => port.postMessage(report);
  try {
    const options = await simulationOptions(settings);
    port.on("message", (job: Job) => work(job, options, send));
    send({ type: "ready" });
  } catch (error) {
    send({ type: "broken", message: reason(error) });
  }
}

if (parentPort !== null) await main(parentPort, workerData as ThreadSettings);
