import { count } from "@vclock/toolkit/text";
import { describeExpectation, describeStep } from "../scenario/story.js";
import type { Scenario, Step } from "../scenario/types.js";
import { type Paint, wrapped } from "./words.js";

/** A scenario for readers: what it shows, and its steps in words. */
export function scenarioStory(scenario: Scenario, paint: Paint): string {
  const { name, servers, ports, teaches, level, steps } = scenario;
  const where = ports === undefined ? "" : ` (ports ${ports.join(" ")} with --fixed-ports)`;
  return [
    `${paint("bold", name)}  ${paint("dim", `${count(servers, "server")}${where}, level ${level} by default`)}`,
    paint("dim", wrapped(teaches, "  ")),
    "",
    ...steps.flatMap((step) => stepStory(step, 2, paint)),
    "",
  ].join("\n");
}

function stepStory(step: Step, depth: number, paint: Paint): readonly string[] {
  const indent = "  ".repeat(depth);
  const expected = describeExpectation(step);
  const inner = step.type === "parallel" ? step.branches.flat() : [];
  return [
    ...(step.say === undefined ? [] : [paint("bold", wrapped(step.say, "  "))]),
    wrapped(describeStep(step), indent, "    "),
    ...(expected === undefined ? [] : [paint("cyan", wrapped(expected, `${indent}  `))]),
    ...inner.flatMap((each) => stepStory(each, depth + 1, paint)),
  ];
}
