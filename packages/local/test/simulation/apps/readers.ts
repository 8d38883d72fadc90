/** The oracle looks at one tab of each user. The other tabs and the backend must show the same. */
import { fail } from "../history.js";
import type { Actor } from "./actor.js";
import { shownIn } from "./cards.js";
import { marksIn } from "./marks.js";
import type { Stage } from "./stage.js";

export async function checkOtherReaders({ users, backend }: Stage): Promise<void> {
  for (const user of users.filter(({ tabs }) => tabs.apps > 1)) {
    const expected = await describeRecords(user);
    await user.switchTab();
    await compare(user, expected);
  }
  if (backend) await compare(backend, await describeRecords(users[0]));
}

async function compare(reader: Actor, expected: string): Promise<void> {
  const found = await describeRecords(reader);
  if (found !== expected) fail("convergence", `${reader.name} has ${found} instead of ${expected}`);
}

async function describeRecords(reader: Actor): Promise<string> {
  const cards = await reader.list();
  return JSON.stringify(cards.map((card) => [card.id, shownIn(card).sort(), marksIn(card).sort()]));
}
