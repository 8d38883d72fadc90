/** Each breaks one rule of A-11, by changing what a device keeps of the lost membership. */
import { memberOf, STEPPED_DOWN } from "@vclock/protocol/internal";
import { edit } from "../../../../src/device/outbox/edit.js";
import { StateChanges } from "../../../../src/device/state.js";
import type { LostMembership as Lost } from "../../../../src/rules/spaces/losses.js";
import { ANN, BOB } from "../edge.js";
import type { SpaceCanary } from "../run.js";
import { DORA, JON, RITA, WENDY } from "./team.js";

interface Noted {
  readonly delta: StateChanges;
  readonly key: string;
  /** The user of the device, and the member whose role it has lost. */
  readonly user: string | undefined;
  readonly member: string | undefined;
}

/** Changes each new lost version. Without a result, the device forgets it. */
function changing(change: (lost: Lost, noted: Noted) => Lost | undefined): SpaceCanary {
  const patch = () => {
    const original = Object.getOwnPropertyDescriptor(
      StateChanges.prototype,
      "setRow",
    ) as PropertyDescriptor;
    StateChanges.prototype.setRow = function (key, fields) {
      const noted = { delta: this, key, user: this.meta.owner.user, member: memberOf(key) };
      const known = new Set(this.row(key).lost.map(({ serial }) => serial));
      const lost = fields.lost?.flatMap((each) =>
        known.has(each.serial) ? each : (change(each, noted) ?? []),
      );
      original.value.call(this, key, lost ? { ...fields, lost } : fields);
    };
    return () => void Object.defineProperty(StateChanges.prototype, "setRow", original);
  };
  return { patch };
}

const forgetting = (isMeant: (noted: Noted, lost: Lost) => boolean): SpaceCanary =>
  changing((lost, noted) => (isMeant(noted, lost) ? undefined : lost));

/** A user's device sends a member's lost role like an edit. */
const sending = (sender: string, whose: string): SpaceCanary =>
  changing((lost, { delta, key, user, member }) => {
    if (user !== sender || member !== whose) return lost;
    edit(delta, [{ key, value: lost.version.value, atMs: 0 }]);
    return undefined;
  });

const dated = (writtenAtMs: number): SpaceCanary =>
  changing((lost, { member }) =>
    member === BOB ? { ...lost, version: { ...lost.version, writtenAtMs } } : lost,
  );

/** The rule, the check that finds it, and the first seed at which it does. */
export const RESTORE_CANARIES: readonly (readonly [string, string, number, SpaceCanary])[] = [
  [
    "a writer does not wait for a lost removal",
    "removed",
    20,
    forgetting(({ user, member }) => user === WENDY && member === BOB),
  ],
  ["leaving causes a wait", "waits", 21, changing((lost) => ({ ...lost, isChoice: false }))],
  [
    "a removal counts as leaving",
    "removed|undone",
    11,
    changing((lost, { member }) => (member === BOB ? { ...lost, isChoice: true } : lost)),
  ],
  ["an admin's decision does not end the wait", "progress", 911, dated(2 ** 50)],
  ["a reader sends a lost removal", "rejected", 14, sending(RITA, BOB)],
  ["an admin sends a lost member unasked", "raised", 1, sending(ANN, JON)],
  [
    "a member who has lost his role does not wait",
    "rejected|lost",
    12,
    forgetting(({ user, member }) => user === JON && member === JON),
  ],
  ["a demotion is not sent again", "undone", 7, forgetting(({ member }) => member === DORA)],
  ["a withdrawal is not sent again", "undone", 4, forgetting((_, lost) => !!lost.isWithdrawn)],
  [
    "a step-down is not sent again",
    "undone",
    15,
    forgetting(({ key }) => key.endsWith(STEPPED_DOWN)),
  ],
];
