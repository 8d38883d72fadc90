/** The report of `vc context`. */
import type { CausalContext } from "@vclock/clock";
import { columns, type Cell } from "@vclock/toolkit/text";

import { contextDocument } from "./documents.js";
import { serverOfNode, type Report } from "../../cli/report.js";
import type { View } from "../../cli/style.js";

/** Lists the updates that a context covers. */
export function contextReport(context: CausalContext, { out }: View): Report {
  const row = (node: string, updates: string): Cell[] => [
    { text: `  ${serverOfNode(node)}` },
    { text: updates },
    { text: node, style: out.dim },
  ];
  const rows = [
    ...[...context.cut].map(([node, counter]) =>
      row(node, counter === 1 ? "update 1" : `updates 1 to ${counter}`),
    ),
    ...context.dots.map(({ node, counter }) => row(node, `update ${counter}`)),
  ];
  return {
    document: contextDocument(context),
    text: context.isEmpty
      ? "This context covers no updates."
      : `This context covers:\n${columns(rows)}`,
    remarks: context.isEmpty
      ? ["An update with it replaces nothing, like --context none."]
      : [
          "Each server counts its updates and deletes, over all keys.",
          "An update with this context replaces the values that it covers. Other values of the key stay.",
        ],
  };
}
