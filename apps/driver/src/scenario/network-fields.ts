/** Schemas for partitions and for the conditions that a step can wait for. */
import * as v from "valibot";
import { directionsBetween } from "../cluster/network.js";
import * as s from "../yaml/schemas.js";
import type { Schema } from "../yaml/schemas.js";
import { counts, label, server, someServers } from "./fields.js";
import {
  type Condition,
  CONDITIONS,
  everyServer,
  type PartitionStep,
  serverName,
} from "./types.js";

type Links = Pick<PartitionStep, "cuts" | "groups">;

/** Groups that cannot reach each other, or `from` and `to` for one direction only. */
export function links(servers: number): Schema<Links> {
  return v.lazy((input) => (s.isMapping(input) ? oneWay(servers) : apart(servers)));
}

function apart(servers: number): Schema<Links> {
  const what = "at least two groups such as [[0, 1], [2]], or a mapping with `from` and `to`";
  const checked = s.unless(s.list(what, someServers(servers), 2), (groups) => {
    for (const position of everyServer(servers)) {
      const homes = groups.filter((group) => group.includes(position)).length;
      if (homes !== 1)
        return `expected every server in one group; ${serverName(position)} is in ${homes}`;
    }
    return false;
  });
  return s.to(checked, (groups) => ({ cuts: directionsBetween(groups), groups }));
}

function oneWay(servers: number): Schema<Links> {
  const some = someServers(servers);
  const checked = s.unless(s.mapping("a one-way partition", { from: some, to: some }), (cut) => {
    const both = cut.from.filter((position) => cut.to.includes(position)).map(serverName);
    return both.length > 0 && `expected \`from\` and \`to\` to differ; both have ${both[0]}`;
  });
  return s.to(checked, (cut) => ({ cuts: [cut], groups: undefined }));
}

export function waitCondition(servers: number): Schema<Condition> {
  const what = "a condition";
  return v.lazy((input): Schema<Condition> => {
    if (!s.isMapping(input)) return s.to(s.oneOf(CONDITIONS), (type) => ({ type }));
    if ("clock" in input) {
      const fields = s.mapping(what, { clock: counts(servers) });
      return s.to(fields, ({ clock }) => ({ type: "clock", counts: clock }));
    }
    if ("up" in input)
      return s.to(s.mapping(what, { up: server(servers) }), ({ up }) => ({ type: "up", peer: up }));
    if ("down" in input) {
      const fields = s.mapping(what, { down: server(servers) });
      return s.to(fields, ({ down }) => ({ type: "down", peer: down }));
    }
    if ("acknowledged" in input) {
      const acknowledged = s.integer(1, Number.MAX_SAFE_INTEGER);
      const fields = s.mapping("`acknowledged`", { acknowledged, of: label });
      return s.to(fields, (is) => ({ type: "acknowledged", count: is.acknowledged, burst: is.of }));
    }
    const names = `${CONDITIONS.join(", ")}, or a mapping with clock, up, down or acknowledged`;
    return v.never(s.expected(names));
  });
}
