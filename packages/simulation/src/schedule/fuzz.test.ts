import { fuzz } from "@vclock/toolkit/fuzz";
import { it } from "vitest";

import { ScheduleSyntaxError } from "./syntax-error.js";
import { parseSchedule } from "./text.js";

it("a schedule survives fuzzing", async () => {
  const sample = `seed 0x1f # a comment
setup servers=2 keys=2 connected sites=1 parts=4
update c1 s1 b one
receive s1 1 count=3
`;
  const fragments = ["commit s1\n"];
  await fuzz(parseSchedule, {
    samples: [sample],
    fragments,
    errors: [ScheduleSyntaxError],
    rounds: 100,
  });
});
