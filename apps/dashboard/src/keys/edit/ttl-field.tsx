import { Check, Input, Select } from "../../ui/controls.js";
import { untilText } from "../../ui/time.js";
import { type TtlChoice, UNIT_MS } from "./ttl.js";

interface Props {
  readonly choice: TtlChoice;
  /** When the key expires now; `undefined` if it has no TTL to keep. */
  readonly expiresAtMs?: number | undefined;
  readonly change: (choice: TtlChoice) => void;
}

/** Keeps the key's TTL, or sets another one, or none. */
export function TtlField({ choice, expiresAtMs, change }: Props) {
  const { isKept, amount, unit } = choice;
  return (
    <>
      {expiresAtMs === undefined ? null : (
        <Check checked={isKept} change={(isKept) => change({ ...choice, isKept })}>
          Keep the TTL: expires {untilText(expiresAtMs)}
        </Check>
      )}
      {expiresAtMs !== undefined && isKept ? null : (
        <div class="row type">
          <label class="row type">
            <span>TTL</span>
            <Input
              inputMode="decimal"
              size={6}
              placeholder="none"
              value={amount}
              change={(amount) => change({ unit, isKept: false, amount })}
            />
          </label>
          <Select
            aria-label="Unit of the TTL"
            value={unit}
            change={(unit) => change({ ...choice, unit })}
          >
            {Object.keys(UNIT_MS).map((name) => (
              <option key={name}>{name}</option>
            ))}
          </Select>
        </div>
      )}
    </>
  );
}
