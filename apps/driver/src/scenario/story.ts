/** Describes steps in words. */
import { count } from "@vclock/toolkit/text";
import { describeExpect } from "../play/answer.js";
import { names, showValue } from "../show.js";
import {
  type Condition,
  type ContextSpec,
  type FaultStep,
  type Level,
  serverName,
  type Step,
} from "./types.js";

const FAULT_WORDS: Readonly<Record<FaultStep["type"], string>> = {
  pause: "is paused",
  resume: "is resumed",
  kill: "is killed",
  stop: "is stopped",
  restart: "is restarted",
  "lose-disk": "loses its disk",
};

/** A step as one sentence without a full stop. */
export function describeStep(step: Step): string {
  switch (step.type) {
    case "update":
      return `${serverName(step.server)}: update ${step.key} to ${showValue(step.value)}${how(step, step.context)}`;
    case "delete":
      return `${serverName(step.server)}: delete ${step.key}${how(step, step.context)}`;
    case "read":
      return `${serverName(step.server)}: read ${step.key}${how(step)}`;
    case "resolve":
      return `${serverName(step.server)}: resolve ${step.key} to ${showValue(step.value)}${how(step)}`;
    case "keys":
      return `${serverName(step.server)}: list the keys${step.prefix === "" ? "" : ` that start with ${step.prefix}`}`;
    case "status":
      return `${serverName(step.server)}: show the status`;
    case "pause":
    case "resume":
    case "kill":
    case "stop":
    case "restart":
    case "lose-disk": {
      const each = step.servers.length > 1 ? ": each" : "";
      return `${names(step.servers)}${each} ${FAULT_WORDS[step.type]}`;
    }
    case "partition":
      return describePartition(step);
    case "heal":
      return "heal the network";
    case "wait": {
      const who = step.servers === undefined ? "all running servers" : names(step.servers);
      const what = describeCondition(step.condition);
      return step.condition.type === "acknowledged"
        ? `wait for ${what}`
        : `wait for ${who} ${what}`;
    }
    case "parallel":
      return `${count(step.branches.length, "branch", "branches")} in parallel`;
    case "repeat":
      return `repeat ${count(step.times, "time")}: ${step.steps.map(describeStep).join("; ")}`;
    case "burst":
      return `${count(step.count, "update")} of different keys, ${step.inFlight} at a time, at ${step.servers === undefined ? "all servers" : names(step.servers)}`;
    case "check-burst":
      return `${serverName(step.server)}: read back the burst ${step.burst}`;
  }
}

/** What a step expects, or `undefined`. */
export function describeExpectation(step: Step): string | undefined {
  return "expect" in step && step.expect ? `expects ${describeExpect(step.expect)}` : undefined;
}

/** Completes "s1 and s2 …". */
export function describeCondition(condition: Condition): string {
  switch (condition.type) {
    case "converged":
      return "to have equal clocks";
    case "serving":
      return "to serve";
    case "connected":
      return "to be connected";
    case "forgotten":
      return "to remember no deletes";
    case "clock":
      return `to reach the clock ${condition.counts.join(",")}`;
    case "up":
      return `to be connected to ${serverName(condition.peer)}`;
    case "down":
      return `to notice that ${serverName(condition.peer)} does not answer`;
    case "acknowledged":
      return `${count(condition.count, "update")} of ${condition.burst} to be acknowledged`;
  }
}

function describePartition(step: Extract<Step, { type: "partition" }>): string {
  if (step.groups !== undefined) {
    return `partition the network: ${step.groups.map(names).join(" | ")}`;
  }
  return step.cuts
    .map(({ from, to }) => `messages from ${names(from)} to ${names(to)} are lost`)
    .join(", ");
}

function how(
  step: { readonly level: Level | undefined; readonly session: string | undefined },
  context?: ContextSpec,
): string {
  const level = step.level === undefined ? "" : `, at level ${step.level}`;
  const session = step.session === undefined ? "" : `, in ${step.session}'s session`;
  return `${level}${contextWords(context)}${session}`;
}

function contextWords(context: ContextSpec | undefined): string {
  if (context === undefined) return "";
  if (context.type === "none") return ", with an empty context";
  if (context.type === "saved") return `, with the context $${context.name}`;
  return `, with the invented context ${context.counts.join(",")}`;
}
