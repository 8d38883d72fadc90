import { ScenarioSyntaxError } from "../errors.js";
import { Fields, integer, items, Misfit, type Read, readYaml, text } from "../yaml/nodes.js";
import { label, level, SERVERS_MAX, timeoutMs } from "./fields.js";
import { steps } from "./steps.js";
import type { Scenario } from "./types.js";

/** Long, because the machine may be busy. */
const TIMEOUT_MS = 15_000;

/**
 * Reads one scenario.
 *
 * @param file the file's name for messages and reports
 * @throws ScenarioSyntaxError with every mistake: file, line, column, and what was expected there
 */
export function parseScenario(yaml: string, file: string): Scenario {
  const read = readYaml(yaml, file, scenario);
  if ("problems" in read) throw new ScenarioSyntaxError(read.problems);
  return read.value;
}

const scenario: Read<Scenario> = (spot) => {
  const what = "a scenario";
  const fields = new Fields(spot, "a mapping with name, teaches, servers and steps");
  const name = fields.required("name", label, what);
  const teaches = fields.required("teaches", text("a paragraph on what the scenario shows"), what);
  const servers = fields.required("servers", integer(1, SERVERS_MAX, "a number of servers"), what);
  const found: Scenario = {
    name,
    file: spot.source.file,
    teaches: teaches.replaceAll(/\s+/g, " ").trim(),
    servers,
    ports: fields.optional("ports", ports(servers)),
    tuning: fields.optional("tuning", tuning) ?? {},
    level: fields.optional("consistency", level) ?? "quorum",
    timeoutMs: fields.optional("timeoutMs", timeoutMs) ?? TIMEOUT_MS,
    steps: fields.required("steps", (at) => steps(at, servers), what),
  };
  fields.end(what);
  return found;
};

function ports(servers: number): Read<readonly number[]> {
  const expected = `a list of ${servers} different ports, one for each server`;
  return (spot) => {
    const list = items(spot, expected).map(integer(1, 65_535, "a port"));
    if (list.length !== servers || new Set(list).size !== servers) {
      throw new Misfit(spot, `expected ${expected}, got ${list.join(", ")}`);
    }
    return list;
  };
}

/** Names and values of the replica's tuning. */
export const tuning: Read<Readonly<Record<string, number>>> = (spot) => {
  const expected = "a mapping of tuning names to integers, such as heartbeatMs: 100";
  const fields = new Fields(spot, expected);
  const read = integer(0, Number.MAX_SAFE_INTEGER);
  return Object.fromEntries(
    fields.names.map((name) => [name, fields.required(name, read, "tuning")]),
  );
};
